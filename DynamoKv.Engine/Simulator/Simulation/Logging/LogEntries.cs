using System.Collections;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Stores a run's log entries in binary form and decodes an entry on every access. One thread writes, and other threads
/// can concurrently read completed entries.
/// </summary>
internal sealed partial class LogEntries(NodeTable nodes) : IReadOnlyList<LogEntry>
{
    private readonly InternedValues _values = new(nodes);
    private LogOffsetIndex _offsets = new();
    private RecentEntryCache? _recent;

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public LogEntry this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
            if (_recent?.Find(index) is { } recent)
            {
                return recent;
            }

            var reader = CreateReader(index + 1);
            var header = ReadHeader(ref reader, index + 1);
            return new LogEntry(index + 1, header.At, header.Node, header.Cause, ReadEvent(ref reader, header));
        }
    }

    /// <summary>Returns true if the entry is routine traffic that checkers ignore. Does not decode the entry.</summary>
    public bool IsTraffic(int index) => _recent is not null && RecentEntryCache.Covers(index, Count)
        ? _recent.Find(index) is null
        : IsTrafficKind(GetEntryKind(CreateReader(index + 1).ReadByte()));

    private static bool IsTrafficKind(EntryKind kind) =>
        kind is EntryKind.Sent or EntryKind.Delivered or EntryKind.Committed or EntryKind.RequestForwarded
            or EntryKind.Coordinating or EntryKind.AnswerCounted or EntryKind.OperationSettled;

    /// <summary>Starts a cache of recent entries. From then on, only the writing thread may read the log.</summary>
    public void CacheRecentEntries()
    {
        var cache = new RecentEntryCache();
        foreach (var index in Enumerable.Range(0, Count).Where(index => !IsTraffic(index)))
        {
            cache.Add(this[index]);
        }

        _recent = cache;
    }

    /// <summary>Shares a prefix of another log. Replayed entries are verified rather than stored again.</summary>
    /// <param name="source">The source log, which may still be growing.</param>
    /// <param name="count">The length of the prefix, including the entries already in this log.</param>
    public void SharePrefix(LogEntries source, int count)
    {
        if (count > Count)
        {
            _values.ShareFrom(source._values, source._offsets[count - 1]);
            _offsets = source._offsets.CreatePrefix(count);
            _anchor = HeaderAnchor.None;
        }
    }

    /// <inheritdoc/>
    public IEnumerator<LogEntry> GetEnumerator()
    {
        for (var index = 0; index < Count; index++)
        {
            yield return this[index];
        }
    }

    /// <inheritdoc/>
    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();

    private LogReader CreateReader(int number) => new(_values, _offsets[number - 1]);

    private void VerifyReplayedEntry(in EntryHeader replayed)
    {
        var reader = CreateReader(Count + 1);
        var original = ReadHeader(ref reader, Count + 1);
        if ((original.At, original.Node, original.Cause) != (replayed.At, replayed.Node, replayed.Cause))
        {
            throw new InvalidOperationException(
                $"The replay diverged from the original run at event {Count + 1}. Expected {original.At} s on node '{original.Node}', but got {replayed.At} s on node '{replayed.Node}'.");
        }
    }

    /// <summary>The type of a log entry, which determines its encoding.</summary>
    private enum EntryKind : byte
    {
        Event, // An uncommon event, stored as an object reference.
        Sent,
        Delivered,
        Committed,
        RequestEntered,
        RequestForwarded,
        Coordinating,
        VersionsStored,
        AnswerCounted,
        OperationSettled,
        ClientAnswered,
    }

    private enum MessageKind : byte
    {
        Held, // An uncommon message, stored as an object reference.
        ForwardedRequest,
        ForwardedResponse,
        Put,
        PutAcknowledged,
        Get,
        GetAnswered,
        GetMatched,
    }
}
