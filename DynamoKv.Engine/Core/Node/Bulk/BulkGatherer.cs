using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Node.Bulk;

/// <summary>
/// Sorts the puts of one <see cref="RequestBatch"/> by their replicas. It gathers in fair weather only, and only what
/// asks for nothing of its own: all else goes alone.
/// </summary>
internal sealed class BulkGatherer(NodeScope scope, ReplicaChooser chooser, VersionMaker maker, BulkCoordinator bulks)
{
    /// <summary>So many puts are sent before more are gathered: their replicas may begin.</summary>
    public const int MaxPuts = 256;

    /// <summary>The same, of the bytes of their values.</summary>
    public const int MaxBytes = 64 * 1024;

    private readonly Dictionary<NodeId[], BulkLane?> _lanes = new(NodeListComparer.Instance); // null: these go alone
    private readonly List<PendingBulk> _open = [];
    private NodeId _entry; // of all that are gathered: a bulk names its puts by their numbers alone
    private long _bytes;
    private int _lastSize; // of a bulk: the next one is about as large

    /// <summary>How many puts are stored here and not sent yet.</summary>
    public int Count { get; private set; }

    /// <summary>Carries out a put that this node may coordinate; false: it has to go alone, nothing was done.</summary>
    public bool TryAdd(
        ClientRequest.Put put, NodeId entry, ImmutableArray<NodeId> primaries, Func<NodeId, bool> knowsBulk)
    {
        if (entry != _entry)
        {
            Send();
            _entry = entry;
        }

        if (put.OnlyIfAbsent || put.Options != RequestOptions.None || LaneOf(put, primaries, knowsBulk) is not { } lane)
        {
            return false;
        }

        var (operation, position) = (lane.First, scope.PositionOf(put.Key));
        if (scope.Outbox.IsTracing)
        {
            scope.Outbox.Trace(
                new TraceEvent.Coordinating(put.Operation, put.Kind, put.Key, primaries, operation.Required));
        }

        if (maker.Make(put, operation, new NewVersion(put.Content, put.Context?.Clock, IsTombstone: false)) is { } made)
        {
            lane.Bulk.Members.Add(new BulkMember(put, lane, position, made));
            _bytes += made.Versions.ValueBytes;
            if (++Count == MaxPuts || _bytes >= MaxBytes)
            {
                Send();
            }
        }

        return true;
    }

    /// <summary>Sends what was gathered; at the end of the step at the latest.</summary>
    public void Send()
    {
        foreach (var bulk in _open)
        {
            _lastSize = bulk.Members.Count;
            bulks.Begin(bulk);
        }

        _open.Clear();
        _lanes.Clear();
        (Count, _bytes) = (0, 0);
    }

    private BulkLane? LaneOf(ClientRequest.Put put, ImmutableArray<NodeId> primaries, Func<NodeId, bool> knowsBulk)
    {
        var list = ImmutableCollectionsMarshal.AsArray(primaries)!;
        if (!_lanes.TryGetValue(list, out var lane))
        {
            var first = chooser.Begin(put, _entry, scope.Now);
            _lanes.Add(list, lane = IsFair(first, knowsBulk) ? new BulkLane(first, BulkOf(first)) : null);
        }

        return lane;
    }

    private bool IsFair(CoordinatedOperation operation, Func<NodeId, bool> knowsBulk)
    {
        var replicas = operation.Replicas.Primaries;
        foreach (var replica in replicas)
        {
            if (replica != scope.Self && !(scope.IsReachable(replica) && knowsBulk(replica)))
            {
                return false;
            }
        }

        return scope.Placement!.Next is null && scope.Options.BufferedWrites is null && replicas.Contains(scope.Self)
            && Math.Max(operation.Required, operation.Quorum.PrimariesWrite) <= replicas.Length;
    }

    private PendingBulk BulkOf(CoordinatedOperation operation)
    {
        var replicas = operation.Replicas.Nodes;
        foreach (var bulk in _open)
        {
            if (NodeBits.Of(replicas, bulk.Tally.Asked) == NodeBits.All(replicas))
            {
                return bulk;
            }
        }

        _open.Add(new PendingBulk(operation.NewWriteTally(), _lastSize));
        return _open[^1];
    }
}
