using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Wire;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;
using Grpc.Core;
using static DynamoKv.Tests.Hosting.Networking.TransportTestNode;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests what message links on plain sockets must do for themselves.</summary>
public class SocketLinkTests : LinkTestBase
{
    private static readonly TimeSpan ShortPing = TimeSpan.FromMilliseconds(400);

    [Fact]
    public async Task Sender_notices_a_frozen_peer()
    {
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { PingAfter = ShortPing });
        await using var b = await StartAsync("b");
        ShareAddresses(a, b);
        b.Inbox.DeliveryGate.Reset();

        a.Send(b.Id, 1);

        await WaitUntilAsync(() => a.Transport.IsAway(b.Id), "the link has failed");
        Assert.Equal("b is unreachable.", a.GetPeerMetrics(b.Id).Trouble);
    }

    [Fact]
    public async Task Receiver_keeps_an_idle_link_alive_and_closes_it_once_the_caller_is_silent()
    {
        await using var b = await TransportTestNode.StartAsync(CreateOptions("b") with { PingAfter = ShortPing / 2 });
        using var silent = await ConnectAsMemberAsync(b);

        Assert.Empty(await silent.ReceiveFrameAsync());

        await Assert.ThrowsAsync<EndOfStreamException>(silent.WaitForCloseAsync);
    }

    [Fact]
    public async Task Busy_link_waits_for_the_node_without_delaying_another_link()
    {
        const int Messages = 40, Bytes = 500_000;
        await using var busy = await StartAsync("busy");
        await using var quiet = await StartAsync("quiet");
        await using var b = await StartAsync("b");
        ShareAddresses(busy, quiet, b);
        b.Inbox.IsBusy = true;
        long CountFrom(TransportTestNode sender) =>
            b.Transport.Snapshot().Peers.SingleOrDefault(peer => peer.Peer == sender.Id)?.Received.Messages ?? 0;

        for (var sent = 0; sent < Messages; sent++)
        {
            busy.Transport.Send(b.Id, PeerTransportTests.CreateReplicaPut(Bytes));
        }

        await WaitUntilAsync(() => CountFrom(busy) > 0 && busy.Transport.GetLinkDelay(b.Id) > ShortPing, "it waits");
        quiet.Send(b.Id, 1);
        await WaitUntilAsync(() => CountFrom(quiet) == 1, "the other link delivers");
        Assert.InRange(CountFrom(busy), 1, Messages / 4);

        for (var decoded = 0; decoded <= Messages; decoded++)
        {
            await b.Inbox.DecodeNextBatchAsync();
        }

        Assert.Equal((Messages + 1, 1), (b.Inbox.Count, busy.GetPeerMetrics(b.Id).Connections));
    }

    [Fact]
    public async Task Half_a_frame_delays_no_other_link()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        ShareAddresses(a, b);
        using var slow = await ConnectAsMemberAsync(b);

        slow.SendHalfFrame();
        a.Send(b.Id, 1);

        Assert.Equal(a.Id, (await b.Inbox.NextAsync()).Sender);
    }

    [Fact]
    public async Task Random_frames_end_only_their_own_link_and_with_a_reason()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        var (random, samples) = (new DeterministicRandom(200), MessageSamples.All.ToArray());

        for (var round = 1; round <= 20; round++)
        {
            using var broken = await ConnectAsMemberAsync(b);
            var damaged = EnvelopeCodecTests.EncodeFrame(samples[random.NextInt32(samples.Length)]);
            damaged[random.NextInt32(damaged.Length)] ^= (byte)(1 + random.NextInt32(255));
            await broken.SendFrameAsync(damaged);
            await broken.SendAsync(FrameField.Envelopes, [0x1A, 0x7F]); // The damage alone may be harmless.

            Assert.Equal(StatusCode.InvalidArgument, (await broken.WaitForRejectionAsync()).StatusCode);
            Assert.Equal(round, b.Transport.Snapshot().Malformed);
        }

        await a.SendUntilReceivedAsync(b);
        Assert.Equal(1, a.GetPeerMetrics(b.Id).Connections);
    }

    [Fact]
    public async Task Each_connection_chooses_its_kind_so_that_a_peer_can_be_rolled_back()
    {
        await using var a = await StartAsync("a");
        var (port, id) = (0, new NodeId("b"));
        foreach (var version in (int[])[WireVersion.Current, WireVersion.Oldest, WireVersion.Current])
        {
            var inbox = new RecordingMessageReceiver();
            var options = CreateOptions(id.Value) with { Versions = new WireVersions(version, WireVersion.Oldest) };
            var b = new PeerTransport(options, inbox, new FakePeerRpcHandler());
            await using var listener = await NodeListener.StartAsync(b, new IPEndPoint(IPAddress.Loopback, port));
            await using var stopsFirst = b;
            port = listener.Port;
            a.Transport.SetMembers([(id, listener.Address)]);

            await WaitUntilAsync(
                () =>
                {
                    a.Send(id, 1);
                    return inbox.Count > 0;
                },
                "the peer receives a message");

            Assert.Equal(version, a.Transport.GetWireVersion(id));
            Assert.Equal(version == WireVersion.Current ? 1 : 0, b.Links.Members.Length);
        }
    }

    private async Task<RawFrameClient> ConnectAsMemberAsync(TransportTestNode callee)
    {
        var caller = Connect(callee.Address);
        var self = RawFrameClient.CreateIdentity("raw");
        await caller.HandshakeAsync(self, self.CreateHello(ConnectionPurpose.Messages, callee.Id));
        await caller.ReceiveAsync(FrameField.Welcome);
        return caller;
    }
}
