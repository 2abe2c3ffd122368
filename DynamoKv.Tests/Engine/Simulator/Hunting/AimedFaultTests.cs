using CsCheck;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Generation;
using DynamoKv.Engine.Hunting.Search;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Swarm;
using static DynamoKv.Tests.Hunting.ShrinkFixtures;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests the schedules that a hunt aims at a key: patterns, extensions and established partitions.</summary>
public sealed class AimedFaultTests
{
    private const string Load = "until: 2s\nsettle: 1s\nworkload: { clients: 2, keys: { names: [x] } }\n";

    private static readonly Key X = Key.Of("x");

    private static readonly Gen<HuntPart> Limits = Gen.Select(
        Gen.Enum<HuntFaultKind>().Array[0, 3], Gen.Int[1, 6], Gen.Int[1, 10], Gen.Int[1, 4],
        (kinds, concurrent, count, perKind) => new HuntPart
        {
            Faults = [.. kinds, HuntFaultKind.Membership],
            MaxConcurrent = concurrent,
            MaxFaults = count,
            MaxPerKind = kinds.Take(1).ToImmutableDictionary(kind => kind, _ => perKind),
        });

    [Fact]
    public void Repeated_extensions_respect_the_limits() => Gen.Select(Limits, Gen.Int[3, 5], Gen.ULong).ForAll(
        (limits, nodes, seed) =>
        {
            var file = Parse($"cluster: {{ nodes: {nodes}, ring: {{ tokens: 4 }} }}") with { Hunt = limits };
            var random = new SwarmRandom(new DeterministicRandom(seed));
            file = file with { Faults = new AimedFaultGenerator(file, X, random).CreatePattern() };
            for (var generation = 0; generation < 5; generation++)
            {
                AssertWithinLimits(file);
                var from = TimeSpan.FromSeconds(random.NextInRange(1, 50));
                var support = new WriteSupport(X, from, from, from * 1.1, [.. random.PickSubset(file.Cluster.Nodes)], 1);
                file = file with { Faults = new AimedFaultGenerator(file, X, random).Extend(support) };
            }
        },
        iter: 200);

    [Theory]
    [InlineData("{}")]
    [InlineData("{ failure_detector: { kind: timeout, after: 3s } }")]
    public void Some_workloads_start_after_the_nodes_have_detected_a_partition(string cluster)
    {
        var file = Parse($"{Load}cluster: {cluster}\nhunt: {{ faults: [partition] }}");

        var run = PlanRuns(file).First(one => one.Workload!.Start > TimeSpan.Zero);
        using var runner = new ScenarioRunner(run, run.Seed, new MemoryStoreFactory());
        runner.Advance(run.Workload!.Start);

        var sides = ((PlannedAction.Partition)run.Faults[0].What).Groups.Select(side => FaultSelectors.GetNames(side).Length).ToList();
        Assert.Equal(file.Until, run.Until - run.Workload.Start);

        // Gossip is random, so not every node has marked every peer on the other side as down.
        var pairs = 2 * sides[0] * sides[1];
        Assert.InRange(
            runner.Run.Log.Count(entry => entry.What is TraceEvent.PeerStatusChanged { Status: PeerStatus.Down }),
            pairs * 3 / 4, int.MaxValue);
    }

    [Fact]
    public void A_workload_is_not_moved_out_of_the_window_of_an_assertion()
    {
        var file = Parse($"{Load}hunt: {{ faults: [partition] }}\nassert: [{{ id: a, kind: stale_reads, window: [0s, 1s] }}]");

        Assert.All(PlanRuns(file), run => Assert.Equal(TimeSpan.Zero, run.Workload!.Start));
    }

    private static IEnumerable<ScenarioFile> PlanRuns(ScenarioFile file)
    {
        var planner = new RunPlanner(file, new FaultTargets(file.Until, [X], []), isGuided: true);
        return Enumerable.Range(1, 300).Select(index => planner.Plan(index));
    }

    private static void AssertWithinLimits(ScenarioFile file)
    {
        var (faults, limits) = (file.Faults, file.Hunt!);
        Assert.InRange(faults.Length, 0, limits.MaxFaults);
        Assert.All(faults, fault => Assert.Contains(HuntFaultKinds.Of(fault)!.Value, limits.Faults));
        Assert.All(limits.MaxPerKind, limit =>
            Assert.InRange(faults.Count(fault => HuntFaultKinds.Of(fault) == limit.Key), 0, limit.Value));
        Assert.All(faults.Select(fault => fault.EarliestStart), time => Assert.InRange(
            faults.Count(other => other.EarliestStart <= time && !(other.EarliestStart + other.For <= time)),
            1, limits.MaxConcurrent));
        Assert.InRange(
            faults.Count(fault => fault.What is PlannedAction.Leave), 0, file.Cluster.Nodes.Length - file.Cluster.Node.Quorum.N);
        Assert.Distinct(faults.Select(fault => (fault.What as PlannedAction.Do)?.Action).OfType<JoinAction>().Select(join => join.Node));
    }
}
