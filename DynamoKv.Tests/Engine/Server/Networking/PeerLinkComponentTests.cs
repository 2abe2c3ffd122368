// Tests the components of a peer link: the send queue, the address book and the backoff.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Tests.Networking;

public sealed class PeerLinkComponentTests
{
    private static readonly NodeId B = new("b");

    private static SendQueue CreateQueue(int maxMessages = 1_000, long maxBytes = long.MaxValue, int maxMessageBytes = 1_000_000) =>
        new(maxMessages, maxBytes, targetFrameBytes: 1_000, maxMessageBytes, new LinkBacklog(TimeProvider.System));

    [Fact]
    public void Send_queue_enforces_its_message_limit()
    {
        var queue = CreateQueue(maxMessages: 100);
        var taken = new List<OutgoingFrame>();

        Assert.Equal(100, Enumerable.Range(0, 150).Count(_ => queue.TryEnqueue(new Message.Ping()) == EnqueueResult.Queued));
        Assert.True(queue.TryDequeueAll(ref taken));
        Assert.Equal(100, Assert.Single(taken).MessageCount);
        Assert.Equal((100, false), MessageFrameReader.Scan(taken[0].Writer.Written.Span));
        Assert.Equal(0, queue.Count);
        Assert.Equal(EnqueueResult.Queued, queue.TryEnqueue(new Message.Ping()));
        Assert.Equal(1, queue.Clear());
        queue.Recycle(taken);
        Assert.Empty(taken);
        Assert.False(queue.TryDequeueAll(ref taken));
    }

    [Fact]
    public void Send_queue_enforces_its_byte_limit_but_always_accepts_one_message()
    {
        var queue = CreateQueue(maxBytes: 10_000);

        Assert.Equal(EnqueueResult.Queued, queue.TryEnqueue(CreateHintMessage(50_000)));
        Assert.Equal(EnqueueResult.QueueFull, queue.TryEnqueue(new Message.Ping()));
    }

    [Fact]
    public void Send_queue_rejects_an_oversized_message()
    {
        var queue = CreateQueue();
        var taken = new List<OutgoingFrame>();

        Assert.Equal(EnqueueResult.MessageTooLarge, queue.TryEnqueue(CreateHintMessage(2_000_000)));
        Assert.False(queue.TryDequeueAll(ref taken));
        Assert.Equal(EnqueueResult.Queued, queue.TryEnqueue(new Message.Ping()));
        Assert.Equal(EnqueueResult.MessageTooLarge, queue.TryEnqueue(CreateHintMessage(2_000_000)));
        Assert.True(queue.TryDequeueAll(ref taken));
        Assert.Equal((1, false), MessageFrameReader.Scan(Assert.Single(taken).Writer.Written.Span));
    }

    [Fact]
    public void Send_queue_puts_a_large_message_in_its_own_frame()
    {
        var queue = CreateQueue(maxMessageBytes: 3 * NodeGrpcService.MaxFrameBytes);
        var taken = new List<OutgoingFrame>();
        int[] sizes = [400, 700, 200, NodeGrpcService.MaxFrameBytes, 100];

        Assert.All(sizes, size => Assert.Equal(EnqueueResult.Queued, queue.TryEnqueue(CreateHintMessage(size))));

        Assert.True(queue.TryDequeueAll(ref taken));
        Assert.Equal([2, 1, 1, 1], taken.Select(frame => frame.MessageCount));
        Assert.True(taken[2].Writer.Length > NodeGrpcService.MaxFrameBytes, "The long message has a frame of its own.");
    }

    [Fact]
    public void Send_queue_wakes_a_waiter_even_if_signaled_before_the_wait()
    {
        var queue = CreateQueue();
        var waiting = queue.WaitAsync();
        Assert.False(waiting.IsCompleted);
        queue.SignalConsumer();
        queue.TryEnqueue(new Message.Ping());
        Assert.False(waiting.IsCompleted);
        queue.SignalConsumer();
        Assert.True(waiting.IsCompleted);
        queue.Clear();

        queue.Wake();

        Assert.True(queue.WaitAsync().IsCompleted);
        Assert.False(queue.WaitAsync().IsCompleted);
    }

