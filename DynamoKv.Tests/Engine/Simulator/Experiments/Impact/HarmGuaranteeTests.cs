using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests which harm is ruled out, and searches for a run that has it anyway.</summary>
public sealed class HarmGuaranteeTests
{
    [Theory]
    [InlineData("r: 2, w: 2", "nodes: 5", "crash: { node: all }", true, true)]
    [InlineData("r: 1, w: 1", "nodes: 5", "crash: { node: C }", true, false)]
    [InlineData("r: 2, w: 2", "nodes: 5", "crash: { node: C, lose: disk }", true, false)]
    [InlineData("r: 2, w: 2", "profile: production", "crash: { node: C, lose: disk }", true, true)]
    [InlineData("r: 2, w: 2", "nodes: 5", "crash: { node: [C, D], lose: disk }", false, false)]
    [InlineData("r: 2, w: 2", "nodes: 5", "leave: { node: C }", false, false)]
    [InlineData("r: 2, w: 2", "buffered_writes: on", "crash: { node: C }", false, false)]
    [InlineData("r: 2, w: 2", "versions: { mode: last_write_wins }", "pause: { node: C }", false, false)]
    public void Only_covered_settings_and_faults_rule_harm_out(
        string quorum, string setting, string fault, bool noLoss, bool noStaleRead)
    {
        var file = Read(Cluster(quorum, setting), $"faults: [ {{ id: f, at: 1s, {fault} }} ]");

        Assert.Equal(noLoss, HarmGuarantee.ForLostWrites(file).IsRuledOut);
        Assert.Equal(noStaleRead, HarmGuarantee.ForStaleReads(file).IsRuledOut);
    }

    [Theory]
    [InlineData("61m", 100, "crash: { node: C }")]
    [InlineData("59m", 100, "clock: { node: C, offset: 1m }")]
    [InlineData("3s", 100_001, "crash: { node: C }")]
    [InlineData("3s", 100, "crash: { node: C, lose: disk }")]
    public void Hints_can_lose_a_write_only_in_the_plain_profile(string until, int keys, string fault)
    {
        HarmGuarantee Find(string profile) => HarmGuarantee.ForLostWrites(Read(
            $"until: {until}", $"cluster: {{ profile: {profile} }}", Workload(keys),
            $"faults: [ {{ id: f, at: 1s, {fault} }} ]"));

        Assert.Equal((false, Exemption.UnsafeHints), (Find("plain").IsRuledOut, Find("plain").Exemption));
        Assert.True(Find("production").IsRuledOut);
    }

