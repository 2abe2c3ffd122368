namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>One cell of the impact table. A latency cell has the median and the p99, and any other cell one value.</summary>
/// <param name="Column">One of <see cref="ImpactTable.Columns"/>.</param>
internal sealed record ImpactCell(ImpactRow Row, Harm Column)
{
    public const string Separator = " · ";

    // A latency of so few requests would make the row look faster than one that serves them all.
    private const double MostlyFailedShare = 0.75;

    /// <summary>The values, of which a median comes first. A missing median is omitted.</summary>
    public ImmutableArray<ImpactValue> Values =>
        Column.GetMedian() is { } median && Row[median].Value is not null ? [Row[median], Row[Column]] : [Row[Column]];

    /// <summary>The value that gives the cell its color. A p99 goes before a median of the same color.</summary>
    public ImpactValue Main => Values.Reverse().MaxBy(value => (value.IsRed, value.IsMarked))!;

    /// <summary>The text of each value, such as "8" and "790 ms", without the period of a latency.</summary>
    public ImmutableArray<string> Amounts => Column.IsLatency()
        ? ShareUnit([.. Values.Select(value => value.Amount ?? "")])
        : [Main.Phrases[0]];

    /// <summary>The words that follow the <see cref="Amounts"/>, between which a line may break.</summary>
    public ImmutableArray<string> PeriodPhrases => Column.IsLatency()
        ? Main is { IsMarked: true, PeriodName: { } name } ? [name] : []
        : Main.Phrases[1..];

    /// <summary>Such as "62% for 10 s" or "8 · 790 ms, first 5 s after".</summary>
    public string Text => string.Join(Main.PhraseSeparator, PeriodPhrases.Prepend(string.Join(Separator, Amounts)));

    /// <summary>For a marked latency, the earlier values that it is compared with. Otherwise null.</summary>
    public string? BeforeText => Main.BeforeText is null
        ? null
        : Join(Values.Select(value => value.Before is { } before ? value.Format(before) : null));

    /// <summary>The baselines of the marked values, or null if there are none.</summary>
    public string? BaselineText => Values.RemoveAll(value => value.BaselineText is null) switch
    {
        [var only] when Values.Length > 1 => $"{(only.Harm.IsMedian() ? "median" : "p99")} {only.BaselineText}",
        var marked => Join(marked.Select(value => value.BaselineText)),
    };

    /// <summary>For a latency, the share of requests that failed if it is most of them. Otherwise null.</summary>
    public string? OmittedText =>
        Column.IsLatency() && Values.Any(value => value.Value is not null)
        && Row[Column.GetFailures()] is { Value: > MostlyFailedShare } failures
            ? failures.Amount
            : null;

    /// <summary>Returns the small lines that a table shows under the values.</summary>
    /// <param name="isBrief">True to omit the baseline, unless the cell's mark depends on it.</param>
    public IEnumerable<string> ListDetails(bool isBrief = false)
    {
        var showsBaseline = !isBrief || Main.OccursWithoutFaults || Main.LacksEarlierLatency;
        string?[] details =
        [
            Main.FailedPerRunText is { } count ? $"{count} per run" : null,
            OmittedText is { } failed ? $"omits {failed} that fail" : null,
            BeforeText is { } before ? $"{before} before" : null,
            showsBaseline && BaselineText is { } baseline ? $"{baseline} {Row.BaselineLabel}" : null,
        ];
        return details.OfType<string>();
    }

    private static string? Join(IEnumerable<string?> amounts) =>
        amounts.OfType<string>().ToImmutableArray() is [_, ..] known ? string.Join(Separator, ShareUnit(known)) : null;

    private static ImmutableArray<string> ShareUnit(ImmutableArray<string> amounts) =>
        amounts is [var first, var second] && first.Split(' ') is [var number, var unit]
        && second.EndsWith($" {unit}", StringComparison.Ordinal)
            ? [number, second]
            : amounts;
}
