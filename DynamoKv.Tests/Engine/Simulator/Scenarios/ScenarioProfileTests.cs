// Tests the "cluster.profile" and "cluster.features" keywords.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Scenarios;

public sealed class ScenarioProfileTests
{
    [Fact]
    public void Default_profile_is_production_and_is_not_written()
    {
        var file = Parse("profile: production");

        Assert.Equal(ProtocolProfile.Production, file.ToScenario().Profile);
        Assert.Equal(ScenarioWriter.Write(Parse("")), ScenarioWriter.Write(file));
        Assert.DoesNotContain("profile", ScenarioWriter.Write(file), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("profile: production")]
    [InlineData("""
        profile: plain,
        features: { request_batching: true, bulk_puts: true, single_request_bypass: true, row_digests: true,
          replica_rebuild: true, entry_node_reads: true, startup_anti_entropy: true, rejoin_audit: true,
          encoded_rows: true, send_before_commit: true, scan_throttling: true, clock_checks: true, bulk_deletes: true,
          pipelined_recovery: true,
          disconnect_detection: true, safe_hints: true, disk_reserve: true, single_path_transfers: true }
        """)]
    public void Production_profile_is_written_and_read_back(string cluster) =>
        Assert.Equal(ProtocolProfile.Production, WriteAndRead(Parse(cluster.ReplaceLineEndings(" "))));

    [Fact]
    public void Feature_overrides_the_profile_even_if_it_comes_first() => Assert.Equal(
        ProtocolProfile.Production.Features & ~ProtocolFeatures.RowDigests,
        WriteAndRead(Parse("features: { row_digests: false }, profile: production")).Features);

    [Theory]
    [InlineData("plain", false)]
    [InlineData("production", true)]
    public void Only_production_nodes_avoid_forwarding_to_a_crashed_replica(string profile, bool avoidsReplica)
    {
        using var run = SimulationTestHelpers.StartRun(Parse($"profile: {profile}").ToScenario());
        run.RunFor(3_000);
        var replicas = run.GetCartReplicas();
        run.Apply(new CrashAction(replicas[0], CrashLoss.Memory));

        run.PutCart(run.Nodes.First(node => !replicas.Contains(node)));

        var forwarded = run.GetEvents<WorldEvent.MessageSent>().First(sent => sent.Message is Message.ForwardedRequest);
        Assert.Equal(replicas[avoidsReplica ? 1 : 0], forwarded.Receiver);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(3_600, true)]
    public void Production_nodes_suspend_reaping_while_a_clock_is_skewed(int offsetSeconds, bool isSuspended)
    {
        using var run = SimulationTestHelpers.StartRun(Parse("profile: production").ToScenario());
        run.Apply(new ClockAction("ahead", run.Nodes[1], TimeSpan.FromSeconds(offsetSeconds), 0));
        run.RunFor(10_000);

        Assert.Equal(isSuspended, run.Inspect(run.Nodes[1])!.Clocks!.IsReapingSuspended);
    }

    [Fact]
    public void Stated_batch_size_is_kept_even_if_it_is_the_plain_default()
    {
        var file = Parse("anti_entropy: { batch_keys: 100 }, transfers: { batch_keys: 100 }");
        var node = SampleScenarios.Parse(ScenarioWriter.Write(file)).Cluster.Node;

        Assert.Equal(100, node.AntiEntropy!.ExplicitBatchKeys);
        Assert.Equal(100, node.Transfers.ExplicitBatchKeys);
        Assert.Null(Parse("").Cluster.Node.Transfers.ExplicitBatchKeys);
    }

    private static ScenarioFile Parse(string cluster) =>
        SampleScenarios.Parse($"{SampleScenarios.MinimalScenario}\ncluster: {{ {cluster} }}");

    private static ProtocolProfile WriteAndRead(ScenarioFile file) =>
        SampleScenarios.Parse(ScenarioWriter.Write(file)).ToScenario().Profile;
}
