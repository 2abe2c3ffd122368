using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using static DynamoKv.Tests.Hosting.Networking.TransportTestNode;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>Tests how far the transport reports a real link to be behind.</summary>
public sealed class LinkDelayTests
{
    private static readonly TimeSpan Behind = TimeSpan.FromMilliseconds(200);

    [Theory]
    [InlineData(10)]
    [InlineData(PeerTransport.MaxFrameBytes + 10)]
    public async Task Written_message_counts_until_the_peer_takes_it(int bytes)
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        ShareAddresses(a, b);
        b.Inbox.DeliveryGate.Reset();

        a.Transport.Send(b.Id, PeerTransportTests.CreateReplicaPut(bytes));
        await WaitUntilAsync(() => b.Inbox.DeliveryAttempts == 1, "the message has arrived");
        var before = a.Transport.GetLinkDelay(b.Id);

        await WaitUntilAsync(() => a.GetPeerMetrics(b.Id).Delay > before + Behind, "the delay grows");
        b.Inbox.DeliveryGate.Set();
        await WaitUntilCaughtUpAsync(a, b.Id);
        Assert.Equal(1, a.GetPeerMetrics(b.Id).Connections);
    }

    [Fact]
    public async Task Link_to_an_older_peer_counts_a_message_only_until_it_is_written()
    {
        var versions = new WireVersions(WireVersion.Oldest, WireVersion.Oldest);
        await using var a = await StartAsync("a");
        await using var older = await StartAsync(CreateOptions("b") with { Versions = versions });
        ShareAddresses(a, older);
        older.Inbox.DeliveryGate.Reset();

        a.Send(older.Id, 1);

        await WaitUntilCaughtUpAsync(a, older.Id);
        Assert.Equal(WireVersion.Oldest, a.Transport.GetWireVersion(older.Id));
    }

    [Fact]
    public async Task Delay_returns_to_zero_when_the_link_breaks_and_after_it_reconnects()
    {
        await using var a = await StartAsync("a");
        await using (var stopped = await StartAsync("b"))
        {
            ShareAddresses(a, stopped);
            await a.SendUntilReceivedAsync(stopped);
        }

        await using var b = await StartAsync("b");
        a.Send(b.Id, 1);
        await WaitUntilCaughtUpAsync(a, b.Id);

        ShareAddresses(a, b);
        await b.SendUntilReceivedAsync(a);
        await a.SendUntilReceivedAsync(b);
        await WaitUntilCaughtUpAsync(a, b.Id);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Message_that_an_injected_fault_delays_still_counts(bool isAtSender)
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        await WaitUntilCaughtUpAsync(a, b.Id);
        var minute = TimeSpan.FromMinutes(1);
        var direction = isAtSender ? LinkDirections.Outgoing : LinkDirections.Incoming;
        var fault = new LinkFault(LinkFaultKind.Delay, Directions: direction, Delay: minute);
        (isAtSender ? a : b).Transport.Faults.Add(fault, minute);

        a.Send(b.Id, 1);

        await WaitUntilAsync(() => a.Transport.GetLinkDelay(b.Id) > Behind, "the delay grows");
    }

    private static Task WaitUntilCaughtUpAsync(TransportTestNode sender, NodeId peer) =>
        WaitUntilAsync(() => sender.Transport.GetLinkDelay(peer) == TimeSpan.Zero, "the link has caught up");
}
