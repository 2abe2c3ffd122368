// A node that starts learns the last heartbeat of everybody, also of those who are long dead.
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Tests.Node.Gossiping;

public sealed class HearsayTests : IDisposable
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C");

    private readonly TestCluster _cluster = new(3, new NodeOptions { Gossip = new GossipOptions() });

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void A_member_that_died_before_this_node_started_is_not_told_as_just_heard()
    {
        Pass(seconds: 5);
        _cluster.Dead.Add(C);
        Pass(seconds: 60);
        _cluster.Restart(A);

        Pass(seconds: 3);
        Assert.True(SeenByA(C).Heartbeat > 0);
        Assert.Null(SeenByA(C).LastHeard);
        Assert.NotNull(SeenByA(B).LastHeard);

        Pass(seconds: 60);
        Assert.Equal((PeerStatus.Down, null), (SeenByA(C).Status, SeenByA(C).LastHeard));
    }

    [Fact]
    public void A_member_whose_heartbeats_go_on_is_heard_though_only_others_pass_them_on()
    {
        for (var second = 0; second < 10; second++)
        {
            _cluster.Pass(TimeSpan.FromSeconds(1));
            _cluster.Wire.RemoveAll(sent => sent.Sender != B && sent.Receiver != B);
            _cluster.Deliver();
        }

        Assert.Equal(PeerStatus.Up, SeenByA(C).Status);
        Assert.NotNull(SeenByA(C).LastHeard);
    }

    private void Pass(int seconds) => _cluster.Pass(TimeSpan.FromSeconds(seconds), delivering: true);

    private MemberView SeenByA(NodeId member) => _cluster.Snapshot(A).Membership.Members.Single(view => view.Record.Id == member);
}
