// Compares two runs by their first differing event, their metrics and their verdicts.
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Scenarios.Reports;

/// <summary>The first difference between the event logs of two runs, with their metrics and verdicts.</summary>
/// <param name="PartAt">The number of the first differing event, or null if none was found.</param>
/// <param name="Left">The first run's event after the common prefix, or null if its log ends there.</param>
/// <param name="Right">The second run's event after the common prefix, or null if its log ends there.</param>
/// <param name="IsCut">True if the comparison reached the event limit before finding a difference.</param>
internal sealed record RunComparison(
    long? PartAt, LogEntry? Left, LogEntry? Right, long SharedEvents, bool IsCut, ImmutableArray<MetricPair> Figures, ImmutableArray<VerdictPair> Verdicts)
{
    public const int MaxEvents = 1_000_000;

    public static RunComparison Of(ComparedRun left, ComparedRun right, int mostEvents = MaxEvents)
    {
        ArgumentNullException.ThrowIfNull(left);
        ArgumentNullException.ThrowIfNull(right);
        using var walk = new ComparisonWalk(left, right, mostEvents);
        while (walk.GoOn())
        {
        }

        return walk.Result!;
    }

    internal static RunComparison Of(ComparedRun left, ComparedRun right, long commonPrefixLength, LogEntry? leftEntry, LogEntry? rightEntry, bool isCut) => new(
        leftEntry is not null && rightEntry is not null && !isCut ? commonPrefixLength + 1 : null, isCut ? null : leftEntry, isCut ? null : rightEntry, commonPrefixLength, isCut,
        MetricPair.Of(left.Figures, right.Figures), PairVerdicts(left.Verdicts, right.Verdicts));

    private static ImmutableArray<VerdictPair> PairVerdicts(ImmutableArray<AssertionVerdict> left, ImmutableArray<AssertionVerdict> right) =>
        [.. left.Concat(right).Select(verdict => verdict.Id).Distinct().Select(id => new VerdictPair(
            id, left.FirstOrDefault(verdict => verdict.Id == id), right.FirstOrDefault(verdict => verdict.Id == id)))];
}

/// <summary>
/// One run in a comparison: its event log, optional metrics and verdicts. The log is enumerated once.
/// </summary>
internal sealed record ComparedRun(IEnumerable<LogEntry> Log, RunMetrics? Figures, ImmutableArray<AssertionVerdict> Verdicts);

/// <summary>An assertion's verdicts in two runs. A verdict is null if that run lacks the assertion.</summary>
internal sealed record VerdictPair(string Id, AssertionVerdict? Left, AssertionVerdict? Right)
{
    public bool Differs => Left?.Outcome != Right?.Outcome;
}

/// <summary>The values of one metric, such as "get_p99", in two runs. A missing value is null.</summary>
/// <param name="Unit">The unit, such as "ms", or empty for a count.</param>
internal sealed record MetricPair(string Name, string Unit, double? Left, double? Right)
{
    private static readonly (string Name, string Unit, Func<RunMetrics, double?> Of)[] MetricDefinitions =
    [
        ("done", "", metrics => metrics.Done), ("failed", "", metrics => metrics.Failed), ("unknown", "", metrics => metrics.Unknown),
        ("attempts", "", metrics => metrics.Attempts), ("reads", "", metrics => metrics.Reads), ("stale", "", metrics => metrics.Stale), ("most_siblings", "", metrics => metrics.MostSiblings),
        ("get_p50", "ms", metrics => metrics.GetP50), ("get_p99", "ms", metrics => metrics.GetP99), ("get_p999", "ms", metrics => metrics.GetP999),
        ("put_p50", "ms", metrics => metrics.PutP50), ("put_p99", "ms", metrics => metrics.PutP99), ("put_p999", "ms", metrics => metrics.PutP999),
    ];

    /// <summary>The second run's value minus the first run's value, or null if either is missing.</summary>
    public double? Difference => Right - Left;

    public static ImmutableArray<MetricPair> Of(RunMetrics? left, RunMetrics? right) =>
        [.. MetricDefinitions.Select(metric => new MetricPair(metric.Name, metric.Unit, left is null ? null : metric.Of(left), right is null ? null : metric.Of(right)))];
}
