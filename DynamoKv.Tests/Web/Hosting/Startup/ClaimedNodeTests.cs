using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests a node without seeds that lost its disk and formed a cluster of its own.</summary>
public sealed class ClaimedNodeTests : IAsyncDisposable
{
    private const string NewDisk = "empty/node-1";

    private static readonly NodeId First = new("node-1"), Second = new("node-2"), Third = new("node-3");

    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    [Slow]
    public async Task Claimed_node_stops_serving_and_keeps_its_writes_when_it_gets_seeds()
    {
        await SplitAsync();

        var (status, body) = await _nodes.SendAsync(0, "GET", "data/cart");
        Assert.Equal(503, status);
        Assert.Contains($"--seeds {_nodes.Url(1)}", body, StringComparison.Ordinal);
        Assert.Null(_nodes.Get<IReadinessCheck>(1).NotReadyReason);
        await _nodes.StopAsync(0);
        await Assert.ThrowsAsync<StoreRefusedException>(() => _nodes.StartAsync(0, NewDisk));
        await _nodes.StopAsync(0);

        await _nodes.StartAsync(0, NewDisk, $"--seeds={_nodes.Url(1)}");

        await _nodes.SucceedAsync(0, "GET", "data/cart?sloppy=false", "milk");
        await _nodes.WaitAsync(1, node => node.Snapshot().Store.Keys == 2);
        Assert.Equal(_nodes.Get<ClusterGuard>(1).ClusterId, _nodes.Get<ClusterGuard>(0).ClusterId);
        Assert.False(File.Exists(Path.Combine(_nodes.Folder(NewDisk), MemberClaimFence.FileName)));
    }

    [Fact]
    [Slow]
    public async Task Unrelated_node_stays_separate_after_the_claim_is_deleted()
    {
        await SplitAsync();
        await _nodes.StopAsync(0);

        File.Delete(Path.Combine(_nodes.Folder(NewDisk), MemberClaimFence.FileName));
        await _nodes.StartAsync(2, NewDisk, $"--seeds={_nodes.Url(1)}");

        var error = await Assert.ThrowsAsync<SeedSilentException>(
            () => _nodes.Get<PeerTransport>(1).IntroduceAsync(_nodes.Url(2), CancellationToken.None));
        Assert.True(error.IsOtherCluster);
        Assert.Null(_nodes.Get<ClusterGuard>(2).Claim);
        await _nodes.SucceedAsync(2, "GET", "data/recent", "milk");
        Assert.Equal(404, (await _nodes.SendAsync(2, "GET", "data/cart")).Status);
    }

    [Fact]
    public void Identity_that_is_created_just_after_a_handshake_leads_to_a_claim()
    {
        var guard = new ClusterGuard(First);
        guard.Update(CreateRegistry(0, First));
        var credentials = new HandshakeCredentials([], []) { DiskRegistry = CreateRegistry(7, First, Second) };
        guard.RecordMessageSender(Second, credentials);
        guard.Admit(Second, credentials, isInbound: true);
        Assert.Null(guard.Claim);

        guard.Update(CreateRegistry(9, First));

        Assert.Equal(Second, guard.Claim?.Peer);
    }

    [Fact]
    public void Only_a_cluster_that_knows_a_node_without_peers_claims_it()
    {
        var cluster = CreateRegistry(7, First, Second);

        Assert.True(cluster.RemembersEarlierDisk(First, CreateRegistry(9, First)));
        Assert.False(cluster.RemembersEarlierDisk(First, CreateRegistry(7, First)));
        Assert.False(cluster.RemembersEarlierDisk(First, CreateRegistry(9, First, Third)));
        Assert.False(cluster.RemembersEarlierDisk(Third, CreateRegistry(9, Third)));
    }

    private static DiskRegistry CreateRegistry(ulong clusterId, params NodeId[] nodes) =>
        new(clusterId, Instant.Zero, [.. nodes.Select(DiskRegistry.Empty.Find)]);

    private async Task SplitAsync()
    {
        await _nodes.StartClusterAsync("a", [0, 1]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.StopAsync(0, 1);
        await _nodes.StartAsync(0, NewDisk);
        await _nodes.SucceedAsync(0, "PUT", "data/recent");
        await _nodes.StopAsync(0);
        await _nodes.StartAsync(0, NewDisk); // A single node with data creates its identity when it restarts.

        await _nodes.StartAsync(1, "a/node-2");

        await Eventually.AssertAsync(
            () => Task.FromResult(_nodes.Get<INodeHost>(0).Trouble is not null), "node-1 stops serving");
    }
}
