// Tests that a put reaches a replica with space under the policies that may start at any replica.
using DynamoKv.Engine.DataApi;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class FullReplicaRoutingTests
{
    [Theory]
    [InlineData(CoordinatorChoice.AnyReplica, 0)]
    [InlineData(CoordinatorChoice.AnyReplica, 1)]
    [InlineData(CoordinatorChoice.AnyReplica, 2)]
    [InlineData(CoordinatorChoice.FastestOfLastRead, 0)]
    [InlineData(CoordinatorChoice.FastestOfLastRead, 1)]
    public void The_only_replica_with_space_coordinates_each_put_once_despite_duplicates(
        CoordinatorChoice policy, int rankWithSpace)
    {
        using var run = Start(policy);
        var replicas = run.GetCartReplicas();
        Fill(run, replicas.RemoveAt(rankWithSpace));
        run.Apply(new LinkAction("duplicates", null, null, Latency.Constant(Ms(1)), 0, 0.5));

        var responses = PutThroughEveryNode(run);

        Assert.All(responses, response =>
            Assert.Equal(replicas[rankWithSpace], Assert.IsType<ClientResponse.Written>(response).Coordinator));
        Assert.Equal(responses.Count, run.GetEvents<TraceEvent.Coordinating>().Count());
    }

    [Theory]
    [InlineData(CoordinatorChoice.AnyReplica)]
    [InlineData(CoordinatorChoice.FastestOfLastRead)]
    public void If_every_replica_is_full_a_put_visits_each_at_most_once_and_has_no_effect(CoordinatorChoice policy)
    {
        using var run = Start(policy);
        Fill(run, run.GetCartReplicas());

        var responses = PutThroughEveryNode(run);

        Assert.All(responses, response => Assert.True(FailedResponses.IsUnapplied(response)));
        var forwards = run.Log.Select(entry => (entry.What as WorldEvent.MessageSent)?.Message)
            .OfType<Message.ForwardedRequest>().CountBy(forwarded => forwarded.Operation);
        Assert.All(forwards, count => Assert.InRange(count.Value, 2, 3));
    }

    private static SimulationRun Start(CoordinatorChoice policy)
    {
        var run = StartRun(FiveNodeScenario with
        {
            Profile = ProtocolProfile.Production,
            Node = new NodeOptions { Coordinator = policy },
        });
        run.RunFor(2000);
        return run;
    }

    private static void Fill(SimulationRun run, ImmutableArray<NodeId> nodes)
    {
        foreach (var node in nodes)
        {
            run.Apply(new FullDiskAction($"full-{node}", node));
        }
    }

    // The context names the last replica as the fastest, so the put starts where no later replica is left.
    private static List<ClientResponse> PutThroughEveryNode(SimulationRun run)
    {
        var (responses, seen) = (new List<ClientResponse>(), VectorClock.Empty);
        foreach (var via in run.Nodes.SelectMany(node => Enumerable.Repeat(node, 4)))
        {
            var context = new CausalContext(seen, run.GetCartReplicas()[^1]);
            run.Apply(new RequestAction(via, new ClientRequest.Put(
                run.NextOperation(via), CartKey, new RequestOptions(Write: 1), WriteContent.Text("v"), context,
                OnlyIfAbsent: false)));
            run.RunFor(100);
            responses.Add(Assert.Single(run.TakeResponses()));
            seen = responses[^1].GetContext()?.Clock ?? seen;
        }

        return responses;
    }
}
