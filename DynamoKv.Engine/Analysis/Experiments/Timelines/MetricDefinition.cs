// What a metric counts, in which unit and over which window.
namespace DynamoKv.Engine.Experiments.Timelines;

/// <summary>The unit of a metric.</summary>
internal enum MetricUnit
{
    /// <summary>A fraction from 0 to 1.</summary>
    Share,
    Milliseconds,
    Seconds,
    PerSecond,
    Count,
}

/// <summary>The part of a run that a metric covers.</summary>
internal enum MetricWindow
{
    /// <summary>Any <see cref="RunSlice"/>. Such a metric is a ratio of two counts or a latency percentile.</summary>
    Any,

    /// <summary>The whole run, including the time in which it settles.</summary>
    WholeRun,

    /// <summary>The second half of the time in which clients send requests.</summary>
    SecondHalf,
}

/// <summary>An entry of the <see cref="MetricCatalog"/>.</summary>
internal sealed class MetricDefinition(string name, string label, MetricUnit unit)
{
    /// <summary>The key in stored results, such as "get p99.9, ms". It cannot change.</summary>
    public string Name { get; } = name;

    /// <summary>The identifier in commands and scenario files, such as "get_p999_ms".</summary>
    public string Word { get; } = ToWord(name);

    public string Column => Unit == MetricUnit.Share ? $"{Word}_share" : Word;

    /// <summary>The title of the metric's charts.</summary>
    public string Label { get; } = label;

    /// <summary>The heading in printed reports, which do not state the unit separately.</summary>
    public string ReportLabel { get; init; } = label;

    public MetricUnit Unit => unit;

    /// <summary>The unit on a chart's ticks, or null for a count.</summary>
    public string? UnitSymbol => Unit switch
    {
        MetricUnit.Share => "%",
        MetricUnit.Milliseconds => "ms",
        MetricUnit.Seconds => "s",
        MetricUnit.PerSecond => "/s",
        _ => null,
    };

    public string AxisLabel => Unit switch
    {
        MetricUnit.Count => Label,
        MetricUnit.PerSecond => $"{Label} (requests per second)",
        _ => $"{Label} ({UnitSymbol})",
    };

    /// <summary>Converts a value to the unit of <see cref="UnitSymbol"/>.</summary>
    public double ChartScale => Unit == MetricUnit.Share ? 100 : 1;

    /// <summary>States what is counted.</summary>
    public required string Description { get; init; }

    public MetricWindow Window { get; init; }

    public bool IsHigherBetter { get; init; }

    /// <summary>For a metric that exists separately for reads and for writes, true if it is the latter.</summary>
    public bool IsForWrites { get; init; }

    /// <summary>Selects the counts of a ratio. Null for other metrics.</summary>
    public Func<RunSlice, (long Numerator, long Denominator)>? Ratio { get; init; }

    /// <summary>The rank of a latency percentile, from 0 to 1. Null for other metrics.</summary>
    public double? Quantile { get; init; }

    /// <summary>Converts the ratio, whose times are in microseconds, to the metric's unit.</summary>
    public double Scale => Unit switch { MetricUnit.Milliseconds => 1e-3, MetricUnit.PerSecond => 1e6, _ => 1 };

    public static string ToWord(string name)
    {
        var letters = name.Split('(')[0].Where(letter => letter != '.')
            .Select(letter => char.IsAsciiLetterOrDigit(letter) ? char.ToLowerInvariant(letter) : ' ');
        return string.Join('_', string.Concat(letters).Split(' ', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Returns the value in one run, however few samples it has, or null if it has none.</summary>
    public double? Measure(RunSlice slice)
    {
        if (Quantile is { } quantile)
        {
            return slice.GetLatencies(IsForWrites).GetQuantile(quantile);
        }

        var (numerator, denominator) = Ratio?.Invoke(slice) ?? default;
        return denominator > 0 ? Scale * numerator / denominator : null;
    }
}