    [Fact]
    public void Plain_profile_names_the_hint_lifetime_when_it_rules_loss_out()
    {
        var guarantee = HarmGuarantee.ForLostWrites(Read("until: 56m", "cluster: { profile: plain }", Crash));

        Assert.True(guarantee.IsRuledOut);
        Assert.Contains("before a hint expires, after 60 minutes", guarantee.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("grace: 1h", "mix: { put: 0.5, delete: 0.5 }", true)]
    [InlineData("grace: 1s", "mix: { put: 0.5, delete: 0.5 }", false)]
    [InlineData("grace: 1s", "mix: { put: 1 }", true)]
    [InlineData("grace: 1h", "mix: { put: 0.5, delete: 0.5 }, put: { modify: add_to_set }", false)]
    public void Deletes_are_covered_only_for_registers_and_while_their_tombstones_exist(
        string reaping, string requests, bool noLoss)
    {
        var file = Read(Cluster("r: 2, w: 2", $"reaping: {{ {reaping} }}"), Workload(keys: 10, requests), Crash);

        Assert.Equal(noLoss, HarmGuarantee.ForLostWrites(file).IsRuledOut);
    }

    // In this run, A crashes while it commits a put, and a later read returns that put's value.
    [Fact]
    public void Reading_a_write_whose_commit_a_crash_interrupted_is_not_stale()
    {
        const ulong Seed = 5639;

        var file = ScenarioReader.Require(Generate(new DeterministicRandom(Seed)));
        var node = file.Cluster.Node with { HedgeAfter = TimeSpan.Zero, Coordinator = file.Cluster.Node.Coordinator };
        var features = file.Cluster.Features.With(ProtocolFeatures.StartupAntiEntropy, false);
        var cluster = file.Cluster with { Node = node, Features = features };

        var history = ScenarioRunner.RunToEnd(file with { Cluster = cluster }, Seed).History;

        Assert.Contains(history.Rows, row => row is { Written.Text: "c9-2", IsOk: false, MayHaveHappened: true });
        Assert.Empty(history.StaleReads.Stale);
    }

    /// <summary>Set DYNAMOKV_GUARANTEE_SEEDS for a larger search.</summary>
    [Fact, Slow]
    public void No_random_scenario_has_harm_that_is_ruled_out()
    {
        var setting = Environment.GetEnvironmentVariable("DYNAMOKV_GUARANTEE_SEEDS");
        var outcomes = new HashSet<(Harm, bool IsRuledOut, bool IsSeen)>();
        for (var seed = 0UL; seed < ulong.Parse(setting ?? "400", CultureInfo.InvariantCulture); seed++)
        {
            var text = Generate(new DeterministicRandom(seed));
            var file = ScenarioReader.Require(text);
            var run = SweepCellRunner.Run(file, seed, TestContext.Current.CancellationToken);
            Check(Harm.LostWrites, HarmGuarantee.ForLostWrites(file), run.Impact!.LostWrites > 0);
            Check(Harm.StaleReads, HarmGuarantee.ForStaleReads(file), run.Timeline!.Periods.Any(one => one.StaleReads > 0));

            void Check(Harm harm, HarmGuarantee guarantee, bool isSeen)
            {
                Assert.False(guarantee.IsRuledOut && isSeen, $"{harm} with seed {seed}:\n{text}");
                outcomes.Add((harm, guarantee.IsRuledOut, isSeen));
            }
        }

        // The search is strong enough to find each harm where it is possible.
        Assert.Equal(6, outcomes.Count);
    }

    private static string Generate(DeterministicRandom random)
    {
        string Pick(params string[] options) => options[random.NextInt32(options.Length)];
        string Node() => Pick("A", "B", "C", "D", "[A, B]");
        string Fault() => Pick(
            $"crash: {{ node: {Pick(Node(), "all")}, lose: {Pick("memory", "unsynced")} }}",
            $"crash: {{ node: {Node()}, lose: disk }}", $"pause: {{ node: {Node()} }}",
            "partition: { groups: [[A, B], [C, D]] }", "cut: { from: A, to: [B, C] }",
            "link: { delay: { dist: exponential, mean: 80ms }, loss: 0.2, duplicate: 0.2 }",
            $"slow: {{ node: {Node()}, by: 30ms }}", $"disk: {{ node: {Node()}, slow: 150ms }}",
            $"clock: {{ node: {Node()}, offset: {Pick("-30s", "30s")} }}");

        string AddToSetsSometimes(string puts) =>
            random.Stream("sets").NextInt32(6) == 1 ? "put: { modify: add_to_set }" : puts;

        string[] hedgeDelays = ["0ms", "0ms", "5ms", "never"];
        string[] hintLimits = ["", "", ", ttl: 200ms", ", max: 2"];
        var hintLimit = hintLimits[random.Stream("hints").NextInt32(hintLimits.Length)];
        var n = 1 + random.NextInt32(4);
        var quorum = $"n: {n}, r: {1 + random.NextInt32(n)}, w: {1 + random.NextInt32(n)}";
        var faults = Enumerable.Range(0, 1 + random.NextInt32(4)).Select(index =>
            $"{{ id: f{index}, at: {random.NextInt32(1900)}ms, for: {1 + random.NextInt32(800)}ms, {Fault()} }}");
        return $$"""
            dynamokv: 1
            name: guarantee
            until: 2s
            settle: {{Pick("0s", "1s")}}
            cluster:
              nodes: {{Pick("4", "5")}}
              profile: {{Pick("plain", "production")}}
              quorum: { {{quorum}}, sloppy: {{Pick("false", "false", "true")}} }
              ring: { tokens: 4 }
              hints: { replay_every: 300ms, fallback_after: 50ms{{hintLimit}} }
              read_repair: {{Pick("async", "sync", "off")}}
              hedge_after: {{hedgeDelays[random.Stream("hedge").NextInt32(hedgeDelays.Length)]}}
              {{Pick("", "coordinator: any_replica", "coordinator: fastest_of_last_read")}}
              disk: { latency: {{Pick("0ms", "10ms")}} }
              timeout: 200ms
            network: { latency: { dist: exponential, mean: 10ms }, loss: {{Pick("0", "0.05")}} }
            workload:
              clients: auto
              rate: { open: 60/s }
              keys: { count: {{Pick("2", "10", "50")}}, placement: per_seed }
              mix: {{Pick("{ get: 0.5, put: 0.5 }", "{ get: 0.5, put: 0.4, delete: 0.1 }")}}
              {{AddToSetsSometimes(Pick("", "put: { modify: replace }"))}}
              {{Pick("", "retry: { max: 2, timeout: 100ms }")}}
            faults: [ {{string.Join(", ", faults)}} ]
            """;
    }
}
