namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests when a real node may issue contexts that older releases reject.</summary>
[Slow]
public sealed class MixedReleaseContextTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task The_latest_gossip_of_each_member_decides_whether_contexts_are_bound()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.WaitAsync(0, node => node.PeerGossip.AllAcceptBoundContexts);

        var (downgraded, upgraded) = await _nodes.InspectAsync(
            0, node => (Receive(node, horizon: null), Receive(node, ReapHorizon.Unknown)));

        Assert.Equal((false, true), (downgraded, upgraded));

        static bool Receive(DynamoNode node, ReapHorizon? horizon)
        {
            var gossip = new Message.Gossip(MembershipView.Empty) { DiskRegistry = node.DiskRegistry.Current, Horizon = horizon };
            node.PeerGossip.Record(gossip, new NodeId("node-2"));
            return node.PeerGossip.AllAcceptBoundContexts;
        }
    }
}
