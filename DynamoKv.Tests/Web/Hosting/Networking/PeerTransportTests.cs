// Tests message delivery between transports over real sockets.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Networking;

namespace DynamoKv.Tests.Hosting.Networking;

public class PeerTransportTests : LinkTestBase
{
    [Slow]
    [Fact]
    public async Task Delivers_every_message_type_with_the_sender_id()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        foreach (var message in MessageSamples.All)
        {
            a.Transport.Send(b.Id, message);
        }

        foreach (var message in MessageSamples.All)
        {
            var (sender, received) = await b.Inbox.NextAsync();
            Assert.Equal((a.Id, ObjectGraphFormatter.Format(message)), (sender, ObjectGraphFormatter.Format(received)));
        }
    }

    [Fact]
    public async Task Batches_messages_into_frames_and_preserves_their_order()
    {
        const int MessageCount = 20_000;
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        for (var number = 0; number < MessageCount; number++)
        {
            a.Transport.Post(b.Id, new Message.ReplicaPutAcknowledged(new OperationId(a.Id, number)));
        }

        a.Transport.Flush();
        for (var number = 0; number < MessageCount; number++)
        {
            Assert.Equal(number, Assert.IsType<Message.ReplicaPutAcknowledged>((await b.Inbox.NextAsync()).Message).Operation.Number);
        }

        await TransportTestNode.WaitUntilAsync(
            () =>
                a.GetPeerMetrics(b.Id).Sent.Messages == MessageCount
                    && b.GetPeerMetrics(a.Id).Received.Messages == MessageCount,
            "all are counted");
        var sent = a.GetPeerMetrics(b.Id).Sent;
        Assert.InRange(sent.Batches, 1, MessageCount / 50);
        Assert.InRange(sent.LargestBatch, 50, MessageCount);
        Assert.Equal(sent.Bytes, b.GetPeerMetrics(a.Id).Received.Bytes);
    }

    [Slow]
    [Fact]
    public async Task Splits_and_reassembles_a_message_larger_than_a_frame()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        var large = CreateReplicaPut(9_000_000);

        a.Send(b.Id, 1);
        a.Transport.Send(b.Id, large);
        a.Send(b.Id, 2);

        await b.Inbox.NextAsync();
        Assert.Equal(large, (await b.Inbox.NextAsync()).Message);
        // The full size must be reported so that it counts toward the receiver's queue limit.
        Assert.InRange(b.Inbox.MaxBatchBytes, 9_000_000, 9_001_000);
        Assert.IsType<Message.ReplicaPutAcknowledged>((await b.Inbox.NextAsync()).Message);
    }

    [Fact]
    public async Task Drops_an_oversized_message_without_affecting_other_messages()
    {
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { MaxMessageBytes = 5_000_000 });
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);

        a.Transport.Send(b.Id, CreateReplicaPut(6_000_000));
        a.Send(b.Id, 2);

        Assert.IsType<Message.ReplicaPutAcknowledged>((await b.Inbox.NextAsync()).Message);
        Assert.Equal(1, a.GetPeerMetrics(b.Id).Dropped.TooLarge);
    }

    [Fact]
    public async Task Drops_messages_addressed_to_a_non_member()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");

        a.Send(b.Id, 1);

        Assert.Equal(1, a.Transport.Snapshot().ToNobody);
    }

    [Fact]
    public async Task Can_reply_to_a_connected_node_before_it_becomes_a_member()
    {
        await using var seed = await StartAsync("seed");
        await using var joiner = await StartAsync("joiner");
        joiner.Transport.SetMembers([(seed.Id, seed.Address)]);

        await joiner.SendUntilReceivedAsync(seed);

        await seed.SendUntilReceivedAsync(joiner);
    }

    [Fact]
    public async Task Stops_sending_to_a_removed_member()
    {
        await using var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);

        a.Transport.SetMembers([]);

        await TransportTestNode.WaitUntilAsync(() => a.GetPeerMetrics(b.Id).State == LinkState.Idle, "the link is gone");
        a.Send(b.Id, 2);
        Assert.Equal(1, a.Transport.Snapshot().ToNobody);
    }

    [Fact]
    public async Task Refuses_to_connect_to_a_remote_host_without_a_cluster_secret()
    {
        await using var a = await TransportTestNode.StartAsync(CreateOptions("a") with { Secrets = ClusterSecrets.None });
        a.Transport.SetMembers([(new NodeId("b"), "http://192.0.2.1:9081")]);

        a.Send(new NodeId("b"), 1);

        await TransportTestNode.WaitUntilAsync(
            () =>
                a.GetPeerMetrics(new NodeId("b")).Trouble?.Contains("cluster secret", StringComparison.Ordinal) == true,
            "the call is refused");
    }

    [Fact]
    public async Task Flushes_queued_messages_on_shutdown()
    {
        var a = await StartAsync("a");
        await using var b = await StartAsync("b");
        TransportTestNode.ShareAddresses(a, b);
        await a.SendUntilReceivedAsync(b);
        var before = b.Inbox.Count;

        for (var number = 0; number < 1_000; number++)
        {
            a.Send(b.Id, number);
        }

        await a.DisposeAsync();

        await TransportTestNode.WaitUntilAsync(() => b.Inbox.Count >= before + 1_000, "all have arrived");
    }

    internal static Message.ReplicaPut CreateReplicaPut(int bytes)
    {
        var value = new Sibling(
            new Dot(new VersionActor(new NodeId("a"), 1), 1), VectorClock.Empty, new byte[bytes], WriteContent.TextContentType, Instant.Zero, isTombstone: false);
        return new Message.ReplicaPut(new OperationId(new NodeId("a"), 1), Key.Of("large"), SiblingSet.Of([value]), 1);
    }
}
