using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>
/// Checks that the traced storage events lead to the data that the nodes really stored. A node traces a batch after it
/// commits the batch, so a killed node can have a last commit that is missing from its trace.
/// </summary>
internal sealed class TraceAudit
{
    // A write that was coordinated this close to a crash may be in the untraced commit.
    private static readonly TimeSpan CrashMargin = TimeSpan.FromSeconds(1);

    private readonly Dictionary<NodeId, LogEntry> _lastCrashes = [];
    private readonly Dictionary<(NodeId Node, Key Key), Instant> _lastChanges = [];
    private readonly Dictionary<Key, Instant> _lastWrites = [];
    private readonly HashSet<(NodeId Node, Key Key)> _doubtfulRows = [];
    private readonly HashSet<Instant> _doubtfulRepairs = [];
    private readonly List<(LogEntry Crash, WorldEvent.KeyShown Row)> _untracedRows = [];
    private ImmutableSortedDictionary<NodeId, NodeView> _nodes = ImmutableSortedDictionary<NodeId, NodeView>.Empty;

    /// <param name="timeline">All events until the nodes stopped, in order.</param>
    public TraceAudit(IEnumerable<LogEntry> timeline, IEnumerable<DiskState> disks)
    {
        foreach (var entry in timeline)
        {
            Take(entry);
            _nodes = NodeViewReducer.Apply(_nodes, entry);
        }

        foreach (var disk in disks)
        {
            Compare(disk);
        }
    }

    /// <summary>A sentence that names a change that is missing from the traces, or null if none was found.</summary>
    public string? Problem { get; private set; }

    /// <summary>Returns the rows that a crashed node committed but did not trace, as the final disk proves.</summary>
    public IEnumerable<WorldEvent.KeyShown> FindUntracedRows(LogEntry crash) =>
        _untracedRows.Where(one => ReferenceEquals(one.Crash, crash)).Select(one => one.Row);

    /// <summary>
    /// Returns true if a node overwrote a row at this time that an untraced commit may have brought up to date earlier.
    /// </summary>
    public bool IsDoubtfulRepair(Instant at) => _doubtfulRepairs.Contains(at);

    private void Take(LogEntry entry)
    {
        if (entry.What is WorldEvent.NodeCrashed crashed)
        {
            _lastCrashes[crashed.Node] = entry;
        }

        if (entry.Node is not { } node)
        {
            return;
        }

        switch (entry.What)
        {
            case TraceEvent.VersionsStored { Reason: StoreReason.Coordinated } stored:
                _lastWrites[stored.Key] = entry.At;
                break;
            case TraceEvent.Started when FindCrashThatKeptDisk(node) is { } crash:
                _doubtfulRows.UnionWith(_lastWrites.Where(write => (write.Value - crash.At).Duration() <= CrashMargin)
                    .Select(write => (node, write.Key)));
                break;
            case TraceEvent.HintDelivered hint
                when GetView(node).Hints.GetValueOrDefault(hint.Target)?.ContainsKey(hint.Key) != true:
                ReportMissing(node, $"a hint for '{hint.Key}'");
                break;
            default:
                break;
        }

        foreach (var key in StorageEvents.GetChangedKeys(entry))
        {
            _lastChanges[(node, key)] = entry.At;
            if (_doubtfulRows.Remove((node, key)))
            {
                _doubtfulRepairs.Add(entry.At);
            }
        }
    }

    private void Compare(DiskState disk)
    {
        var (node, traced, crash) = (disk.Node, GetView(disk.Node), FindCrashThatKeptDisk(disk.Node));
        foreach (var key in traced.Rows.Keys.Union(disk.Rows.Select(row => row.Key))
            .Where(key => !disk.GetRow(key).Equals(traced.Rows.GetValueOrDefault(key, SiblingSet.Empty))))
        {
            if (crash is not null && _lastChanges.GetValueOrDefault((node, key)) <= crash.At)
            {
                _untracedRows.Add((crash, new WorldEvent.KeyShown(node, key, disk.GetRow(key))));
            }
            else
            {
                ReportMissing(node, $"a change to '{key}'");
            }
        }

        var hints = traced.Hints.SelectMany(target => target.Value.Keys.Select(key => (target.Key, key))).ToHashSet();
        if (!hints.SetEquals(disk.Hints.Select(hint => (hint.Target, hint.Key))))
        {
            ReportMissing(node, "a change to its hints");
        }
    }

    private LogEntry? FindCrashThatKeptDisk(NodeId node) =>
        _lastCrashes.GetValueOrDefault(node) is { What: WorldEvent.NodeCrashed { Loss: not CrashLoss.Disk } } crash
            ? crash
            : null;

    private NodeView GetView(NodeId node) => _nodes.GetValueOrDefault(node) ?? NodeView.Unheard(node);

    private void ReportMissing(NodeId node, string what) => Problem ??= $"The trace of node {node} is missing {what}.";
}
