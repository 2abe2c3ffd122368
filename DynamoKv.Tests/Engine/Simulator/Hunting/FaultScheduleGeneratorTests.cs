// Tests that generated fault schedules are valid, varied and within their limits.
using CsCheck;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Generation;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Tests.Hunting;

public sealed class FaultScheduleGeneratorTests
{
    private static readonly string[] Clusters =
    [
        "{}",
        "{ gossip: off }",
        "{ nodes: [A], quorum: { n: 1, r: 1, w: 1 } }",
        "{ nodes: [all], quorum: { n: 1, r: 1, w: 1 } }",
        "{ nodes: [A, B], quorum: { n: 2, r: 1, w: 1 } }",
        "{ nodes: [all, clients, 'null', '007', new-1, 'on'] }",
        "{ nodes: [A, B, C, D], racks: { east: [A, B], new-1: [C, D] } }",
    ];

    private static readonly ImmutableArray<Key> OddKeys =
        [Key.Of("cart"), Key.Of(" a, b) "), Key.Of("'q\""), Key.Of("x: #{"), Key.Of("ü\u00a0🛒"), Key.Of("null")];

    private static readonly Gen<(ScenarioFile File, HuntPart Limits)> Cases = Gen.Select(
        Pick(Clusters), Pick("1us", "1500us", "40ms", "10s", "30d"), Gen.Int[1, 4], Gen.Int[1, 20],
        Gen.Enum<HuntFaultKind>().Array[1, 7], Gen.Int[0, 5], Gen.ULong,
        (cluster, until, concurrent, count, kinds, operations, seed) =>
        {
            var file = ScenarioReader.Require($"dynamokv: 1\nname: t\nuntil: {until}\ncluster: {cluster}");
            var limits = new HuntPart { Faults = [.. kinds], MaxConcurrent = concurrent, MaxFaults = count };
            var targets = new FaultTargets(
                file.Until, [.. OddKeys.TakeLast(operations)],
                [.. Enumerable.Range(0, operations).Select(index => file.Until * index / 3)]);
            var faults = FaultScheduleGenerator.Generate(file.Cluster, limits, targets, new DeterministicRandom(seed));
            return (file with { Faults = faults }, limits);
        });

    private static readonly FaultTargets Targets = new(
        TimeSpan.FromSeconds(60), [Key.Of("cart")], [TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(40)]);

    [Fact]
    public void Generated_faults_are_valid_and_round_trip_through_YAML() =>
        Cases.ForAll(
            one =>
            {
                var text = ScenarioWriter.Write(one.File);
                var read = ScenarioReader.Require(text);
                Assert.Equal(text, ScenarioWriter.Write(read));
                Assert.Equal(one.File.Faults.Select(CountNamedNodes), read.Faults.Select(CountNamedNodes));
            },
            iter: 300);

    [Fact]
    [Limit("Faults per run of a hunt")]
    public void Generated_faults_respect_the_limits() =>
        Cases.ForAll(
            one =>
            {
                var faults = one.File.Faults;
                Assert.InRange(faults.Length, 0, one.Limits.MaxFaults);
                Assert.All(faults, fault => Assert.Contains(HuntFaultKinds.Of(fault)!.Value, one.Limits.Faults));
                Assert.All(faults, fault => Assert.InRange(
                    faults.Count(other => MayBeActive(other, fault.EarliestStart ?? Instant.Zero)),
                    1, one.Limits.MaxConcurrent));
            },
            iter: 300);

    [Fact]
    public void Schedules_vary_in_kinds_triggers_starts_and_durations()
    {
        var schedules = GenerateMany(new ClusterPart(), new HuntPart());
        var faults = schedules.SelectMany(schedule => schedule).ToList();
        var mixes = schedules.Where(schedule => schedule.Length >= 4)
            .Select(schedule => schedule.Select(HuntFaultKinds.Of).Distinct().Count());

        Assert.All(schedules, schedule => Assert.NotEmpty(schedule));
        Assert.Equal([1, 2, 3, 4], mixes.Distinct().Order());
        Assert.Contains(faults, fault => fault.What.Selectors.Contains(new NodeSelector.OfEvent()));
        Assert.Contains(faults, fault => fault.EarliestStart?.SinceStart < Targets.OperationTimes[0]);
        Assert.Contains(faults, fault => fault.EarliestStart?.SinceStart == Targets.OperationTimes[1]);
        Assert.Contains(faults, fault => fault.For < TimeSpan.FromMilliseconds(5));
        Assert.Contains(faults, fault => fault.For > TimeSpan.FromSeconds(50));
    }

    [Theory]
    [InlineData("{ faults: [crash, pause, partition, link, slow] }", true)]
    [InlineData("{ max_faults: 5 }", false)]
    public void Random_schedules_have_slow_nodes_only_if_the_file_lists_them(string hunt, bool expected)
    {
        var file = ScenarioReader.Require(ScenarioWriter.Write(ShrinkFixtures.Parse($"hunt: {hunt}")));

        var faults = GenerateMany(file.Cluster, file.Hunt!).SelectMany(schedule => schedule);

        Assert.Equal(expected, faults.Any(fault => fault.What is PlannedAction.SlowNode));
    }

    [Fact]
    public void Most_faults_in_a_large_cluster_hit_the_replicas_of_a_key()
    {
        var cluster = new ClusterPart { Nodes = ClusterPart.Named(20) };
        var replicas = HashRing.Build(cluster.Members, cluster.Ring)
            .PreferenceList(RingPosition.OfKey(Targets.Keys[0]), 3);

        var nodes = GenerateMany(cluster, new HuntPart { Faults = [HuntFaultKind.Crash] })
            .SelectMany(schedule => schedule).SelectMany(fault => fault.What.Selectors).OfType<NodeSelector.One>()
            .ToList();

        Assert.InRange(nodes.Count(one => replicas.Contains(one.Node)), nodes.Count / 2, nodes.Count - 1);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 1)]
    [InlineData(16, 2)]
    [InlineData(long.MaxValue, 20)]
    public void Early_runs_have_few_faults(long run, int expected) =>
        Assert.Equal(expected, FaultScheduleGenerator.LimitsForRun(new HuntPart(), run).MaxFaults);

    private static Gen<string> Pick(params string[] choices) =>
        Gen.Int[0, choices.Length - 1].Select(index => choices[index]);

    private static List<ImmutableArray<PlannedFault>> GenerateMany(ClusterPart cluster, HuntPart limits) =>
    [
        .. Enumerable.Range(0, 400).Select(
            seed => FaultScheduleGenerator.Generate(cluster, limits, Targets, new DeterministicRandom((ulong)seed))),
    ];

    private static bool MayBeActive(PlannedFault fault, Instant time) =>
        fault.EarliestStart is not { } start || (start <= time && (fault.For is not { } span || time < start + span));

    // A node named "all" would be written correctly, but read as the keyword.
    private static int CountNamedNodes(PlannedFault fault) => fault.What.Selectors.Sum(CountNamedNodes);

    private static int CountNamedNodes(NodeSelector selector) => selector switch
    {
        NodeSelector.Several several => several.Parts.Sum(CountNamedNodes),
        NodeSelector.AllExcept except => except.Others.Sum(CountNamedNodes),
        _ => selector is NodeSelector.One ? 1 : 0,
    };
}
