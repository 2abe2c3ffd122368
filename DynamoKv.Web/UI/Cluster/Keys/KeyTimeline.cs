// The history of one key, extracted from the event log.

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>The event at which a node first stored a version.</summary>
public sealed record VersionStoreEvent(NodeId Node, long Event, Instant At);

/// <summary>A version of a key and the nodes that stored it.</summary>
/// <param name="Operation">The operation that wrote the version, or null if unknown.</param>
public sealed record KeyVersionHistory(Sibling Version, OperationId? Operation)
{
    /// <summary>The nodes that stored the version, in chronological order. Never empty.</summary>
    public required IReadOnlyList<VersionStoreEvent> Nodes { get; init; }
}

/// <summary>An operation on a key, with the event at which its request entered the cluster.</summary>
public sealed record KeyOperationRecord(ClientRequest Request, long Event, Instant At)
{
    /// <summary>The response sent to the client, or null while the operation is pending.</summary>
    public ClientResponse? Response { get; init; }

    /// <summary>The event that records the response, or null while the operation is pending.</summary>
    public long? ResponseEvent { get; init; }
}

/// <summary>Incrementally reads a key's newest versions and operations from the log. Not thread-safe.</summary>
public sealed class KeyTimeline(Key key)
{
    public const int MaxRows = 200;

    /// <summary>The maximum number of log entries to read. Older entries are skipped.</summary>
    public const int MaxEntries = 300_000;

    private const int BatchSize = 5_000;
    private readonly List<KeyVersionHistory> _versions = [];
    private readonly List<KeyOperationRecord> _operations = [];
    private readonly HashSet<Dot> _seenDots = [];
    private long _lastReadEvent = -1;

    /// <summary>The versions, oldest first.</summary>
    public IReadOnlyList<KeyVersionHistory> Versions => _versions;

    /// <summary>The operations, oldest first.</summary>
    public IReadOnlyList<KeyOperationRecord> Operations => _operations;

    public long FirstReadEvent { get; private set; }

    /// <summary>True if older entries, versions or operations were omitted.</summary>
    public bool IsTruncated { get; private set; }

    /// <summary>Reads new log entries and returns true if any of them changed the key's history.</summary>
    public bool CatchUp(IClusterLog session)
    {
        var last = session.LastEvent;
        if (_lastReadEvent < 0)
        {
            FirstReadEvent = Math.Max(session.FirstEvent, last - MaxEntries + 1);
            IsTruncated = FirstReadEvent > 1;
            _lastReadEvent = FirstReadEvent - 1;
        }

        var hasChanged = false;
        while (_lastReadEvent < last && session.ReadLog(_lastReadEvent + 1, BatchSize) is { Count: > 0 } entries)
        {
            foreach (var entry in entries)
            {
                hasChanged |= ApplyEntry(entry);
            }

            _lastReadEvent = entries[^1].Number;
        }

        return hasChanged;
    }

    private bool ApplyEntry(LogEntry entry) => entry.What switch
    {
        TraceEvent.VersionsStored stored when stored.Key == key && entry.Node is { } node => RecordStoredVersions(stored, new VersionStoreEvent(node, entry.Number, entry.At)),
        TraceEvent.RequestEntered entered when entered.Request.Key == key => AddBounded(_operations, new KeyOperationRecord(entered.Request, entry.Number, entry.At)),
        TraceEvent.ClientAnswered answered => RecordResponse(answered.Response, entry.Number),
        _ => false,
    };

    private bool RecordStoredVersions(TraceEvent.VersionsStored stored, VersionStoreEvent storeEvent)
    {
        var hasChanged = false;
        foreach (var version in stored.Versions.Siblings)
        {
            var index = _versions.FindLastIndex(known => known.Version.Dot == version.Dot);
            if (index < 0 && _seenDots.Add(version.Dot))
            {
                hasChanged = AddBounded(_versions, new KeyVersionHistory(version, stored.Operation) { Nodes = [storeEvent] });
            }
            else if (index >= 0 && _versions[index] is var known && known.Nodes.All(one => one.Node != storeEvent.Node))
            {
                _versions[index] = known with { Nodes = [.. known.Nodes, storeEvent] };
                hasChanged = true;
            }
        }

        return hasChanged;
    }

    private bool RecordResponse(ClientResponse response, long number)
    {
        var index = _operations.FindLastIndex(known => known.Request.Operation == response.Operation);
        if (index < 0)
        {
            return false;
        }

        _operations[index] = _operations[index] with { Response = response, ResponseEvent = number };
        return true;
    }

    private bool AddBounded<T>(List<T> rows, T row)
    {
        rows.Add(row);
        if (rows.Count > MaxRows)
        {
            rows.RemoveAt(0);
            IsTruncated = true;
        }

        return true;
    }
}
