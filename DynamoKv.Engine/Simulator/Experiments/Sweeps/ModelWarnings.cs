using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Sweeps;

/// <summary>
/// Detects results that say more about the model than about the store. A warning is identified by the scenario keyword
/// that removes its cause.
/// </summary>
internal static class ModelWarnings
{
    public const string ClientQueues = "workload.clients";
    public const string FreeRecovery = "cluster.service.background";
    public const string SharedPlacement = "workload.keys.placement";
    public const string MultipliedClients = "workload.put";
    public const string FreeHotKey = "cluster.service.time";
    public const string MissingKeys = "workload.keys.preload";
    public const string UnretriedRefusals = "workload.retry.policy";
    public const string SlowNodeQueue = "faults.slow.by";

    /// <summary>A slow node that keeps up seldom has so many requests waiting.</summary>
    public const int MinGrowingQueueLength = 20;

    private const double MaxQueueFactor = 1.5;

    private static readonly double[] Quantiles = [0.5, 0.99];
    private const double NegligibleShare = 0.002;
    private const double MaxUnchargedShare = 0.05;
    private const double MaxPlacementError = 0.01;
    private const int MinClientGrowth = 3;
    private const double MinHotKeyRate = 10;
    private const int MinMissingKeys = 1_000;

    /// <summary>Returns the warnings whose effect was material in one run.</summary>
    /// <param name="backgroundRows">The largest number of background rows that one node stored.</param>
    public static ImmutableArray<string> Detect(ScenarioFile file, History history, SweepRun run, int backgroundRows)
    {
        var requests = file.PreloadsKeys ? history.Filter(row => row.IsRequest) : history;
        var isSimulated = run.Impact is not null;
        string?[] warnings =
        [
            DoClientQueuesDominate(file, requests) ? ClientQueues : null,
            IsRecoveryFree(file, backgroundRows) ? FreeRecovery : null,
            DoesPlacementMatter(file, requests) ? SharedPlacement : null,
            DoAddedClientsCauseFailures(file, run) ? MultipliedClients : null,
            isSimulated && IsHotKeyFree(file, requests) ? FreeHotKey : null,
            isSimulated && AreKeysMissing(file, requests) ? MissingKeys : null,
            AreRefusalsNotRetried(file, requests) ? UnretriedRefusals : null,
        ];
        return [.. warnings.OfType<string>()];
    }

