using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Hunting;

/// <summary>Describes the result of a hunt in plain text, for both the command and the pages.</summary>
internal static class HuntSummary
{
    /// <summary>Returns true if at least one assertion had a known verdict in at least one run.</summary>
    public static bool HasCheckedAnything(HuntCoverage coverage) =>
        coverage.Assertions.Any(assertion => assertion.UnknownRuns < coverage.Runs);

    public static string Headline(HuntResult result)
    {
        var runs = FormatCount(result.Coverage.Runs, "run");
        if (result.Minimal is { Verdict: var verdict, Scenario: var scenario })
        {
            var assertion = $"Assertion {verdict.Id} ({verdict.Kind})";
            return ScenarioSize.CountFaults(scenario) == 0
                ? $"{assertion} fails with no fault at all."
                : $"{assertion} fails with {DescribeSize(scenario)}.";
        }

        var headline = (HasCheckedAnything(result.Coverage), IsCanceled: result.CanceledIn is not null) switch
        {
            (true, false) => $"No failure was found in {runs}. A failure may still exist.",
            (true, true) => $"The hunt was stopped after {runs} without a failure. A failure may still exist.",
            _ when result.Coverage.Runs == 0 => "Nothing was checked, because the hunt ended before its first run did.",
            _ => $"Nothing could be checked in {runs}, because every verdict was unknown.",
        };
        return string.Join('\n', result.Warnings.Prepend(headline));
    }

    /// <summary>Describes what a search tried, and how often each assertion could not be checked.</summary>
    public static string DescribeCoverage(HuntCoverage coverage)
    {
        string[] faults = [.. coverage.Faults.Where(kind => kind.Value > 0).Select(FormatFaults)];
        var assertions = coverage.Assertions.Select(assertion => $"{assertion.Id} ({assertion.Kind})");
        var gaps = coverage.Assertions.Where(assertion => assertion.UnknownRuns > 0).Select(assertion =>
            assertion.UnknownRuns == coverage.Runs
                ? $" Assertion {assertion.Id} was never checked, because its verdict was always unknown."
                : $" The verdict of {assertion.Id} was unknown in {FormatCount(assertion.UnknownRuns, "run")}.");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"Tried {FormatCount(coverage.Runs, "run")} with seed {coverage.Seed} in {coverage.Elapsed.TotalSeconds:#,0.0} s: "
            + $"{FormatCount(coverage.Operations, "operation", "operations")}, "
            + $"{(faults.Length == 0 ? "no faults" : string.Join(", ", faults))}. "
            + $"Assertions: {string.Join(", ", assertions)}.{string.Concat(gaps)}");
    }

    /// <summary>Describes how far a failure was shrunk. Returns null if the hunt found no failure.</summary>
    public static string? DescribeShrinking(HuntResult result) =>
        result is not { Original: { } original, Minimal: { } minimal } ? null
        : string.Create(
            CultureInfo.InvariantCulture,
            $"Found in run {result.Coverage.Runs:N0} with {DescribeSize(original.Scenario)}, "
            + $"and shrunk to {DescribeSize(minimal.Scenario)} in {FormatCount(result.ShrinkRuns, "run")}.");

    public static string DescribeRemedy(RemedyResult remedy) =>
        $"{remedy.Name} ({remedy.Settings}): {DescribeTrial(remedy)}.";

    /// <summary>Lists the remedies that survived first, and among them those that keep most requests working.</summary>
    public static IEnumerable<RemedyResult> Rank(IEnumerable<RemedyResult> remedies) =>
        remedies.OrderByDescending(remedy => (remedy.Survived, remedy.Survived ? remedy.Cost?.With.SuccessRate : 0));

    /// <summary>Describes what a remedy costs and how to deploy it. Empty if neither is known.</summary>
    public static string DescribeCost(RemedyResult remedy) =>
        ((remedy.Cost is var (changed, original) ? changed.CompareWith(original) : "")
            + (remedy is { Survived: true, Deployment: { } command } ? $" On real nodes: {command}" : "")).Trim();

    /// <summary>Describes only the outcome of a trial, such as "survived 1,000 runs".</summary>
    public static string DescribeTrial(RemedyResult remedy)
    {
        var runs = FormatCount(remedy.Runs, "run");
        var unknown = remedy.UnknownRuns.ToString("N0", CultureInfo.InvariantCulture);
        return remedy switch
        {
            { Survived: true, UnknownRuns: 0 } => $"survived {runs}",
            { Survived: true } => $"survived {runs}, but the verdict was unknown in {unknown} of them",
            { IsInconclusive: true } when remedy.UnknownRuns > remedy.Runs / 2 =>
                $"inconclusive, because the verdict was unknown in {unknown} of {runs}",
            { IsInconclusive: true } => $"inconclusive, because time ran out after {runs}",
            { PreventsStory: true } => "prevents this story, but not the failure before shrinking",
            { FailsKnownCase: true } => "still fails with the same faults",
            _ => string.Create(CultureInfo.InvariantCulture, $"still fails, in run {remedy.Runs:N0} of a new search"),
        };
    }

    private static string DescribeSize(ScenarioFile scenario) => ScenarioSize.Describe(scenario, " and ");

    private static string FormatFaults(KeyValuePair<HuntFaultKind, long> faults) => faults.Key switch
    {
        HuntFaultKind.Crash => FormatCount(faults.Value, "crash", "crashes"),
        HuntFaultKind.Pause => FormatCount(faults.Value, "pause", "pauses"),
        HuntFaultKind.Partition => FormatCount(faults.Value, "partition", "partitions"),
        HuntFaultKind.Link => FormatCount(faults.Value, "bad link", "bad links"),
        HuntFaultKind.DiskLoss => FormatCount(faults.Value, "lost disk", "lost disks"),
        HuntFaultKind.Rollback => FormatCount(faults.Value, "rollback", "rollbacks"),
        HuntFaultKind.Slow => FormatCount(faults.Value, "slow node", "slow nodes"),
        HuntFaultKind.Clock => FormatCount(faults.Value, "clock fault", "clock faults"),
        HuntFaultKind.Membership => FormatCount(faults.Value, "membership change", "membership changes"),
        _ => throw new ArgumentOutOfRangeException(nameof(faults), faults.Key, "Unknown kind of fault."),
    };
}
