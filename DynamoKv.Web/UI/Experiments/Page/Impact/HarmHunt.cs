using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Impact;

/// <summary>Sets up a hunt for harm that a row of an experiment neither showed nor ruled out.</summary>
/// <param name="AddsPartition">True if the hunt may use one partition besides the experiment's own faults.</param>
internal sealed record HarmHunt(ScenarioFile Scenario, bool AddsPartition)
{
    /// <param name="harm">Lost writes or stale reads.</param>
    public static HarmHunt Create(ScenarioFile row, Harm harm)
    {
        var limits = CountFaults(row);

        // A message that was sent survives its sender, so a write stays on few disks only if the others are cut off.
        var losesTooFewDisks = limits.TryGetValue(HuntFaultKind.DiskLoss, out var disks)
            && disks < row.Cluster.Node.Quorum.N;
        var addsPartition = (limits.Count == 0 || losesTooFewDisks) && limits.TryAdd(HuntFaultKind.Partition, 1);
        var total = Math.Min(HuntPart.FaultLimit, limits.Values.Sum());
        var scenario = new ScenarioFile
        {
            Name = row.Name,
            Seed = row.Seed,
            Until = TimeSpan.FromSeconds(2),
            Settle = TimeSpan.FromSeconds(1),
            Cluster = row.Cluster,
            Network = row.Network,
            Workload = HuntWorkload.Shorten(row.Workload ?? new WorkloadPart()),
            Assertions = [harm == Harm.LostWrites ? GetLossAssertion(row) : HarmAssertions.NoStaleReads],
            Hunt = new HuntPart
            {
                Faults = [.. limits.Keys],
                MaxPerKind = limits.ToImmutableDictionary(),
                MaxFaults = total,
                MaxConcurrent = total,
            },
        };
        return new HarmHunt(scenario, addsPartition);
    }

    private static Assertion GetLossAssertion(ScenarioFile row) =>
        row.Workload?.Puts == PutMode.AddToSet ? HarmAssertions.NoLostAdditions : HarmAssertions.NoLostWrites;

    // A hunt counts each affected node as one fault.
    private static SortedDictionary<HuntFaultKind, int> CountFaults(ScenarioFile row)
    {
        var counts = new SortedDictionary<HuntFaultKind, int>();
        foreach (var fault in row.Faults)
        {
            if (HuntFaultKinds.Of(fault) is { } kind)
            {
                var isPerNode = kind is not (HuntFaultKind.Partition or HuntFaultKind.Link);
                var nodes = isPerNode ? Math.Max(1, fault.What.Selectors.Sum(row.Cluster.CountSelected)) : 1;
                var count = fault.Start is FaultStart.Every ? Math.Max(nodes, row.Cluster.Nodes.Length) : nodes;
                counts[kind] = Math.Min(HuntPart.FaultLimit, counts.GetValueOrDefault(kind) + count);
            }
        }

        return counts;
    }
}