    [Fact]
    public void Address_book_accepts_a_relayed_address_only_if_it_is_newer()
    {
        var book = new AddressBook(allowRemoteAddresses: true);
        book.MergeReported([new KnownAddress(B, "http://one:1", 5)], new NodeId("a"));
        book.MergeReported([new KnownAddress(B, "http://two:2", 4)], new NodeId("a"));
        Assert.Equal("http://one:1", book.Find(B));

        book.MergeReported([new KnownAddress(B, "http://three:3", 6)], new NodeId("a"));

        Assert.Equal("http://three:3", book.Find(B));
    }

    [Fact]
    public void Address_book_trusts_a_self_reported_address_even_with_an_older_timestamp()
    {
        var book = new AddressBook(allowRemoteAddresses: true);
        book.MergeReported([new KnownAddress(B, "http://old:1", 500)], new NodeId("a"));

        book.RecordSelfReported(B, "http://new:1", 3);
        book.MergeReported([new KnownAddress(B, "http://old:1", 500)], new NodeId("a"));

        Assert.Equal("http://new:1", book.Find(B));
        Assert.Equal(501, Assert.Single(book.All).StartedAt);
    }

    [Fact]
    public void Address_book_ignores_reports_about_the_local_node()
    {
        var book = new AddressBook(allowRemoteAddresses: true);

        book.MergeReported([new KnownAddress(B, "http://elsewhere:1", 5)], B);

        Assert.Null(book.Find(B));
    }

    [Theory]
    [InlineData("http://127.0.0.1:9081", true)]
    [InlineData("http://localhost:9081", true)]
    [InlineData("http://10.0.0.1:9081", false)]
    [InlineData("file:///etc/passwd", false)]
    public void Local_only_address_book_accepts_only_loopback_addresses(string address, bool isAcceptable) =>
        Assert.Equal(isAcceptable, new AddressBook(allowRemoteAddresses: false).TryNormalizeAllowed(address, out _));

    [Theory]
    [InlineData("http://10.0.0.1:9081", "http://10.0.0.1:9081")]
    [InlineData("HTTP://Node-1.example:9081/", "http://node-1.example:9081")]
    [InlineData("http://host", "http://host:80")]
    [InlineData("http://[::1]:9081", "http://[::1]:9081")]
    [InlineData("http://user:word@host:1", null)]
    [InlineData("http://host:1/path", null)]
    [InlineData("http://host:1/?q", null)]
    [InlineData("ftp://host:1", null)]
    [InlineData("host:1", null)]
    [InlineData("", null)]
    public void Normalizes_valid_node_addresses_and_rejects_the_rest(string text, string? normalized)
    {
        Assert.Equal(normalized is not null, NodeAddress.TryNormalize(text, out var address));
        Assert.Equal(normalized, address);
    }

    [Fact]
    public void Backoff_grows_to_the_maximum_with_jitter()
    {
        var backoff = new ReconnectBackoff(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8), new DeterministicRandom(3));

        var delays = Enumerable.Range(0, 60).Select(_ => backoff.NextDelay().TotalSeconds).ToArray();

        Assert.InRange(delays[0], 0.5, 1);
        Assert.InRange(delays[2], 2, 4);
        Assert.All(delays[3..], seconds => Assert.InRange(seconds, 4, 8));
        Assert.InRange(delays[3..].Distinct().Count(), 40, 60);
        backoff.Reset();
        Assert.InRange(backoff.NextDelay().TotalSeconds, 0.5, 1);
    }

    private static Message.HintDelivery CreateHintMessage(int bytes) => new(Key.Of("key"), SiblingSet.Of(
        [new Sibling(new Dot(new VersionActor(B, 1), 1), VectorClock.Empty, new byte[bytes], WriteContent.TextContentType, Instant.Zero, isTombstone: false)]));
}
