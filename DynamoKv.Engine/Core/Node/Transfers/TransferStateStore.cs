using System.Buffers.Binary;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Persists transfer progress and the transfer pause flag in the node's store.</summary>
internal sealed class TransferStateStore(IReplicaStore store)
{
    /// <summary>Marks a store with rows from a backup, which may have been made on a different ring.</summary>
    public const string RestoredMetadataKey = "transfers.restored";

    private const string PausedMetadataKey = "transfers.paused";
    private const string WasMemberMetadataKey = "transfers.member";
    private const string KeptRowsMetadataKey = "transfers.kept";

    private static readonly ReadOnlyMemory<byte> FlagValue = new byte[] { 1 };

    // Earlier releases stored an empty metadata record to indicate that transfers were resumed.
    public bool IsPaused => store.ReadMetadata(PausedMetadataKey) is { Length: > 0 };

    /// <summary>True if this node has ever been a member. Until then, its rows are not treated as orphaned.</summary>
    public bool WasMember => store.ReadMetadata(WasMemberMetadataKey) is not null;

    /// <summary>The number of orphaned rows that their owners rejected when this node left.</summary>
    public long KeptRowCount => store.ReadMetadata(KeptRowsMetadataKey) is { Length: sizeof(long) } note
        ? BinaryPrimitives.ReadInt64LittleEndian(note)
        : 0;

    /// <summary>Returns a stream's saved progress for the given epoch, or null if there is none.</summary>
    public TransferProgress? FindProgress(RangeMove move, NodeId sender, long epoch) =>
        store.ReadMetadata(GetProgressMetadataKey(move, sender)) is { } note
        && TransferProgress.Decode(note) is { } progress
        && progress.Epoch == epoch
        && progress.MoveDigest == move.Digest
            ? progress
            : null;

    /// <summary>Saves a stream's progress. Returns false if the disk is full.</summary>
    public bool TrySaveProgress(RangeMove move, NodeId sender, TransferProgress progress) =>
        TryWriteMetadata(GetProgressMetadataKey(move, sender), progress.Encode());

    public void DeleteProgress(RangeMove move, NodeId sender) =>
        TryWriteMetadata(GetProgressMetadataKey(move, sender), null);

    public bool TrySavePaused(bool isPaused) =>
        TryWriteMetadata(PausedMetadataKey, isPaused ? FlagValue : default(ReadOnlyMemory<byte>?));

    public bool TryMarkAsMember() => TryWriteMetadata(WasMemberMetadataKey, FlagValue);

    public bool TryClearRestored() => TryWriteMetadata(RestoredMetadataKey, null);

    /// <summary>Saves <see cref="KeptRowCount"/> if it has changed. Returns false if the disk is full.</summary>
    public bool TrySaveKeptRowCount(long count)
    {
        var note = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(note, count);
        return count == KeptRowCount
            || TryWriteMetadata(KeptRowsMetadataKey, count > 0 ? note : default(ReadOnlyMemory<byte>?));
    }

    private bool TryWriteMetadata(string name, ReadOnlyMemory<byte>? content)
    {
        try
        {
            store.WriteMetadata(name, content);
            return true;
        }
        catch (StoreFullException)
        {
            return false;
        }
    }

    private static string GetProgressMetadataKey(RangeMove move, NodeId sender) => $"transfer:{move.Source}:{sender}";
}
