namespace DynamoKv.Engine.Storage.Backup;

/// <summary>Merges the rows of several members' backups, and holds only one row of each in memory.</summary>
internal static class BackupMerger
{
    /// <summary>Returns each key once, with the versions that no backup supersedes, including tombstones.</summary>
    /// <param name="backups">The rows of each backup, in <see cref="Utf8KeyOrder"/>.</param>
    public static IEnumerable<KeyValuePair<Key, SiblingSet>> Merge(
        IEnumerable<IEnumerable<KeyValuePair<Key, SiblingSet>>> backups, VersionRules rules)
    {
        var readers = backups.Select(rows => rows.GetEnumerator()).ToList();
        var waiting = new PriorityQueue<IEnumerator<KeyValuePair<Key, SiblingSet>>, Key>(Utf8KeyOrder.Instance);
        try
        {
            readers.ForEach(Advance);
            while (waiting.TryPeek(out _, out var key))
            {
                var versions = SiblingSet.Empty;
                while (waiting.TryPeek(out var reader, out var next) && next == key)
                {
                    versions = rules.Merge(versions, reader.Current.Value);
                    Advance(waiting.Dequeue());
                }

                yield return new(key, versions);
            }
        }
        finally
        {
            readers.ForEach(reader => reader.Dispose());
        }

        void Advance(IEnumerator<KeyValuePair<Key, SiblingSet>> reader)
        {
            if (reader.MoveNext())
            {
                waiting.Enqueue(reader, reader.Current.Key);
            }
        }
    }
}
