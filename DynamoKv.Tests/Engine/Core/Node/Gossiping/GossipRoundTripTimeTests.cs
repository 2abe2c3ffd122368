// Tests how members measure the round-trip time to their peers.
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Node.Gossiping;

public sealed class GossipRoundTripTimeTests
{
    private static readonly NodeId B = new("B");

    [Fact]
    public void Each_member_measures_the_round_trip_time_to_every_other_member()
    {
        using var run =
            SimulationTestHelpers.StartRun(
                SimulationTestHelpers.FiveNodeScenario with
                {
                    Node =
                    new NodeOptions { Gossip = new GossipOptions { Every = SimulationTestHelpers.Ms(200) } }
                });
        run.RunFor(10_000);

        foreach (var node in run.Nodes)
        {
            Assert.All(
                run.Inspect(node)!.Membership.Members,
                member => Assert.Equal(member.Record.Id == node ? (TimeSpan?)null : SimulationTestHelpers.Ms(4), member.AnswerTime));
        }
    }

    [Fact]
    public void Ambiguous_response_does_not_update_the_round_trip_time()
    {
        var times = new RoundTripTimeTracker();
        times.RecordRequest(B, AtMillisecond(0));
        times.RecordResponse(B, AtMillisecond(3));
        times.RecordRequest(B, AtMillisecond(100)); // This request gets no response.
        times.RecordRequest(B, AtMillisecond(200));
        times.RecordResponse(B, AtMillisecond(205));
        Assert.Equal(SimulationTestHelpers.Ms(3), times.GetLatest(B));

        times.RecordRequest(B, AtMillisecond(300));
        times.RecordResponse(B, AtMillisecond(304));
        times.RecordResponse(B, AtMillisecond(400));
        Assert.Equal(SimulationTestHelpers.Ms(4), times.GetLatest(B));
    }

    private static Instant AtMillisecond(int milliseconds) => Instant.Zero + SimulationTestHelpers.Ms(milliseconds);
}
