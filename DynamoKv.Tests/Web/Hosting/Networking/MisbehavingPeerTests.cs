// Tests the transport against peers that stall, never respond, send bad data or run a newer version.
using System.Net;
using System.Net.Sockets;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Networking;
using Grpc.Core;

namespace DynamoKv.Tests.Hosting.Networking;

public class MisbehavingPeerTests : LinkTestBase
{
    private static readonly NodeId SilentPeer = new("mute");

    [Slow]
    [Fact]
    public async Task Stalled_peer_does_not_block_messages_to_other_peers()
    {
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { MaxQueuedMessages = 100 });
        await using var b = await StartAsync("b");
        await using var stalled = await StartAsync("still");
        TransportTestNode.ShareAddresses(a, b, stalled);
        await a.SendUntilReceivedAsync(stalled);
        stalled.Inbox.DeliveryGate.Reset();

        await TransportTestNode.WaitUntilAsync(
            () =>
            {
                a.Transport.Send(stalled.Id, PeerTransportTests.CreateReplicaPut(50_000));
                return a.GetPeerMetrics(stalled.Id).Dropped.QueueFull > 0;
            },
            "the stalled peer's queue is full");

        for (var number = 0; number < 50; number++)
        {
            a.Send(b.Id, number);
        }

        for (var number = 0; number < 50; number++)
        {
            await b.Inbox.NextAsync();
        }
    }

    [Fact]
    public async Task Peer_that_hangs_during_connect_does_not_block_other_peers()
    {
        using var mute = new TcpListener(IPAddress.Loopback, 0);
        mute.Start();
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { ConnectWithin = TimeSpan.FromHours(1) });
        await using var b = await StartAsync("b");
        a.Transport.SetMembers([(b.Id, b.Address), (SilentPeer, $"http://{mute.LocalEndpoint}")]);

        a.Send(SilentPeer, 1);
        a.Send(b.Id, 1);

        await b.Inbox.NextAsync();
        Assert.Equal(0, a.GetPeerMetrics(SilentPeer).Dropped.Unreachable); // The connection attempt is still pending.
    }

    [Slow]
    [Fact]
    public async Task Connection_attempt_to_a_silent_peer_times_out()
    {
        using var mute = new TcpListener(IPAddress.Loopback, 0);
        mute.Start();
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { ConnectWithin = TimeSpan.FromMilliseconds(300) });
        a.Transport.SetMembers([(SilentPeer, $"http://{mute.LocalEndpoint}")]);

        a.Send(SilentPeer, 1);

        await TransportTestNode.WaitUntilAsync(() => a.GetPeerMetrics(SilentPeer).Dropped.Unreachable == 1, "the message to the silent peer is dropped");
        Assert.Contains("timed out after 0.3 s", a.GetPeerMetrics(SilentPeer).Trouble, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Counts_messages_dropped_because_the_receiver_is_full()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b", inbox: new RecordingMessageReceiver(capacity: 2));
        TransportTestNode.ShareAddresses(a, b);

        for (var number = 0; number < 5; number++)
        {
            a.Send(b.Id, number);
        }

        await TransportTestNode.WaitUntilAsync(() => b.Transport.Snapshot().Peers.Any(peer => peer.Dropped.ReceiverFull == 3), "three are counted");
    }

    [Fact]
    public async Task Malformed_frame_closes_the_connection_and_is_counted()
    {
        await using var b = await StartAsync("b");
        using var broken = Connect(b.Address);
        var self = RawFrameClient.CreateIdentity("broken");
        await broken.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, b.Id));
        await broken.ReceiveAsync(FrameField.Welcome);

        await broken.SendAsync(FrameField.Envelopes, [0x1A, 0x7F]);

        Assert.Equal(StatusCode.InvalidArgument, (await broken.WaitForRejectionAsync()).StatusCode);
        Assert.Equal(1, b.Transport.Snapshot().Malformed);
        Assert.Contains(b.Notices, notice => notice is { Kind: TransportNoticeKind.Malformed, Peer.Value: "broken" });
    }

    [Fact]
    public async Task Rejects_an_oversized_frame()
    {
        await using var b = await StartAsync("b");
        using var broken = Connect(b.Address);
        var self = RawFrameClient.CreateIdentity("broken");
        await broken.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, b.Id));
        await broken.ReceiveAsync(FrameField.Welcome);

        var sending = broken.SendAsync(FrameField.Envelopes, new byte[PeerTransport.MaxFrameBytes]);

        var expected = Kind == LinkKind.Grpc ? StatusCode.ResourceExhausted : StatusCode.InvalidArgument;
        Assert.Equal(expected, (await broken.WaitForRejectionAsync()).StatusCode);
        // The write may either complete or be aborted.
        await Hosting.NodeHostHelpers.WithTimeout(Record.ExceptionAsync(() => sending).AsTask());
        Assert.Equal(0, b.Inbox.Count);
    }

    [Fact]
    public async Task A_malformed_message_closes_the_connection_even_if_decoded_later()
    {
        await using var b = await StartAsync("b");
        b.Inbox.IsBusy = true;
        using var broken = Connect(b.Address);
        var self = RawFrameClient.CreateIdentity("broken");
        await broken.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, b.Id));
        await broken.ReceiveAsync(FrameField.Welcome);
        await broken.SendAsync(FrameField.Envelopes, [0x5A, 0x00]);
        await broken.SendAsync(FrameField.Envelopes, [0x5A, 0x7F]); // The declared length exceeds the available bytes.

        await b.Inbox.DecodeNextBatchAsync();
        Assert.IsType<Message.Ping>((await b.Inbox.NextAsync()).Message);
        Assert.Equal(0, b.Transport.Snapshot().Malformed);
        await b.Inbox.DecodeNextBatchAsync();

        Assert.Contains("could not parse", (await broken.WaitForRejectionAsync()).Detail, StringComparison.Ordinal);
        Assert.Equal((1, 1), (b.Transport.Snapshot().Malformed, b.Inbox.Count));
    }

    [Fact]
    public async Task Skips_and_counts_an_unknown_message_type_from_a_newer_peer()
    {
        await using var b = await StartAsync("b");
        using var newer = Connect(b.Address);
        var self = RawFrameClient.CreateIdentity("newer");
        await newer.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, b.Id));
        await newer.ReceiveAsync(FrameField.Welcome);

        await newer.SendAsync(FrameField.Envelopes, [0xC2, 0x3E, 0x00]); // Message type 1000 does not exist.
        await newer.SendAsync(FrameField.Envelopes, [0x5A, 0x00]);

        Assert.IsType<Message.Ping>((await b.Inbox.NextAsync()).Message);
        newer.Dispose();
        await TransportTestNode.WaitUntilAsync(() => b.Transport.Snapshot().UnknownKinds == 1, "it is counted");
    }
}