    /// <summary>Returns the warnings of at least half of a cell's runs.</summary>
    public static ImmutableArray<string> Combine(IReadOnlyCollection<SweepRun> runs) =>
    [
        .. runs.SelectMany(run => run.Warnings).CountBy(warning => warning)
            .Where(one => one.Value * 2 >= runs.Count && (one.Key != SharedPlacement || runs.Count > 1))
            .Select(one => one.Key).Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns one message per warning, which names the affected cells unless all are affected.</summary>
    public static IEnumerable<string> Describe(ImmutableArray<SweepCellReport> cells) =>
        cells.SelectMany(cell => cell.Warnings, (cell, warning) => (cell, warning)).GroupBy(one => one.warning, one => one.cell)
            .Select(affected => GetText(affected, affected.Count() == cells.Length ? ""
                : affected.Count() > 3 ? string.Create(CultureInfo.InvariantCulture, $" in {affected.Count()} cells")
                : $" with {string.Join(" and with ", affected.Select(cell => cell.Label))}"));

    private static string GetText(IGrouping<string, SweepCellReport> affected, string where) => affected.Key switch
    {
        ClientQueues => $"Latency{where} includes long waits in the clients' own queues. "
            + "Set 'workload.clients: auto' to measure the cluster instead.",
        FreeRecovery => $"Handoff, repair and transfers{where} stored many rows at no cost. "
            + "Set 'cluster.service.background' to the time per row.",
        MultipliedClients => $"The automatic clients{where} {DescribeGrowth(affected)}, and their outdated contexts "
            + "filled a key with siblings. Set 'workload.clients' to a number, or 'workload.put: { modify: replace }'.",
        FreeHotKey => $"Unlimited capacity{where} hides the cost of a hot key. "
            + "Set 'cluster.service.time' to the time per request.",
        SlowNodeQueue => $"A slow node{where} could not keep up, because it serves one request at a time, so its "
            + "queue grew. 'slow.by' adds only a delay without 'cluster.service' and with "
            + "'cluster.slow_nodes_queue: false'.",
        MissingKeys => $"The cluster{where} started empty, and most of its keys did not exist yet when they had to be "
            + "copied, so recovery looks too fast. Set 'workload.keys.preload: true' to store them first.",
        UnretriedRefusals => $"Clients{where} retried only timeouts, and not the requests that a node refused. "
            + "Set 'workload.retry.policy: dotnet_client' to retry as the .NET client does.",
        _ => $"The confidence intervals{where} hold for only one placement of the keys. "
            + "Set 'workload.keys.placement: per_seed' to vary it in simulations.",
    };

    private static string DescribeGrowth(IEnumerable<SweepCellReport> cells) =>
        cells.Max(cell => cell.Impact?.Impact?.Clients) is var (final, initial)
            ? string.Create(CultureInfo.InvariantCulture, $"grew from {initial:N0} to {final:N0}")
            : "multiplied";

    // A lost disk or a change of members copies only the keys that have been written by then.
    private static bool AreKeysMissing(ScenarioFile file, History history)
    {
        if (file.Workload is not { Clients: > 0, Keys: { IsPreloaded: false, Names.IsEmpty: true } keys }
            || file.Cluster.Profile != ProtocolProfile.Production
            || file.Faults.Where(fault => CopiesRanges(fault.What)).Min(fault => fault.EarliestStart) is not { } start)
        {
            return false;
        }

        var missing = keys.Count - history.Keys.Count(key => key.Writes.Any(write => write.Invoked < start));
        return missing >= MinMissingKeys && missing > keys.Count / 2;
    }

    private static bool CopiesRanges(PlannedAction action) => action
        is PlannedAction.Crash { Loss: CrashLoss.Disk } or PlannedAction.Leave
        or PlannedAction.Do { Action: JoinAction };

    // Background requests have no client, and ignore the retry settings.
    private static bool AreRefusalsNotRetried(ScenarioFile file, History history) =>
        file.Workload?.Retry is { Max: > 0, FollowsDotNetClient: false }
        && history.Rows.Any(row => row is { IsRefused: true, Process: not null });

    // Each client writes with the context of its own last read, which gets older as the clients get more numerous.
    private static bool DoAddedClientsCauseFailures(ScenarioFile file, SweepRun run) =>
        file.Workload is { HasAutoClients: true, Puts: PutMode.LastRead }
        && run.Impact is { } impact && impact.Clients >= impact.InitialClients * MinClientGrowth
        && run.Timeline!.Periods.Any(slice => slice.WriteRequests.SiblingLimit > 0);

    // A key is hot if it has a quarter of the requests, or a twentieth and five times as many as the average key.
    private static bool IsHotKeyFree(ScenarioFile file, History history)
    {
        if (file is not { Cluster.Service: null, Workload.Clients: > 0 } || history.Rows.IsEmpty)
        {
            return false;
        }

        var requests = history.Keys.Max(key => key.Rows.Length);
        var share = (double)requests / history.Rows.Length;
        var isHot = share >= 0.25 || (share >= 0.05 && share * history.Keys.Length >= 5);
        var hasIdleNodes = file.Cluster.Nodes.Length > file.Cluster.Node.Quorum.N;
        return isHot && hasIdleNodes && requests >= MinHotKeyRate * file.Until.TotalSeconds;
    }

    private static bool DoClientQueuesDominate(ScenarioFile file, History history)
    {
        if (file.Workload is not { Clients: > 0, HasAutoClients: false, Pace: not ClientPace.Closed }
            || history.Rows.Count(row => row.Invoked > row.IntendedAt) <= history.Rows.Length * NegligibleShare)
        {
            return false;
        }

        return history.Operations.Where(operation => operation.Wait is not null)
            .GroupBy(operation => operation.Kind == HistoryKind.Read).Any(operations =>
            {
                var total = new LatencyReport([.. operations.Select(operation => operation.Wait!.Value).Order()]);
                var sent = new LatencyReport(
                    [.. operations.Select(one => one.DoneBy!.Returned!.Value - one.Attempts[0].Invoked).Order()]);
                return Quantiles.Any(share => total.Sorted.Length >= TimeCounts.NeededFor(share)
                    && total.Quantile(share) > sent.Quantile(share) * MaxQueueFactor);
            });
    }

    private static bool IsRecoveryFree(ScenarioFile file, int backgroundRows) =>
        file.Cluster.Service is { Background: null } service
        && service.Time.Median * backgroundRows > file.Until * MaxUnchargedShare;

    // With one placement, the variance between keys beyond chance is an error that more seeds do not reduce.
    private static bool DoesPlacementMatter(ScenarioFile file, History history)
    {
        if (file.Workload is not { Clients: > 0, Keys.IsPlacedPerSeed: false }
            || history.Operations.Count(operation => operation.DoneBy is null) <= history.Operations.Length * MaxPlacementError)
        {
            return false;
        }

        var keys = history.Operations.GroupBy(operation => operation.Attempts[0].Key).Aggregate(
            default(RatioSums), (sums, key) => sums.Add(key.Count(one => one.Outcome == HistoryOutcome.Ok), key.Count()));
        var chance = keys.Value * (1 - keys.Value) / keys.Denominator;
        return keys.Runs > 1 && Math.Pow(keys.StandardError, 2) - chance > Math.Max(chance, Math.Pow(MaxPlacementError, 2));
    }
}
