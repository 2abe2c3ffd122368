// The text of one cell of the impact table, which the page, the report and the terminal share.
namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>One line of a cell.</summary>
/// <param name="Value">The value that the line states, or null if the line only adds to the one above it.</param>
internal sealed record ImpactLine(string Text, ImpactValue? Value = null);

/// <summary>A cell of the impact table. A latency cell has the p99 and the median, and any other one value.</summary>
/// <param name="Column">One of <see cref="ImpactTable.Columns"/>.</param>
internal sealed record ImpactCell(ImpactRow Row, Harm Column)
{
    /// <summary>The values, of which a p99 comes first. A missing median is omitted.</summary>
    public ImmutableArray<ImpactValue> Values =>
        Column.GetMedian() is { } median && Row[median].Value is not null ? [Row[Column], Row[median]] : [Row[Column]];

    /// <summary>The value that gives the cell its color. A known p99 goes before a median of the same color.</summary>
    public ImpactValue Main => Values.MaxBy(value => (value.IsRed, value.IsMarked, value.Value is not null))!;

    /// <summary>One or two short lines, such as "62%" and "149 per run". They name no fault and no period.</summary>
    public ImmutableArray<ImpactLine> Lines
    {
        get
        {
            if (Column.IsLatency() && Main.Value is not null)
            {
                return [.. Values.Select(value => new ImpactLine(FormatLatency(value), value))];
            }

            var first = new ImpactLine(FormatAmount(Main), Main);
            return FormatAddition(Main) is { } addition ? [first, new(addition)] : [first];
        }
    }

    // By default, a client's link has no latency, so a request that only its entry node handles takes no time.
    public static bool IsMostlyLocal(ImpactRow row, ImpactValue value) =>
        value.Value == 0 && value.Harm.IsMedian() && !row.Cell.File.Network.Options.Latency.IsZero;

    private string FormatLatency(ImpactValue value) => value switch
    {
        { LongestWait: not null } => value.Amount!,
        _ when IsMostlyLocal(Row, value) => "mostly local",
        _ => $"{(value.Harm.IsMedian() ? "median" : "p99")} {(value.Value is { } time ? value.Format(time) : "–")}",
    };

    private string FormatAmount(ImpactValue value) => value switch
    {
        { RecoveryLimit: { } limit } => $"over {value.Format(limit)}",
        { AtLeast: { } least } => $"at least {value.Format(least)}",
        { Harm: Harm.LostWrites, Value: null, Note: not ImpactRow.NotMeasured } => "unknown",
        { IsRuledOut: true } => "ruled out",
        { Guarantee: not null } => "none seen",
        { IsRare: true } when Row.Target is null || !value.Harm.IsFailure() => $"{value.PerRunText} per run",
        _ => value.Amount ?? "",
    };

    private string? FormatRecovery(ImpactValue value)
    {
        var unfinished = value.UnrecoveredRuns > 0 && Row.Impact!.Runs is > 1 and var runs
            ? string.Create(CultureInfo.InvariantCulture, $"in {value.UnrecoveredRuns} of {runs} runs")
            : null;
        return (unfinished, Row.Impact?.CopiedKeysText) is (not null, { } copied)
            ? $"{unfinished}, {copied}"
            : unfinished ?? Row.Impact?.CopiedKeysText;
    }

    private string? FormatAddition(ImpactValue value) => value switch
    {
        { Harm: Harm.Recovery } => FormatRecovery(value),
        { Harm: Harm.Siblings, Value: > 0 } when Row.Impact!.MostSiblings is { } most =>
            string.Create(CultureInfo.InvariantCulture, $"up to {most}"),
        { Harm: Harm.Throughput, IsMarked: true, Before: { } before } => $"from {value.Format(before)}",
        { FailedPerRunText: { } count, OccursWithoutFaults: false } => $"{count} per run",
        { IsMarked: true, WithoutFaults: { Size: { } size } baseline } =>
            $"normally {(baseline.IsLowerBound ? "≥ " : "")}{value.Format(size)}",
        _ => null,
    };
}
