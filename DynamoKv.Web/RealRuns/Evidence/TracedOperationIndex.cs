using DynamoKv.Engine.Checking;

namespace DynamoKv.Web.RealRuns.Evidence;

/// <summary>What the log and the disks of a real run reveal about each client operation.</summary>
internal sealed class TracedOperationIndex
{
    private readonly Dictionary<(OperationId Operation, Type Event), LogEntry> _entries = [];
    private readonly Dictionary<Dot, (Key Key, Sibling Version)> _versions = [];
    private readonly Dictionary<OperationId, List<Dot>> _createdDots = [];
    // A replica can commit a write before its coordinator does, so a known version may still be new here.
    private readonly HashSet<Dot> _coordinatedDots = [];
    private readonly Dictionary<Key, List<Sibling>> _unexplainedVersions;
    private readonly List<(NodeId Node, LogEntry Entry)> _crashesAndRestarts = [];

    public TracedOperationIndex(
        IEnumerable<LogEntry> log, IEnumerable<DiskState> disks, IEnumerable<TracedAttempt> attempts)
    {
        foreach (var entry in log)
        {
            Take(entry);
        }

        foreach (var (key, versions) in disks.SelectMany(disk => disk.Rows))
        {
            AddVersions(key, versions);
        }

        var explained = attempts.SelectMany(GetKnownDots).ToHashSet();
        _unexplainedVersions = _versions.Values.Where(one => !explained.Contains(one.Version.Dot))
            .GroupBy(one => one.Key, one => one.Version).ToDictionary(group => group.Key, group => group.ToList());
    }

    /// <summary>Returns an operation's first log entry with the given type of event, or null if it has none.</summary>
    public LogEntry? Find(OperationId operation, Type eventType) => _entries.GetValueOrDefault((operation, eventType));

    /// <summary>Returns a node's crashes and restarts up to a time, in order.</summary>
    public IEnumerable<LogEntry> ListCrashesAndRestarts(NodeId node, Instant until) =>
        _crashesAndRestarts.Where(one => one.Node == node && one.Entry.At <= until).Select(one => one.Entry);

    /// <summary>Returns the versions that an attempt created. Call this once per attempt, in start order.</summary>
    public IReadOnlyList<Sibling> TakeCreatedVersions(TracedAttempt attempt)
    {
        List<Sibling> created =
            [.. GetKnownDots(attempt).Where(_versions.ContainsKey).Select(dot => _versions[dot].Version)];

        // If the coordinator was killed before it traced the write, only the value identifies the version.
        if (created.Count == 0
            && attempt.Observed is { Outcome: ClientOutcome.Unknown, Request: ClientRequest.Put put }
            && _unexplainedVersions.TryGetValue(put.Key, out var candidates)
            && candidates.Find(one => !one.IsTombstone && one.Value.Span.SequenceEqual(put.Content.Value.Span))
                is { } found)
        {
            candidates.Remove(found);
            created.Add(found);
        }

        return created;
    }

    private IEnumerable<Dot> GetKnownDots(TracedAttempt attempt)
    {
        var traced = attempt.Operation is { } operation ? _createdDots.GetValueOrDefault(operation) ?? [] : [];
        return attempt.Observed.Response?.Written is { } dot ? traced.Union([dot]) : traced;
    }

    private void Take(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.OfClient or TraceEvent.RequestEntered or TraceEvent.ClientAnswered
                when EventSubject.OperationOf(entry.What) is { } operation:
                _entries.TryAdd((operation, entry.What.GetType()), entry);
                break;
            case TraceEvent.VersionsStored stored:
                if (stored is { Reason: StoreReason.Coordinated, Operation: { } creator })
                {
                    RecordNewVersion(creator, entry.Node, stored.Versions);
                }

                AddVersions(stored.Key, stored.Versions);
                break;
            case TraceEvent.HintKept kept:
                AddVersions(kept.Key, kept.Versions);
                break;
            case WorldEvent.NodeCrashed crashed:
                _crashesAndRestarts.Add((crashed.Node, entry));
                break;
            case WorldEvent.NodeRestarted restarted:
                _crashesAndRestarts.Add((restarted.Node, entry));
                break;
            default:
                break;
        }
    }

    // The row can also hold an untraced version from before a crash, so only the coordinator's newest dot counts.
    private void RecordNewVersion(OperationId operation, NodeId? coordinator, SiblingSet row)
    {
        List<Dot> unseen = [];
        foreach (var sibling in row.Siblings.Where(sibling => sibling.Dot.Actor.Node == coordinator))
        {
            if (_coordinatedDots.Add(sibling.Dot))
            {
                unseen.Add(sibling.Dot);
            }
        }

        if (unseen.Count > 0)
        {
            _createdDots.TryAdd(operation, []);
            _createdDots[operation].Add(unseen.Max());
        }
    }

    private void AddVersions(Key key, SiblingSet versions)
    {
        foreach (var sibling in versions.Siblings)
        {
            _versions.TryAdd(sibling.Dot, (key, sibling));
        }
    }
}
