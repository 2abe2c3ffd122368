using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>Finds the reasons for which a comparison of two sets of runs may mislead.</summary>
internal static class RunSetWarnings
{
    public static ImmutableArray<string> Find(RunSet left, RunSet right) =>
    [
        .. FindBrokenRuns(left), .. FindBrokenRuns(right), .. FindMismatches(left, right),
        .. FindWrongProfile(left, right), .. FindWrongProfile(right, left),
    ];

    private static IEnumerable<string> FindBrokenRuns(RunSet runs)
    {
        if (runs.Records.Where(run => run.Real is { Overloaded: true }).ToArray() is [var overloaded, ..] all)
        {
            yield return $"The machine was overloaded in {CountRuns(all.Length, runs)}, so the comparison is "
                + $"inconclusive. Seed {overloaded.Seed}: {overloaded.Real!.OverloadedBecause}";
        }

        if (runs.Records.Where(RunSetComparison.EndedEarly).ToArray() is [var first, ..] stopped)
        {
            yield return $"{CountRuns(stopped.Length, runs)} ended early, so the comparison is inconclusive. "
                + $"Seed {first.Seed}: {first.StoppedBecause ?? "The run was interrupted."}";
        }
    }

    private static IEnumerable<string> FindMismatches(RunSet left, RunSet right)
    {
        if (left.Records.Concat(right.Records).DistinctBy(run => (run.Scenario, run.Cell)).Count() > 1)
        {
            yield return "The two sides ran different scenarios or sweep cells.";
        }
        else if (left.Scenario is { } one && right.Scenario is { } other && Normalize(one) != Normalize(other))
        {
            yield return Normalize(CopyLatencies(one, other)) == Normalize(other)
                ? "The two sides specify different latencies, which is expected only if one of them was calibrated."
                : "The two sides ran different versions of the scenario.";
        }

        if (left.Scenario is not null && right.Scenario is not null && IsPlacedPerSeed(left) != IsPlacedPerSeed(right))
        {
            yield return "The two sides placed the keys on different nodes, because only one used "
                + "'placement: per_seed'. Real runs always use 'fixed'. Simulate with that placement too.";
        }

        if (left.IsReal != right.IsReal && (left.IsReal ? right : left).Scenario is { } simulated
            && simulated.Workload?.Retry != ExecutedScenario.Restrict(simulated).Workload?.Retry)
        {
            yield return "The two sides retried differently, because a real run has the basic defaults. "
                + "State 'max', 'timeout', 'backoff' and 'longest_backoff' in 'workload.retry'.";
        }

        if (left.Scenario is not null && right.Scenario is not null && PreloadsKeys(left) != PreloadsKeys(right))
        {
            yield return "Only one side started with stored keys. Real runs ignore 'workload.keys.preload'.";
        }

        if (!left.Records.Select(run => run.Seed).ToHashSet().SetEquals(right.Records.Select(run => run.Seed)))
        {
            yield return "The two sides ran different seeds, so they drew different operations and faults.";
        }
    }

    private static IEnumerable<string> FindWrongProfile(RunSet runs, RunSet other)
    {
        if (other.IsReal && !runs.IsReal && runs.Scenario is { } file
            && GetFeatures(file.Cluster) != GetFeatures(ExecutedScenario.From(file).Cluster))
        {
            yield return "The simulation did not use the production profile, which real nodes always run. "
                + "Set 'cluster.profile: production' in the scenario.";
        }

        static ProtocolFeatures GetFeatures(ClusterPart cluster) => cluster.Features.ApplyTo(cluster.Profile).Features;
    }

    private static bool IsPlacedPerSeed(RunSet runs) => runs is { IsReal: false, Scenario.IsPlacedPerSeed: true };

    private static bool PreloadsKeys(RunSet runs) => runs is { IsReal: false, Scenario.PreloadsKeys: true };

    private static string CountRuns(int count, RunSet runs) =>
        $"{NumberText.FormatDigits(count)} of {CountedNoun.Format(runs.Records.Count, $"{runs.Name} run")}";

    private static ScenarioFile CopyLatencies(ScenarioFile target, ScenarioFile source) => target with
    {
        Network = source.Network with
        {
            Options = target.Network.Options with
            {
                Latency = source.Network.Options.Latency,
                Legs = source.Network.Options.Legs,
                Client = source.Network.Options.Client,
            },
        },
        Cluster = target.Cluster with
        {
            Disk = target.Cluster.Disk with { CommitLatency = source.Cluster.Disk.CommitLatency },
        },
    };

    private static string Normalize(ScenarioFile file) => ScenarioWriter.Write(
        ExecutedScenario.From(file) with
        {
            Title = "",
            Summary = "",
            Explanation = "",
            Theme = "",
            Seed = 0,
            Repeat = 1,
            Sweep = [],
            Target = ServiceTarget.None,
            Hunt = null,
        });
}
