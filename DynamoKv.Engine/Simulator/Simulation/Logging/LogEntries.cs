using System.Collections;
using DynamoKv.Engine.Simulation.Runtime;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// The entries of a run as bytes: an entry is made when somebody reads it, and again when he reads it again. Written by
/// one owner; what was written may be read by others meanwhile.
/// </summary>
/// <param name="nodes">The nodes of the run.</param>
internal sealed partial class LogEntries(NodeTable nodes) : IReadOnlyList<LogEntry>
{
    private readonly InternedValues _things = new(nodes);
    private LogPlaces _places = new();

    /// <inheritdoc/>
    public int Count { get; private set; }

    /// <inheritdoc/>
    public LogEntry this[int index]
    {
        get
        {
            ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)index, (uint)Count, nameof(index));
            var reader = ReaderOf(index + 1);
            var head = ReadHead(ref reader, index + 1);
            return new LogEntry(index + 1, head.At, head.Node, head.Cause, Read(ref reader, head));
        }
    }

    /// <summary>
    /// Whether an entry tells only how a request made its way between nodes, and nothing that is judged: that is most of
    /// a log, and known without reading the entry.
    /// </summary>
    public bool IsTraffic(int index) => KindOf(ReaderOf(index + 1).Byte())
        is EntryKind.Sent or EntryKind.Delivered or EntryKind.Committed or EntryKind.RequestForwarded or EntryKind.Coordinating or EntryKind.AnswerCounted or EntryKind.OperationSettled;

    /// <summary>
    /// What comes next has been there before: it is compared and not kept again, so that no two logs hold the same past
    /// twice.
    /// </summary>
    /// <param name="past">Where it has been; it may go on meanwhile.</param>
    /// <param name="count">How many entries are shared, those that are here already among them.</param>
    public void Share(LogEntries past, int count)
    {
        if (count > Count)
        {
            _things.Share(past._things, past._places[count - 1]);
            _places = past._places.First(count);
            _here = Moment.None;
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

    private LogReader ReaderOf(int number) => new(_things, _places[number - 1]);

    private void Check(in Head again)
    {
        var reader = ReaderOf(Count + 1);
        var known = ReadHead(ref reader, Count + 1);
        if ((known.At, known.Node, known.Cause) != (again.At, again.Node, again.Cause))
        {
            throw new InvalidOperationException(
                $"The replay diverged from the original run at event {Count + 1}. Expected {known.At} s on node '{known.Node}', but got {again.At} s on node '{again.Node}'.");
        }
    }

    /// <summary>What an entry tells, and so how it is written down.</summary>
    private enum EntryKind : byte
    {
        Event, // seldom: held as it is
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

    /// <summary>What a message is.</summary>
    private enum MessageKind : byte
    {
        Held, // seldom: as it is
        ForwardedRequest,
        ForwardedResponse,
        Put,
        PutAcknowledged,
        Get,
        GetAnswered,
    }
}
