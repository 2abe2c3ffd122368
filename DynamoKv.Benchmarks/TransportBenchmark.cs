using System.Net;
using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Hosting.Networking;

namespace DynamoKv.Benchmarks;

/// <summary>Measures the transport's throughput over loopback with at most 8,000 messages in flight.</summary>
internal static class TransportBenchmark
{
    private const int MessageCount = 300_000;
    private const int MaxMessagesInFlight = 8_000;

    /// <summary>Measures acknowledgements and 100-byte puts, in one direction and in both directions.</summary>
    public static void Run(BenchmarkReport report) => RunAsync(report).GetAwaiter().GetResult();

    private static async Task RunAsync(BenchmarkReport report)
    {
        var (sender, receiver) = (new CountingReceiver(), new CountingReceiver());
        await using var a = await StartAsync("a", sender);
        await using var b = await StartAsync("b", receiver);
        a.Transport.SetMembers([(new NodeId("b"), b.Listener.Address)]);
        b.Transport.SetMembers([(new NodeId("a"), a.Listener.Address)]);

        Measure(report, "acknowledgements, one way", () => Send(a.Transport, receiver, new Message.ReplicaPutAcknowledged(SampleOperationId)));
        Measure(report, "puts of 100 B, one way", () => Send(a.Transport, receiver, SamplePut));
        Measure(report, "puts of 100 B and their acknowledgements, both ways", () => SendAndAcknowledge(a.Transport, b.Transport, sender, receiver));
    }

    private static OperationId SampleOperationId => new(new NodeId("a"), 1_000_000);

    private static Message SamplePut { get; } = new Message.ReplicaPut(
        SampleOperationId, Key.Of("key-000001"), SiblingSet.Of([new Sibling(
            new Dot(new VersionActor(new NodeId("a"), 1), 1_000_000), VectorClock.Empty, new byte[100], WriteContent.TextContentType, Instant.Zero, isTombstone: false)]), 3);

    private static void Measure(BenchmarkReport report, string label, Func<long> body)
    {
        body();
        var before = GC.GetTotalAllocatedBytes(precise: true);
        var measured = Measurement.Measure(body);
        var bytesPerMessage = (double)(GC.GetTotalAllocatedBytes(precise: true) - before) / ((Measurement.RoundCount + 1) * (double)MessageCount);
        report.WriteRow($"transport over loopback, {label}: messages", measured with { BytesEach = bytesPerMessage }, ">= 200,000/s");
    }

    private static long Send(PeerTransport from, CountingReceiver to, Message message)
    {
        var start = to.Count;
        for (var sent = 0; sent < MessageCount; sent++)
        {
            from.Post(new NodeId("b"), message);
            if (sent % 64 == 0)
            {
                from.Flush();
                WaitForCount(to, start + sent - MaxMessagesInFlight);
            }
        }

        from.Flush();
        WaitForCount(to, start + MessageCount);
        return MessageCount;
    }

    private static long SendAndAcknowledge(PeerTransport a, PeerTransport b, CountingReceiver receiverA, CountingReceiver receiverB)
    {
        var acknowledged = new Message.ReplicaPutAcknowledged(SampleOperationId);
        receiverB.OnReceived = () => b.Post(new NodeId("a"), acknowledged);
        receiverB.OnBatchEnd = b.Flush;
        var start = receiverA.Count;
        for (var sent = 0; sent < MessageCount / 2; sent++)
        {
            a.Post(new NodeId("b"), SamplePut);
            if (sent % 64 == 0)
            {
                a.Flush();
                WaitForCount(receiverA, start + sent - MaxMessagesInFlight);
            }
        }

        a.Flush();
        WaitForCount(receiverA, start + (MessageCount / 2));
        (receiverB.OnReceived, receiverB.OnBatchEnd) = (null, null);
        return MessageCount;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void WaitForCount(CountingReceiver receiver, long count)
    {
        var deadline = Environment.TickCount64 + 60_000;
        while (receiver.Count < count)
        {
            Thread.Yield();
            if (Environment.TickCount64 > deadline)
            {
                throw new TimeoutException($"Only {receiver.Count:N0} of {count:N0} messages arrived. The rest were lost.");
            }
        }
    }

    private static async Task<Node> StartAsync(string id, CountingReceiver receiver)
    {
        var options = new TransportOptions(new NodeId(id), "benchmark") { Secrets = ClusterSecrets.Of("a secret for benchmarks") };
        var transport = new PeerTransport(options, receiver, new UnsupportedPeerHandler());
        return new Node(transport, await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Loopback, 0)));
    }

    private sealed record Node(PeerTransport Transport, NodeListener Listener) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            await Transport.DisposeAsync();
            await Listener.DisposeAsync();
        }
    }

    private sealed class CountingReceiver : IMessageReceiver
    {
        private long _count;

        public long Count => Volatile.Read(ref _count);

        public Action? OnReceived { get; set; }

        public Action? OnBatchEnd { get; set; }

        public int Receive(NodeId sender, IReceivedMessages messages)
        {
            messages.Read(message => TryReceive(sender, message));
            OnBatchEnd?.Invoke();
            return 0;
        }

        public bool TryReceive(NodeId sender, Message message)
        {
            OnReceived?.Invoke();
            Volatile.Write(ref _count, _count + 1); // Each peer has one stream, so calls are never concurrent.
            return true;
        }
    }

    private sealed class UnsupportedPeerHandler : IPeerRequestHandler
    {
        public Task<ReadOnlyMemory<byte>> AnswerAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) => throw new NotSupportedException();

        public IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
            NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) => throw new NotSupportedException();
    }
}
