// The node's side of a listing or an export, which both hosts run.

namespace DynamoKv.Engine.Listings;

/// <summary>What one step of a <see cref="RowPageScan"/> has read. Only a step without rows ends the scan.</summary>
/// <param name="Rows">The next keys in order. The versions are null if the node has nothing for a key.</param>
/// <param name="SkippedTo">The end of the known tombstones that the step did not read, or null.</param>
internal sealed record ScannedRows(List<(Key Key, SiblingSet? Versions)> Rows, Key? SkippedTo);

/// <summary>Serves one page of a node's rows, in steps that are short enough for the node's event loop.</summary>
/// <remarks>
/// A host alternates between <see cref="Read(DynamoNode)"/> and <see cref="Add"/> until there is a <see cref="Page"/>.
/// Only the first of them needs the node, which may process other inputs between two steps.
/// </remarks>
/// <param name="budget">The work after which a filtered page ends.</param>
internal sealed class RowPageScan(RowQuery query, ListingBudget budget)
{
    // Longer steps block the event loop, but starting a scan costs as much as reading 100 rows.
    private const int RowsPerStep = 250;

    private readonly RowPageBuilder _page = new(query, budget);

    /// <summary>The response, or null while more steps are needed.</summary>
    public RowPage? Page { get; private set; }

    /// <summary>Runs all steps at once. Returns null if a step does.</summary>
    public RowPage? Complete(Func<RowPageScan, ScannedRows?> read)
    {
        while (Page is null && read(this) is { } rows)
        {
            Add(rows);
        }

        return Page;
    }

    /// <summary>Returns true if a node's rows may include deleted keys, because it is auditing an old disk.</summary>
    public bool IsWithheldBy(DynamoNode node) => query.IsKeyListing && !node.Scope.Recovery.CanShareRanges;

    /// <summary>Reads the next rows of a running node, or returns null if the node withholds them.</summary>
    public ScannedRows? Read(DynamoNode node) =>
        IsWithheldBy(node) ? null : Read(node.Disk, node.Scope.Options.VersionRules);

    /// <summary>Reads the next rows of a disk.</summary>
    public ScannedRows Read(DiskReader disk, VersionRules rules)
    {
        if (query.Keys is { } keys)
        {
            var rest = keys.Skip(_page.RowCount).Take(RowsPerStep);
            return new(ReadEach(rest, key => ReadKey(disk, rules, key) ?? SiblingSet.Empty), null);
        }

        if (!Key.TryCreate(query.Prefix, out var prefix, out _) || !IsBefore(_page.LastKey, prefix))
        {
            return ReadRange(disk, rules, _page.LastKey);
        }

        // A scan excludes its start key, so separately read the key that equals the prefix.
        var step = ReadRange(disk, rules, prefix);
        if (ReadKey(disk, rules, prefix) is { } versions)
        {
            step.Rows.Insert(0, (prefix, versions));
        }

        return step;
    }

    /// <summary>Filters the rows of a step, and sets <see cref="Page"/> if it is complete.</summary>
    public void Add(ScannedRows step)
    {
        if (step.SkippedTo is { } last)
        {
            _page.Omit(_page.LastKey, last);
        }

        foreach (var (key, versions) in step.Rows)
        {
            var isInRange = HasPrefix(key);
            if (isInRange)
            {
                _page.Add(key, versions);
            }

            if (!isInRange || _page.IsFull)
            {
                Page = _page.Build(isLast: !isInRange);
                return;
            }
        }

        Page = step.Rows.Count == 0 ? _page.Build(isLast: true) : null;
    }

    private static bool IsBefore(Key? position, Key key) =>
        position is not { } known || Utf8KeyOrder.Instance.Compare(known, key) < 0;

    private bool HasPrefix(Key key) => key.Text.StartsWith(query.Prefix, StringComparison.Ordinal);

    private ScannedRows ReadRange(DiskReader disk, VersionRules rules, Key? after)
    {
        var limit = _page.HasOmittedRows ? RowsPerStep : Math.Min(RowsPerStep, _page.RemainingRows);
        var runs = query.Filter is { From: null } ? disk.TombstoneRuns : null;
        var skipped = runs?.Find(after);
        var start = skipped?.Last ?? after;
        var rows = skipped is null || HasPrefix(skipped.Last) ? disk.Scan(start, limit, _page.RemainingBytes) : [];

        // The scan has passed over hints, corrupt rows, and the keys among the tombstones that may be live.
        var hinted = query.IsKeyListing ? disk.HintKeysAfter(after, limit).ToHashSet() : [];
        var others = hinted.Concat(skipped?.GetWrittenKeys(after).Take(limit) ?? [])
            .Concat(query.IsKeyListing ? disk.CorruptKeys.Where(key => IsBefore(after, key)) : [])
            .Where(key => rows.Count == 0 || !IsBefore(rows[^1].Key, key)).ToHashSet();
        var step = new ScannedRows([.. rows.Select(row => (row.Key, (SiblingSet?)row.Value))], skipped?.Last);
        runs?.Record(start, rows);
        if (others.Count == 0)
        {
            return step;
        }

        var stored = rows.ToDictionary();
        var keys = others.Union(stored.Keys).Order(Utf8KeyOrder.Instance).Take(limit);
        return step with { Rows = ReadEach(keys, key => others.Contains(key) ? ReadOther(key) : stored[key]) };

        // A corrupt hint is reported like a corrupt row, without versions. An intact hint can have none too, because a
        // synchronous read repair also stores what it has read of a missing key.
        SiblingSet? ReadOther(Key key) => ReadKey(disk, rules, key, skipped)
            ?? (hinted.Contains(key) && disk.HintsOf(key).Count == 0 ? SiblingSet.Empty : null);
    }

    private List<(Key Key, SiblingSet? Versions)> ReadEach(IEnumerable<Key> keys, Func<Key, SiblingSet?> read)
    {
        var (rows, bytes) = (new List<(Key Key, SiblingSet? Versions)>(), _page.RemainingBytes);
        foreach (var key in keys.TakeWhile(_ => bytes > 0))
        {
            rows.Add((key, read(key)));
            bytes -= rows[^1].Versions?.TotalValueBytes ?? 0;
        }

        return rows;
    }

    // Returns null if the node has nothing for the key.
    private SiblingSet? ReadKey(DiskReader disk, VersionRules rules, Key key, TombstoneRun? run = null)
    {
        var versions = disk.Read(key);
        if (run is not null && !versions.HasLiveValue)
        {
            run.RemoveWrittenKey(key);
        }

        if (query.IsKeyListing)
        {
            versions = disk.HintsOf(key).Select(hint => hint.Versions).Aggregate(versions, rules.Merge);
        }

        return !versions.IsEmpty || (query.IsKeyListing && disk.IsCorrupt(key)) ? versions : null;
    }
}
