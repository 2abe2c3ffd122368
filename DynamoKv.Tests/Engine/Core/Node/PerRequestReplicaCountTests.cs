// Tests requests that use a lower replication factor than the cluster's (Riak's n_val).
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Node;

public sealed class PerRequestReplicaCountTests
{
    private const string CartKey = "cart";
    private static readonly RequestOptions TwoReplicaOptions = new(Replicas: 2);

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public void Request_uses_only_the_first_n_replicas_regardless_of_the_entry_node(int via)
    {
        using var cluster = new TestCluster();
        var replicas = cluster.GetReplicas(CartKey);

        var put = cluster.Put(replicas[via], CartKey, "milk", options: TwoReplicaOptions);
        cluster.Deliver();

        var written = Assert.IsType<ClientResponse.Written>(cluster.Responses[put]);
        Assert.Equal((2, 2), (written.Replicas.Asked.Length, written.Replicas.Required));
        Assert.Equal([true, true, false], replicas.Select(replica => !cluster.GetStoredVersions(replica, CartKey).IsEmpty));
        var get = cluster.Get(replicas[via], CartKey, TwoReplicaOptions);
        Assert.Equal("milk", Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Versions.Siblings[0].ValueAsText());
    }

    [Theory]
    [InlineData(4, "the replication factor (N) is 3")]
    [InlineData(0, "'n' must be between 1 and")]
    public void Rejects_a_replica_count_of_zero_or_more_than_N(int replicas, string reason)
    {
        using var cluster = new TestCluster();
        var put = cluster.Put(cluster.GetReplicas(CartKey)[0], CartKey, "milk", options: new RequestOptions(Replicas: replicas));
        Assert.Contains(reason, Assert.IsType<ClientResponse.Refused>(cluster.Deliver().Responses[put]).Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_single_replica_write_to_a_fallback_node_eventually_reaches_all_replicas()
    {
        using var run =
            SimulationTestHelpers.StartRun(
                SimulationTestHelpers.FiveNodeScenario with
                {
                    Node =
                    new NodeOptions { Handoff = new HandoffOptions(), AntiEntropy = new AntiEntropyOptions() }
                });
        var replicas = run.GetCartReplicas();
        run.Apply(new CrashAction(replicas[0], CrashLoss.Memory));
        run.PutCart(replicas[1], "bread"); // This write makes the coordinator detect the crash.
        run.RunFor(3_000);
        Assert.Single(run.TakeResponses());

        var id = run.NextOperation(replicas[1]);
        run.Apply(
            new RequestAction(
                replicas[1],
                new ClientRequest.Put(
                    id, SimulationTestHelpers.CartKey, new RequestOptions(Replicas: 1), WriteContent.Text("milk"), null,
                    false)));
        run.RunFor(1_000);
        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));

        run.Apply(new RestartAction(replicas[0]));
        run.RunFor(60_000);
        Assert.All(replicas, replica => Assert.Equal(["milk"], run.GetCartValues(replica)));
    }
}
