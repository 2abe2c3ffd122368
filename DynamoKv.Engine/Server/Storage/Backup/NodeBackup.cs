using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Engine.Storage.Backup;

/// <summary>
/// Verifies and restores a backup of a node's rows. A backup is JSON lines: a header, one line per row in key order,
/// and a footer with the row count and a digest.
/// </summary>
/// <remarks>
/// Hints are excluded, although a hint can be the only copy of a write. Metadata is excluded because old membership or
/// transfer state must not be restored. A backup older than the tombstone grace period can resurrect deleted values;
/// see <see cref="RestoreTerms"/>.
/// </remarks>
internal static class NodeBackup
{
    /// <summary>Validates a backup without restoring it and returns its row count.</summary>
    /// <exception cref="BackupRefusedException">The backup is truncated or corrupt.</exception>
    public static long Verify(IEnumerable<string> lines) => new BackupReader(node: null).ReadRows(lines).LongCount();

    /// <summary>
    /// Merges a backup into a stopped node's store in one commit, unless it could resurrect deleted values and
    /// <paramref name="terms"/> does not allow that. A backup without a timestamp is always restored, so the caller
    /// should warn the user. On failure, the store is unchanged.
    /// </summary>
    /// <remarks>
    /// The node's next incarnation exceeds every incarnation in the backup, so dots issued after the backup are never
    /// reused (riak_kv issue 679).
    /// </remarks>
    /// <exception cref="BackupRefusedException">The backup is invalid or from another node or cluster.</exception>
    /// <exception cref="StoreRefusedException">The store cannot be opened or is in use.</exception>
    /// <exception cref="StoreFullException">The backup does not fit on the disk.</exception>
    public static RestoreReport Restore(
        IStoreFactory disks, NodeId node, IEnumerable<ReadOnlyMemory<byte>> lines, VersionRules rules,
        RestoreTerms terms)
    {
        ArgumentNullException.ThrowIfNull(terms);
        using var store = disks.Open(node); // An exception disposes the store without committing.
        (store as IBulkLoadStore)?.BeginBulkLoad();
        var wasEmpty = store.Statistics.Keys == 0;
        var reader = new BackupReader(node, terms.AcceptsOtherCluster ? null : BackupOrigin.FromStore(store).Cluster);
        var (rows, added, superseded, returning, maxIncarnation) = (0L, 0L, 0L, 0L, 0L);
        foreach (var (key, versions) in reader.ReadRows(lines))
        {
            var existing = store.Read(key).Versions;
            var merged = rules.Merge(existing, versions);
            store.Write(key, merged);
            var isAdded = !merged.Equals(existing);
            added += isAdded ? 1 : 0;
            superseded += !isAdded && !versions.Siblings.All(merged.Siblings.Contains) ? 1 : 0;
            returning += HasNewLiveVersion(existing, merged.AsOf(terms.Now)) ? 1 : 0;
            maxIncarnation = Math.Max(maxIncarnation, GetMaxIncarnation(versions, node));
            rows++;
        }

        var age = terms.Now - reader.CreatedAt;
        var registry = store.ReadMetadata(DiskRegistryTracker.StorageKey) is { } note ? DiskRegistry.Decode(note) : null;
        var hasReapedSinceBackup =
            reader.IsSetAside || ReapWatermark.Combine(ReapWatermark.Read(store), registry) >= reader.CreatedAt;
        var isRestored = terms.DeletedKeysMayReturn || returning == 0 || !(hasReapedSinceBackup || age >= (reader.Grace ?? terms.Grace));
        if (isRestored)
        {
            store.WriteMetadata(TransferStateStore.RestoredMetadataKey, new byte[] { 1 });
            if (wasEmpty)
            {
                ReplicaRebuild.Mark(store);
                RejoinTracker.MarkRestored(store);
            }

            store.BeginIncarnation(atLeast: Math.Max(maxIncarnation, reader.Incarnation) + 1);
            store.Commit();
        }

        return new RestoreReport(isRestored, rows, returning, wasEmpty, age, hasReapedSinceBackup)
        {
            Grace = reader.Grace,
            AddedRows = added,
            SupersededRows = superseded,
            MissingRows = reader.MissingRows,
            CorruptRows = reader.CorruptRows,
            IsSetAside = reader.IsSetAside,
            WasRebuilding = reader.WasRebuilding,
        };
    }

    private static bool HasNewLiveVersion(SiblingSet existing, SiblingSet merged)
    {
        foreach (var sibling in merged.Siblings)
        {
            if (!sibling.IsTombstone && !existing.Siblings.Contains(sibling))
            {
                return true;
            }
        }

        return false;
    }

    // The header's incarnation may be too low, because a previously restored node can hold rows from its own later
    // incarnations.
    private static long GetMaxIncarnation(SiblingSet versions, NodeId node)
    {
        var maxIncarnation = 0L;
        foreach (var entry in versions.Context.Entries)
        {
            if (entry.Actor.Node == node)
            {
                maxIncarnation = Math.Max(maxIncarnation, entry.Actor.Incarnation);
            }
        }

        return maxIncarnation;
    }
}
