// Tests the transport when nodes stop, restart at a new address, or share a node ID.
using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;

namespace DynamoKv.Tests.Hosting.Networking;

public sealed class PeerReconnectionTests
{
    [Slow]
    [Fact]
    public async Task New_address_of_a_restarted_node_propagates_through_other_nodes()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        await using var c = await TransportTestNode.StartAsync("c");
        var old = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, old, c);
        await a.SendUntilReceivedAsync(old);
        await c.SendUntilReceivedAsync(old);
        await old.DisposeAsync();

        await using var restarted = await TransportTestNode.StartAsync("b");
        restarted.Transport.SetMembers([(a.Id, a.Address)]);
        await restarted.SendUntilReceivedAsync(a);

        await a.SendUntilReceivedAsync(restarted);
        await c.SendUntilReceivedAsync(a); // Node c learns the new address during the handshake.
        await c.SendUntilReceivedAsync(restarted);
        Assert.Equal(restarted.Address, c.Transport.AddressOf(restarted.Id));
    }

    [Fact]
    public async Task Reconnects_to_a_peer_that_restarts_on_the_same_port()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        var b = await TransportTestNode.StartAsync("b");
        var port = b.Listener.Port;
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        await b.DisposeAsync();
        await TransportTestNode.WaitUntilAsync(
            () =>
            {
                a.Send(b.Id, 1);
                return a.GetPeerMetrics(b.Id).Dropped.Unreachable > 0;
            },
            "messages to a peer that is gone are dropped");

        var inbox = new RecordingMessageReceiver();
        var transport = new PeerTransport(TransportTestNode.CreateOptions("b"), inbox, new FakePeerRpcHandler());
        await using var listener = await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Loopback, port));
        await TransportTestNode.WaitUntilAsync(
            () =>
            {
                a.Send(b.Id, 2);
                return inbox.Count > 0;
            },
            "the peer is reached again");
        Assert.Equal(2, a.GetPeerMetrics(b.Id).Connections);
        await transport.DisposeAsync();
    }

    [Fact]
    public async Task Rejects_a_second_process_with_the_same_node_id()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        var first = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, first);
        await first.SendUntilReceivedAsync(a);
        await using var second = await TransportTestNode.StartAsync("b");

        var exception = await Assert.ThrowsAsync<SeedSilentException>(() => second.Transport.IntroduceAsync(a.Address, CancellationToken.None));

        Assert.Contains("node ID b is already running", exception.Message, StringComparison.Ordinal);
        Assert.Contains(first.Address, exception.Message, StringComparison.Ordinal);
        Assert.Contains(a.Notices, notice => notice.Kind == TransportNoticeKind.Twin);
        await first.DisposeAsync();
        Assert.Equal(a.Id, await second.Transport.IntroduceAsync(a.Address, CancellationToken.None));
    }

    [Fact]
    public async Task Rejects_a_connection_between_two_processes_with_the_same_node_id()
    {
        await using var first = await TransportTestNode.StartAsync("b");
        await using var second = await TransportTestNode.StartAsync("b");

        var exception = await Assert.ThrowsAsync<SeedSilentException>(() => second.Transport.IntroduceAsync(first.Address, CancellationToken.None));

        Assert.Contains("node ID b is already running", exception.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Link_retries_after_failing_to_open_a_socket()
    {
        var calls = 0;
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with
        {
            FindNodePort = (address, _) => calls++ == 0 ? throw new SocketException((int)SocketError.TooManyOpenSockets) : Task.FromResult(address),
        });
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        await a.SendUntilReceivedAsync(b);

        Assert.Equal(2, calls);
    }

    [Fact]
    public async Task A_connection_from_a_restarted_peer_cancels_the_backoff()
    {
        // The address in the membership record does not respond yet, like a web server that is still starting.
        await using var a = await TransportTestNode.StartAsync(TransportTestNode.CreateOptions("a") with
        {
            FirstRest = TimeSpan.FromHours(1),
            LongestRest = TimeSpan.FromHours(1),
            FindNodePort = (_, _) => throw new IOException("No node is listening at that address."),
        });
        await using var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        a.Send(b.Id, 1);
        await TransportTestNode.WaitUntilAsync(() => a.GetPeerMetrics(b.Id).State == LinkState.Resting, "the first call has failed");

        await b.SendUntilReceivedAsync(a);

        await a.SendUntilReceivedAsync(b);
        Assert.Equal(1, a.GetPeerMetrics(b.Id).Connections);
    }

    [Fact]
    public async Task A_peers_wire_version_is_known_only_while_it_is_connected()
    {
        await using var a = await TransportTestNode.StartAsync("a");
        var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        Assert.Null(a.Transport.GetWireVersion(b.Id));

        await a.SendUntilReceivedAsync(b);
        Assert.Equal(WireVersion.Current, a.Transport.GetWireVersion(b.Id));
        await b.DisposeAsync();
        await TransportTestNode.WaitUntilAsync(() => a.Transport.GetWireVersion(b.Id) is null, "the link is down");
    }

    [Fact]
    public async Task Nodes_of_two_releases_use_the_newest_wire_version_that_both_support()
    {
        var versions = new WireVersions(WireVersion.Current + 1, WireVersion.Current);
        var newerOptions = TransportTestNode.CreateOptions("a") with { Versions = versions };
        await using var newer = await TransportTestNode.StartAsync(newerOptions);
        await using var current = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(newer, current);

        await newer.SendUntilReceivedAsync(current);
        await current.SendUntilReceivedAsync(newer);

        Assert.Equal(WireVersion.Current, newer.Transport.GetWireVersion(current.Id));
        Assert.Equal(WireVersion.Current, current.Transport.GetWireVersion(newer.Id));
    }

    [Fact]
    public async Task Shutdown_does_not_wait_for_a_frozen_peer_to_close_its_connection()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var a = await TransportTestNode.StartAsync("a");
        var b = await TransportTestNode.StartAsync("b");
        using var relay = new TcpListener(IPAddress.Loopback, 0);
        relay.Start();
        a.Transport.SetMembers([(b.Id, $"http://{relay.LocalEndpoint}")]);
        a.Send(b.Id, 1);
        using var fromA = await NodeHostHelpers.WithTimeout(relay.AcceptTcpClientAsync(cancellation).AsTask());
        using var toB = new TcpClient();
        await toB.ConnectAsync(IPAddress.Loopback, b.Listener.Port, cancellation);
        using var freeze = new CancellationTokenSource();
        var forwarding = Task.WhenAll(
            fromA.GetStream().CopyToAsync(toB.GetStream(), freeze.Token),
            toB.GetStream().CopyToAsync(fromA.GetStream(), freeze.Token));
        await b.Inbox.NextAsync();

        await freeze.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => forwarding);

        await NodeHostHelpers.WithTimeout(b.DisposeAsync().AsTask());
    }

    [Slow]
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_stopped_peer_is_marked_unavailable_until_it_reconnects(bool isAnnounced)
    {
        await using var a = await TransportTestNode.StartAsync("a");
        var b = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        Assert.False(a.Transport.IsAway(b.Id));
        if (isAnnounced)
        {
            Assert.True(b.Transport.AnnounceStop());
            await TransportTestNode.WaitUntilAsync(() => a.Transport.IsAway(b.Id), "the shutdown announcement arrives");
            Assert.Equal(LinkState.Connected, a.GetPeerMetrics(b.Id).State);
            await a.SendUntilReceivedAsync(b);
        }

        await b.DisposeAsync();
        await TransportTestNode.WaitUntilAsync(() => a.Transport.IsAway(b.Id), "the peer is marked as away");
        await using var restarted = await TransportTestNode.StartAsync("b");
        TransportTestNode.ShareAddresses(a, restarted);
        await a.SendUntilReceivedAsync(restarted);

        Assert.False(a.Transport.IsAway(b.Id));
    }
}
