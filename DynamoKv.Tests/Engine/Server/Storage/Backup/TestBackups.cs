using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Tests.Storage.Backup;

/// <summary>Backs up and restores small stores without a running node or a file.</summary>
internal static class TestBackups
{
    /// <param name="sink">Receives each line, without a line terminator.</param>
    /// <param name="madeAt">The current time, or null to omit the timestamp.</param>
    public static void Write(IReplicaStore store, Action<string> sink, Instant? madeAt = null)
    {
        var text = new BackupText(store.Node, store.Incarnation) { Origin = BackupOrigin.FromStore(store) };
        sink(text.Header(store.Statistics.Keys, madeAt));
        for (Key? last = null; store.Scan(last, 256) is { Count: > 0 } page; last = page[^1].Key)
        {
            foreach (var (key, versions) in page)
            {
                sink(text.Row(key, versions));
            }
        }

        sink(text.Footer());
    }

    /// <param name="terms">The terms, or null to restore the backup even if deleted keys may return.</param>
    public static RestoreReport Restore(
        IStoreFactory disks, NodeId node, IEnumerable<string> lines, VersionRules rules, RestoreTerms? terms = null) =>
        NodeBackup.Restore(
            disks, node, BackupReader.ToUtf8(lines), rules,
            terms ?? new RestoreTerms(Instant.Zero, TimeSpan.MaxValue, DeletedKeysMayReturn: true));
}
