namespace DynamoKv.Engine.Projections.Series;

/// <summary>
/// Detects stale reads as the staleness checker does, but from each key's recent writes, so that it can follow a
/// growing or incomplete log. A read is stale if it misses a write that was acknowledged before the read started, and
/// that started after the writes of the returned versions ended.
/// </summary>
internal sealed class StaleReadDetector(VersionMode mode)
{
    private const int MaxWritesPerKey = 256;

    private readonly Dictionary<Key, List<RecentWrite>> _writesByKey = [];

    public void RecordRequest(Key key, RequestAttempt write)
    {
        if (!_writesByKey.TryGetValue(key, out var known))
        {
            _writesByKey.Add(key, known = []);
        }

        known.Add(new RecentWrite(write));
        if (known.Count > MaxWritesPerKey)
        {
            known.RemoveAt(0);
        }
    }

    /// <summary>Records the version that a coordinator created. Reads can return it before the write ends.</summary>
    public void RecordStored(Key key, OperationId operation, NodeId? coordinator, SiblingSet row)
    {
        var newest = row.Siblings.Where(version => version.Dot.Actor.Node == coordinator).MaxBy(version => version.Dot);
        if (newest is not null && Find(key, operation) is { } write && FindWriter(_writesByKey[key], newest) is null)
        {
            write.Dots.Add(newest.Dot);
        }
    }

    public void RecordResponse(Key key, ClientResponse response, LogPosition now)
    {
        if (Find(key, response.Operation) is not { } write)
        {
            return;
        }

        if (response is ClientResponse.Stored stored)
        {
            write.Dots.Add(stored.Dot);
            write.Acknowledgement = (now, stored.NewVersion);
        }
        else if (OperationView.StateOf(response) != OperationState.Unknown)
        {
            _writesByKey[key].Remove(write);
        }
    }

    /// <summary>Returns whether a read is stale, and when a node acknowledged the last write before it.</summary>
    public (bool IsStale, Instant? Newest) CheckRead(Key key, SiblingSet versions, RequestAttempt read)
    {
        var writes = _writesByKey.GetValueOrDefault(key, []);
        RecentWrite?[] sources = versions.Siblings.All(version => version.IsTombstone)
            ? [.. writes.Where(write => write.Request.Kind == OperationKind.Delete)]
            : [.. versions.Siblings.Select(version => FindWriter(writes, version))];
        var written = sources.OfType<RecentWrite>()
            .Aggregate(default(LogPosition), (latest, source) => latest.IsBefore(source.End) ? source.End : latest);
        var isOriginUnknown = sources.Contains(null) || (sources.Length == 0 && !versions.IsEmpty);
        var isStale = writes.Exists(write => written.IsBefore(write.Request.Start) && write.End.IsBefore(read.Start)
            && !(isOriginUnknown && ReflectsWrite(versions, write.Acknowledgement?.Version)));
        var acknowledged = writes.Select(write => write.Acknowledgement?.At.Time);
        return (isStale, acknowledged.Where(time => time <= read.Entered?.Time).Max());
    }

    private static RecentWrite? FindWriter(List<RecentWrite> writes, Sibling version) =>
        writes.FindLast(write => write.Dots.Contains(version.Dot));

    private RecentWrite? Find(Key key, OperationId operation) =>
        _writesByKey.GetValueOrDefault(key)?.FindLast(write => write.Request.Operation == operation);

    // If the log lacks the write of a returned version, only clocks or timestamps tell whether that version is newer.
    private bool ReflectsWrite(SiblingSet read, Sibling? write) =>
        write is null
        || read.Context.Covers(write.Dot)
        || (mode == VersionMode.LastWriteWins && read.Siblings.Any(sibling => sibling.WrittenAt >= write.WrittenAt));

    private sealed class RecentWrite(RequestAttempt request)
    {
        public RequestAttempt Request => request;

        public List<Dot> Dots { get; } = [];

        /// <summary>The node's successful response. The version is null if last-write-wins discarded it.</summary>
        public (LogPosition At, Sibling? Version)? Acknowledgement { get; set; }

        /// <summary>When the client learned that the write succeeded.</summary>
        public LogPosition End => Acknowledgement is not null && request.Succeeded is { } end ? end : LogPosition.Never;
    }
}
