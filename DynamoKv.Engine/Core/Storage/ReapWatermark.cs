using System.Buffers.Binary;

namespace DynamoKv.Engine.Storage;

/// <summary>
/// Persists the time of the most recent delete whose tombstone was reaped. A backup from before that time may contain
/// deleted values, which could not otherwise be distinguished from lost values.
/// </summary>
internal static class ReapWatermark
{
    private const string MetadataKey = "reaping/newest";

    /// <summary>Returns null if no tombstone was reaped, or if only older releases reaped tombstones.</summary>
    public static Instant? Read(IReplicaStore store) =>
        store.ReadMetadata(MetadataKey) is { Length: sizeof(long) } bytes ? new Instant(BinaryPrimitives.ReadInt64LittleEndian(bytes)) : null;

    /// <summary>Returns the later of a node's own watermark and the one that its peers have gossiped.</summary>
    public static Instant? Combine(Instant? own, DiskRegistry? registry) =>
        registry?.ReapedUntil > (own ?? Instant.Zero) ? registry.ReapedUntil : own;

    /// <summary>Advances the watermark. Call this method before reaping a tombstone.</summary>
    /// <exception cref="StoreFullException">The disk is full.</exception>
    public static void Advance(IReplicaStore store, Instant deletedAt)
    {
        if (Read(store) is { } newest && newest >= deletedAt)
        {
            return;
        }

        var bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, deletedAt.Microseconds);
        store.WriteMetadata(MetadataKey, bytes);
    }
}
