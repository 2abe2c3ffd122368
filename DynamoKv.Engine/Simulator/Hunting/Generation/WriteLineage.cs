using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Follows the copies of each write through a run, to find the writes that came closest to being lost.</summary>
/// <param name="until">The time at which all faults end.</param>
internal sealed class WriteLineage(ClusterPart cluster, TimeSpan until)
{
    private const int MaxKeys = 64, MaxWritesPerKey = 6, MaxSupports = 12;

    private readonly OrderedDictionary<Key, (ImmutableArray<NodeId> Replicas, List<TrackedWrite> Writes)> _keys = [];
    private readonly PriorityQueue<WriteSupport, double> _mostExposed = new();

    public void Take(LogEntry entry)
    {
        var now = entry.At.SinceStart;
        switch (entry.What)
        {
            case var _ when now >= until: break;
            case TraceEvent.VersionsStored stored: AddCopy(stored.Key, stored.Versions, entry.Node!.Value, now); break;
            case TraceEvent.HintKept hint: AddCopy(hint.Key, hint.Versions, entry.Node!.Value, now); break;
            case TraceEvent.HintDelivered hint: RemoveCopies(hint.Key, entry.Node!.Value, now); break;
            case TraceEvent.HintDropped hint: RemoveCopies(hint.Key, entry.Node!.Value, now); break;
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk } crash: RemoveCopies(null, crash.Node, now); break;
            case TraceEvent.ClientAnswered { Response: ClientResponse.Stored answer }:
                GetWrites(null).FirstOrDefault(write => write.Version.Dot == answer.Dot)?.Since = now;
                break;
            default: break;
        }
    }

    /// <summary>Returns the most exposed periods, in descending order of exposure.</summary>
    public ImmutableArray<WriteSupport> Finish()
    {
        GetWrites(null).ToList().ForEach(write => SetHolders(write, [], until));
        return [.. _mostExposed.UnorderedItems.Select(item => item.Element).OrderByDescending(one => one.Exposure)];
    }

    private IEnumerable<TrackedWrite> GetWrites(Key? key) => key is { } one
        ? _keys.TryGetValue(one, out var state) ? state.Writes : []
        : _keys.Values.SelectMany(known => known.Writes);

    private void AddCopy(Key key, SiblingSet versions, NodeId node, TimeSpan now)
    {
        if (!_keys.TryGetValue(key, out var state))
        {
            if (_keys.Count == MaxKeys)
            {
                return;
            }

            _keys[key] = state = (FaultActionPicker.GetReplicas(cluster, key), []);
        }

        var own = versions.Siblings.Where(one => one.Dot.Actor.Node == node).MaxBy(one => one.Dot);
        if (own is not null && !state.Writes.Exists(write => write.Version.Dot == own.Dot))
        {
            if (state.Writes.Count == MaxWritesPerKey)
            {
                var safest = state.Writes.MaxBy(write => write.Since is null ? int.MaxValue : write.Holders.Length)!;
                SetHolders(safest, [], now);
                state.Writes.Remove(safest);
            }

            state.Writes.Add(new TrackedWrite(key, own, now));
        }

        foreach (var write in state.Writes.Where(one => !one.Holders.Contains(node) && Includes(versions, one.Version)))
        {
            SetHolders(write, write.Holders.Add(node), now);
        }
    }

    private bool Includes(SiblingSet versions, Sibling version) => cluster.Node.VersionMode == VersionMode.LastWriteWins
        ? versions.Siblings.Any(one => one.WrittenAt >= version.WrittenAt)
        : versions.Context.Covers(version.Dot);

    private void RemoveCopies(Key? key, NodeId node, TimeSpan now)
    {
        foreach (var write in GetWrites(key).Where(one => one.Holders.Contains(node)))
        {
            SetHolders(write, write.Holders.Remove(node), now);
        }
    }

    private void SetHolders(TrackedWrite write, ImmutableArray<NodeId> holders, TimeSpan now)
    {
        if (write is { Since: { } since, Holders.IsEmpty: false })
        {
            // A hint keeps a write from being lost, but most readers do not see it, so it counts as half a copy.
            var replicas = _keys[write.Key].Replicas;
            var copies = write.Holders.Sum(node => replicas.Contains(node) ? 1 : 0.5);
            var exposure = (replicas.Length + 1 - copies) * (1 + long.Log2((long)(now - since).TotalMilliseconds));
            _mostExposed.Enqueue(new(write.Key, write.WrittenAt, since, now, write.Holders, exposure), exposure);
            if (_mostExposed.Count > MaxSupports)
            {
                _mostExposed.Dequeue();
            }
        }

        (write.Holders, write.Since) = (holders, write.Since is null ? null : now);
    }

    private sealed record TrackedWrite(Key Key, Sibling Version, TimeSpan WrittenAt)
    {
        public ImmutableArray<NodeId> Holders { get; set; } = [];

        /// <summary>When the holders last changed, or null until the write is acknowledged.</summary>
        public TimeSpan? Since { get; set; }
    }
}
