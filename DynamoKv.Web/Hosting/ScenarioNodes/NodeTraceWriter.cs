using System.Buffers;
using System.Collections.Concurrent;
using System.Text.Json;
using DynamoKv.Engine.Simulation.Runtime.Network;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Writes a <see cref="NodeTraceFile"/> on its own thread, so that serialization does not delay the node. A record
/// reaches the operating system within about a millisecond, and from then on survives a kill. Thread-safe.
/// </summary>
internal sealed class NodeTraceWriter : IDisposable
{
    /// <summary>If the writer falls this far behind, the node waits, because a trace must not have gaps.</summary>
    private const int MaxQueuedRecords = 100_000;
    private const int MaxWriteBytes = 64 * 1024;
    private const int OperationNumberBits = 40;

    /// <summary>Lets the node finish its batch, so that one write covers all of the batch's records.</summary>
    private static readonly TimeSpan Linger = TimeSpan.FromMilliseconds(1);

    private readonly NodeId _self;
    private readonly Stream _file;
    private readonly BlockingCollection<NodeTraceRecord> _queue = new(MaxQueuedRecords);
    private readonly TaskCompletionSource<Exception> _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Thread _thread;

    /// <param name="file">An unbuffered stream, which the writer disposes.</param>
    public NodeTraceWriter(NodeId self, Stream file)
    {
        (_self, _file) = (self, file);
        _thread = new Thread(Run) { IsBackground = true, Name = "Trace writer" };
        _thread.Start();
    }

    /// <summary>Completes with the cause if the file cannot be written. Later records are discarded.</summary>
    public Task<Exception> Failure => _failure.Task;

    private static long Now => TimeProvider.System.GetTimestamp();

    public void RecordEvent(TraceEvent what) => _queue.Add(new NodeTraceRecord { Event = new(Now, what) });

    public void RecordCommit(TimeSpan duration) => _queue.Add(new NodeTraceRecord { Commit = new(Now, duration) });

    /// <summary>Records a quorum message, and ignores any other message.</summary>
    public void RecordMessage(NodeId peer, Message message, bool isSent)
    {
        if (LinkModel.FindLeg(message) is { } leg && message.About is { } operation)
        {
            // The hash code of a node ID is the same in every process.
            var id = ((long)operation.Entry.GetHashCode() << OperationNumberBits) ^ operation.Number;
            var (sender, receiver) = isSent ? (_self, peer) : (peer, _self);
            _queue.Add(new NodeTraceRecord { Message = new(Now, isSent, sender, receiver, leg, id) });
        }
    }

    /// <summary>Writes the remaining records. Call this method only after the node has stopped.</summary>
    public void Dispose()
    {
        _queue.CompleteAdding();
        _thread.Join();
        _queue.Dispose();
        _file.Dispose();
    }

    private void Run()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer);
        while (_queue.TryTake(out var first, Timeout.Infinite))
        {
            if (Failure.IsCompleted)
            {
                continue;
            }

            try
            {
                WriteBatch(first, json, buffer);
            }
            catch (Exception error) when (error is IOException or JsonException or NotSupportedException)
            {
                _failure.SetResult(error);
            }
        }
    }

    private void WriteBatch(NodeTraceRecord first, Utf8JsonWriter json, ArrayBufferWriter<byte> buffer)
    {
        if (buffer.WrittenCount < MaxWriteBytes)
        {
            PreciseWait.Block(Linger); // The previous write was not full, so the writer is not behind.
        }

        buffer.ResetWrittenCount();
        var record = first;
        do
        {
            json.Reset();
            JsonSerializer.Serialize(json, record, LiveJson.Options);
            buffer.Write("\n"u8);
        }
        while (buffer.WrittenCount < MaxWriteBytes && _queue.TryTake(out record));

        _file.Write(buffer.WrittenSpan);
    }
}
