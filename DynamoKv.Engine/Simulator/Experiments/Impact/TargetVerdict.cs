// Decides whether a row of the impact table meets its scenario's target.
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Whether the runs show that a row meets its target.</summary>
internal enum TargetOutcome
{
    Met,
    Missed,

    /// <summary>More requests would decide.</summary>
    Undecided,

    /// <summary>No value is beyond the target, but other seeds would give a fault other nodes or times.</summary>
    NoMissYet,

    /// <summary>Clients' waits keep growing in fewer than half of the runs.</summary>
    SometimesOverloaded,

    /// <summary>No request met one of the faults, or the recovery from it.</summary>
    Untested,

    /// <summary>An older version stored some of the runs without all that a verdict needs.</summary>
    NotMeasured,
}

/// <summary>The outcome of a row, with the reason for a miss or the effort that would decide.</summary>
internal sealed record TargetVerdict(TargetOutcome Outcome, int Runs)
{
    public const string Heading = "Target";

    /// <summary>A row that needs more seeds than this is practically on its target.</summary>
    public const int MaxSeeds = 10_000;

    /// <summary>What a row that misses the target has too much of, such as "failures".</summary>
    public ImmutableArray<string> Reasons { get; init; } = [];

    /// <summary>The checks that explain the outcome: at most one for each limit and kind of request.</summary>
    public ImmutableArray<TargetCheck> Findings { get; init; } = [];

    /// <summary>About how many seeds would decide. Null for a decided row, and if no number of them would.</summary>
    public int? SeedsNeeded { get; init; }

    public string Text => Outcome switch
    {
        TargetOutcome.Met => "met",
        TargetOutcome.Missed => "missed",
        TargetOutcome.NoMissYet => $"no miss in {CountedNoun.Format(Runs, "seed")}",
        TargetOutcome.SometimesOverloaded => "overloaded in some runs",
        TargetOutcome.Untested => "not tested",
        TargetOutcome.NotMeasured => ImpactRow.NotMeasured,
        _ => "not enough requests to tell",
    };

    /// <summary>A few words below the <see cref="Text"/>, or null.</summary>
    public string? Addition => Outcome switch
    {
        TargetOutcome.Missed => string.Join(", ", Reasons),
        TargetOutcome.Undecided when SeedsNeeded is { } seeds => FormatSeeds(seeds),
        _ => null,
    };

    public static string FormatSeeds(int seeds) => string.Create(
        CultureInfo.InvariantCulture, $"{(seeds > MaxSeeds ? "over" : "about")} {Math.Min(seeds, MaxSeeds):N0} seeds");

    public static TargetVerdict Decide(ScenarioFile file, CellImpact? impact, bool losesWrites)
    {
        if (impact is null)
        {
            return new(TargetOutcome.NotMeasured, Runs: 0);
        }

        var checks = impact.TargetPeriods.Where(period => period.Failures.Denominator > 0)
            .SelectMany(period => TargetCheck.List(file.Target, period)).ToList();
        var missed = checks.FindAll(check => check.Result == CheckOutcome.Missed);
        var reasons = missed.Select(check => check.IsLatency ? "p99" : "failures")
            .Concat(losesWrites ? ["lost writes"] : []).Concat(2 * impact.OverloadedRuns >= impact.Runs ? ["overload"] : []);
        if (reasons.Distinct().Order(StringComparer.Ordinal).ToImmutableArray() is [_, ..] found)
        {
            return new(TargetOutcome.Missed, impact.Runs) { Reasons = found, Findings = SelectWorst(missed) };
        }

        if (impact.OverloadedRuns is not 0)
        {
            return new(
                impact.OverloadedRuns is null ? TargetOutcome.NotMeasured : TargetOutcome.SometimesOverloaded,
                impact.Runs);
        }

        if (impact.UntestedFaults.Any())
        {
            return new(TargetOutcome.Untested, impact.Runs);
        }

        var open = checks.FindAll(check => check.Result != CheckOutcome.Within);
        if (checks.Count > 0 && !open.Exists(check => check.Result == CheckOutcome.Beyond)
            && !new FaultChoices(file).AreCovered(impact))
        {
            return new(TargetOutcome.NoMissYet, impact.Runs)
            {
                Findings = SelectWorst(checks),
                SeedsNeeded = FaultChoices.EnoughSeeds,
            };
        }

        return open.Count == 0 && checks.Count > 0
            ? new(TargetOutcome.Met, impact.Runs) { Findings = SelectWorst(checks) }
            : new(TargetOutcome.Undecided, impact.Runs)
            {
                Findings = SelectWorst(open),
                SeedsNeeded = open.Count == 0 ? null : EstimateSeeds(open, impact.Runs),
            };
    }

    // A miss is plainest in the period with the highest lower bound. A tie goes to a fault.
    private static ImmutableArray<TargetCheck> SelectWorst(List<TargetCheck> checks) =>
    [
        .. checks.GroupBy(check => (check.IsLatency, IsRead: !check.Period.Key.IsPut)).OrderBy(group => group.Key)
            .Select(group => group.MaxBy(check => (
                check.Result, check.Result == CheckOutcome.Missed ? check.Interval.Low : check.Counts.Share,
                check.Period.Key.IsWhole, check.Period.Key.Id.HasFault))!),
    ];

    // One period above its limit would decide a miss, whereas meeting the target takes all of them.
    private static int EstimateSeeds(List<TargetCheck> open, int runs)
    {
        var above = open.FindAll(check => check.Result == CheckOutcome.Beyond);
        var factor = above.Count > 0 ? above.Min(check => check.GetGrowth()) : open.Max(check => check.GetGrowth());
        var seeds = Math.Min(Math.Max(runs + 1, runs * factor), 2 * MaxSeeds);
        var step = Math.Max(1, Math.Pow(10, Math.Floor(Math.Log10(seeds))) / 2);
        return (int)(Math.Ceiling(seeds / step) * step);
    }
}
