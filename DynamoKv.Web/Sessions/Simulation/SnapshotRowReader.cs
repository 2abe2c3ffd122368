using System.Runtime.CompilerServices;
using DynamoKv.Engine.Listings;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>
/// Reads the rows of simulated nodes from one immutable snapshot, so that a long scan sees a single point in time. A
/// crashed node reports the contents of its disk.
/// </summary>
internal sealed class SnapshotRowReader(ClusterSnapshot snapshot, VersionMode mode) : IClusterRowReader
{
    private static readonly ConditionalWeakTable<SiblingSet, StrongBox<int>> EncodedSizeCache = [];
    private readonly Dictionary<NodeId, DiskReader> _disks = [];
    private readonly Lock _gate = new();

    public ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation)
    {
        lock (_gate)
        {
            var (disk, rules) = (GetDisk(node), VersionRules.For(mode));
            return new(new RowPageScan(query, ListingBudget.Bounded).Complete(scan => scan.Read(disk, rules)));
        }
    }

    public ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation)
    {
        var view = snapshot.Nodes[node];
        var hints = view.Hints.Where(entry => entry.Value.ContainsKey(key)).Select(entry => new HintedVersions(entry.Key, entry.Value[key].Versions));
        return new(new NodeKeyState(view.Rows.GetValueOrDefault(key) ?? SiblingSet.Empty, [.. hints]));
    }

    public ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(NodeId node, CancellationToken cancellation) => new(
        [.. snapshot.Nodes[node].Hints.Select(entry => new TargetHintSummary(
            entry.Key, entry.Value.Count, entry.Value.Min(hint => hint.Value.Since), [.. entry.Value.Keys.Take(TargetHintSummary.MaxKeys)]))]);

    public ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation)
    {
        var view = snapshot.Nodes[node];
        long live = 0, bytes = 0;
        var clock = VectorClock.Empty;
        foreach (var (key, versions) in view.Rows)
        {
            live += versions.HasLiveValue ? 1 : 0;
            bytes += key.Text.Length + GetEncodedSize(versions);
            clock = clock.Merge(versions.Context);
        }

        return new(new NodeStorageInfo(live, view.Rows.Count - live, bytes, view.HintCount, clock));
    }

    private DiskReader GetDisk(NodeId node)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            var view = snapshot.Nodes[node];
            var hints = view.Hints.SelectMany(target => target.Value.Select(
                hint => new Hint(target.Key, hint.Key, hint.Value.Versions, hint.Value.Since)));
            _disks.Add(node, disk = DiskReader.CopyOf(node, view.Rows, hints));
        }

        return disk;
    }

    /// <summary>Sizes are cached, because encoding a sibling set is expensive and sets are immutable.</summary>
    private static int GetEncodedSize(SiblingSet versions) => EncodedSizeCache.GetValue(versions, measured => new StrongBox<int>(measured.Encode().Length)).Value;
}
