// Tests "workload.keys.placement: per_seed".
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class KeyPlacementTests
{
    private const string PrimaryCrash = """
        until: 300ms
        settle: 100ms
        workload: { clients: auto, rate: { open: 50/s }, keys: { count: 5, placement: per_seed } }
        faults: [{ id: down, at: 100ms, crash: { node: primary(key-0001) } }]

        """;

    // Each seed is one trial, so the standard error is 0.024. With a fixed placement, the result would be 0 or 1.
    [Slow]
    [Theory]
    [InlineData("B")]
    [InlineData("E")]
    public void A_write_to_three_of_five_nodes_survives_a_crash_for_40_percent_of_seeds(string node)
    {
        var file = ReadFile($$"""
            until: 2s
            settle: 0s
            cluster: { quorum: { n: 3, r: 1, w: 3, sloppy: false } }
            workload:
              keys: { placement: per_seed }
              script: [{ id: w, client: a, at: 1ms, put: { key: k, value: v } }]
            faults: [{ id: down, at: 0s, crash: { node: {{node}} } }]
            """);

        var succeeded = Enumerable.Range(1, 400).Average(seed =>
        {
            using var run = RunFile(file, (ulong)seed);
            return run.Workload.Writes;
        });

        Assert.Equal(1 - (3.0 / 5), succeeded, 0.075);
    }

    [Theory]
    [InlineData(PartitionStrategy.RandomTokens)]
    [InlineData(PartitionStrategy.RandomTokensEqualPartitions)]
    [InlineData(PartitionStrategy.EqualPartitionsEqualTokens)]
    public void Every_node_is_equally_likely_to_store_a_key(PartitionStrategy strategy)
    {
        const int Seeds = 1_000;
        var members = new ClusterPart { Tokens = 8 }.Members;

        var counts = Enumerable.Range(1, Seeds)
            .Select(seed => HashRing.Build(members, new RingOptions(strategy) { TokenSeed = (ulong)seed }))
            .SelectMany(ring => ring.PreferenceListOf(Key.Of("k"), 3)).CountBy(node => node).ToArray();

        Assert.Equal(5, counts.Length);
        Assert.All(counts, count => Assert.Equal(3.0 / 5, (double)count.Value / Seeds, 0.05));
    }

    [Fact]
    public void Cells_with_the_same_seed_share_a_placement()
    {
        var cells = SweepCells.Of(ReadFile(PrimaryCrash + "sweep: { cluster.quorum.w: [1, 3] }")).ToArray();

        var tokens = BuildRing(cells[0].File, 7).Tokens;
        Assert.True(tokens.SequenceEqual(BuildRing(cells[1].File, 7).Tokens));
        Assert.Empty(tokens.Intersect(BuildRing(cells[0].File, 8).Tokens));
    }

    [Fact]
    public void A_selector_follows_the_placement_of_the_seed()
    {
        var file = ReadFile(PrimaryCrash);
        var crashed = new HashSet<NodeId>();
        for (var seed = 1UL; seed <= 6; seed++)
        {
            using var run = RunFile(file, seed, isTracing: true);
            var node = run.Log.Select(entry => entry.What).OfType<WorldEvent.NodeCrashed>().Single().Node;
            Assert.Equal(BuildRing(file, seed).PreferenceListOf(Key.Of("key-0001"), 1)[0], node);
            crashed.Add(node);
        }

        Assert.True(crashed.Count > 1);
    }

    [Fact]
    public void A_saved_run_has_the_same_log()
    {
        var file = ReadFile(PrimaryCrash + "repeat: 10");
        using var run = RunFile(file, seed: 7);

        var saved = ScenarioReader.Read(ScenarioWriter.Write(SavedScenario.Keep(file, run))).File!;

        Assert.Equal(ScenarioRunner.RunToEnd(file, 7).Hash, ScenarioRunner.RunToEnd(saved, saved.Seed).Hash);
    }

    private static HashRing BuildRing(ScenarioFile file, ulong seed) =>
        HashRing.Build(file.Cluster.Members, file.GetRingOptions(seed));
}
