using System.Threading.Channels;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Networking;

/// <summary>A message receiver that buffers messages for a test to inspect.</summary>
/// <param name="capacity">The total number of messages to accept before dropping the rest.</param>
internal sealed class RecordingMessageReceiver(int capacity = int.MaxValue) : IMessageReceiver
{
    private readonly Channel<(NodeId Sender, Message Message)> _received = Channel.CreateUnbounded<(NodeId, Message)>();
    private readonly Channel<(NodeId Sender, IReceivedMessages Messages)> _undecodedBatches = Channel.CreateUnbounded<(NodeId, IReceivedMessages)>();
    private int _count, _deliveryAttempts;

    public int Count => Volatile.Read(ref _count);

    /// <summary>The number of messages delivered, including any that are blocked on <see cref="DeliveryGate"/>.</summary>
    public int DeliveryAttempts => Volatile.Read(ref _deliveryAttempts);

    /// <summary>Reset this event to block message delivery, as if the process had frozen.</summary>
    public ManualResetEventSlim DeliveryGate { get; } = new(initialState: true);

    /// <summary>True to queue received batches without decoding them, as a busy node does.</summary>
    public bool IsBusy { get; set; }

    /// <summary>The size in bytes of the largest batch received.</summary>
    public int MaxBatchBytes { get; private set; }

    public int Receive(NodeId sender, IReceivedMessages messages)
    {
        MaxBatchBytes = Math.Max(MaxBatchBytes, messages.Bytes);
        if (IsBusy && _undecodedBatches.Writer.TryWrite((sender, messages)))
        {
            return 0;
        }

        var dropped = 0;
        messages.Read(message => dropped += TryReceive(sender, message) ? 0 : 1);
        return dropped;
    }

    /// <summary>Decodes the oldest batch that was queued while the receiver was busy.</summary>
    public async Task DecodeNextBatchAsync()
    {
        var (sender, messages) = await _undecodedBatches.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Timeout);
        messages.Read(message => TryReceive(sender, message));
    }

    public bool TryReceive(NodeId sender, Message message)
    {
        Interlocked.Increment(ref _deliveryAttempts);

        // The gate outlasts every wait of a test, so a delivery that it blocks by mistake fails the test.
        DeliveryGate.Wait(2 * Eventually.Timeout, Xunit.TestContext.Current.CancellationToken);
        return Interlocked.Increment(ref _count) <= capacity && _received.Writer.TryWrite((sender, message));
    }

    /// <summary>Returns the next message, or throws after <see cref="Eventually.Timeout"/>.</summary>
    public Task<(NodeId Sender, Message Message)> NextAsync() =>
        _received.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Timeout);
}
