using System.Buffers.Binary;

namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>
/// Allocates unique numbers for operations and commands. Ranges are reserved on disk before use, so numbers are not
/// reused after a restart. If the disk is lost, numbering resumes from the current time in microseconds. Used only by
/// the event loop.
/// </summary>
internal sealed class OperationNumberAllocator
{
    /// <summary>The metadata record that stores the end of the reserved block.</summary>
    public const string MetadataRecordName = "host/operations";

    private const long BlockSize = 1 << 24;

    private long _lastAllocated, _reservedThrough;

    /// <summary>Reserves the first block of numbers after a start. The next commit persists the reservation.</summary>
    public void Initialize(IReplicaStore store, Instant now)
    {
        var stored = store.ReadMetadata(MetadataRecordName) is { Length: sizeof(long) } bytes ? BinaryPrimitives.ReadInt64LittleEndian(bytes) : 0;
        _lastAllocated = Math.Max(_lastAllocated, Math.Max(stored, now.Microseconds));
        Reserve(store);
    }

    public long Next() => ++_lastAllocated;

    /// <summary>Reserves a new block once half of the current block is used. Call before each commit.</summary>
    public void ReserveAhead(IReplicaStore store)
    {
        if (_reservedThrough - _lastAllocated < BlockSize / 2)
        {
            Reserve(store);
        }
    }

    private void Reserve(IReplicaStore store)
    {
        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, _lastAllocated + BlockSize);
        try
        {
            store.WriteMetadata(MetadataRecordName, bytes);
            _reservedThrough = _lastAllocated + BlockSize;
        }
        catch (StoreFullException) when (_reservedThrough - _lastAllocated > BlockSize / 4)
        {
            // Retry with the next batch. At least a quarter of the block remains.
        }
    }
}
