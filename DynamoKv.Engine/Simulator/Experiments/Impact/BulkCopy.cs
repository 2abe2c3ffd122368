// The rebuild or transfer of a run, and the rows from which it is measured.
namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>The longest rebuild or transfer of a run.</summary>
/// <param name="Microseconds">From the start of the empty node, or from the commit of the change, to the end.</param>
/// <param name="Bytes">The size of the rows that the nodes stored.</param>
/// <param name="LateKeys">The keys that were copied after its end, before the replicas were in sync.</param>
/// <param name="LateHintedKeys">Those of them that arrived as hints.</param>
internal sealed record BulkCopy(
    bool IsRebuild, bool IsFinished, long Microseconds, int Keys, long Bytes, int LateKeys, int LateHintedKeys);

/// <summary>The sums of the <see cref="BulkCopy"/> of the runs that had one.</summary>
internal sealed record BulkCopySums(ImmutableSortedDictionary<ulong, BulkCopy> BySeed)
{
    public bool IsRebuild => BySeed.Values.Any(copy => copy.IsRebuild);

    public int UnfinishedRuns => BySeed.Values.Count(copy => !copy.IsFinished);

    public double Seconds => Mean(copy => copy.Microseconds / 1e6);

    public double Mean(Func<BulkCopy, double> read) => BySeed.Values.Average(read);

    /// <summary>Adds a run. Only the lowest seeds are kept, as for comparisons.</summary>
    public static BulkCopySums? Add(BulkCopySums? sums, ulong seed, BulkCopy? copy)
    {
        if (copy is null)
        {
            return sums;
        }

        var all = (sums?.BySeed ?? ImmutableSortedDictionary<ulong, BulkCopy>.Empty).SetItem(seed, copy);
        return new(all.Count > ImpactPool.MaxComparedSeeds ? all.Remove(all.Keys.Last()) : all);
    }
}

/// <summary>Remembers the rows that handoff, repair and transfers stored. The log's limit bounds them.</summary>
internal sealed class CopiedRows
{
    private readonly List<Row> _rows = [];
    private readonly List<Instant> _changeStarts = [];

    public void Add(Instant at, NodeId node, TraceEvent.VersionsStored stored) => _rows.Add(
        new Row(at, node, stored.Key, stored.Reason, stored.Key.Text.Length + stored.Versions.EncodedBytes.Length));

    public void AddChange(Instant committedAt) => _changeStarts.Add(committedAt);

    public int CountKeys(Instant from, Instant until) => CountKeys(Select(from, until));

    /// <summary>Returns the longest rebuild or transfer that copied any key, or null if there was none.</summary>
    public BulkCopy? FindLongest(
        IEnumerable<(NodeId Node, Instant From, Instant? Until)> rebuilds, bool haveTransfersEnded, Instant inSyncAt,
        Instant runEnd)
    {
        var copies = rebuilds.Select(one => Measure(
            isRebuild: true, one.From, one.Until, Select(one.From, one.Until ?? runEnd).Where(row => row.Node == one.Node)));
        var transfers =
            from change in _changeStarts.Zip(_changeStarts.Skip(1).Append(runEnd))
            let rows = Select(change.First, change.Second).Where(row => row.Reason == StoreReason.Transferred).ToList()
            where rows.Count > 0
            let isFinished = haveTransfersEnded || change.Second < runEnd
            select Measure(isRebuild: false, change.First, isFinished ? rows[^1].At : null, rows);
        return copies.Concat(transfers).Where(copy => copy.Keys > 0).MaxBy(copy => (!copy.IsFinished, copy.Microseconds));

        BulkCopy Measure(bool isRebuild, Instant from, Instant? until, IEnumerable<Row> rows)
        {
            var late = Select(until ?? runEnd, inSyncAt).Where(row => row.At > until).ToList();
            return new BulkCopy(
                isRebuild, until is not null, (until ?? runEnd).Microseconds - from.Microseconds, CountKeys(rows),
                rows.Sum(row => (long)row.Bytes), CountKeys(late),
                CountKeys(late.Where(row => row.Reason == StoreReason.HandedOff)));
        }
    }

    private static int CountKeys(IEnumerable<Row> rows) => rows.DistinctBy(row => row.Key).Count();

    private IEnumerable<Row> Select(Instant from, Instant until) => _rows.Where(row => row.At >= from && row.At <= until);

    private readonly record struct Row(Instant At, NodeId Node, Key Key, StoreReason Reason, int Bytes);
}
