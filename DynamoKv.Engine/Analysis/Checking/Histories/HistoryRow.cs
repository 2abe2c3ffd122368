using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Checking.Histories;

/// <summary>One client operation in a history, from invocation to completion.</summary>
public sealed record HistoryRow
{
    /// <summary>The <see cref="Operation"/> of a value that was stored before the run.</summary>
    internal const string PreloadOperation = "preload";

    /// <summary>The unique row number, which orders operations that start at the same time.</summary>
    public required int Number { get; init; }

    /// <summary>The client's name, or null if unknown. A client has one operation in flight at a time.</summary>
    public string? Process { get; init; }

    /// <summary>The operation ID, such as "n2#17".</summary>
    public required string Operation { get; init; }

    /// <summary>An ID shared by all attempts at the same logical operation, or null for a single attempt.</summary>
    public string? Intent { get; init; }

    /// <summary>
    /// The requested operation type if it differs from <see cref="Kind"/>. For example, a delete that finds nothing is
    /// recorded as a read.
    /// </summary>
    [JsonPropertyName("Meant")]
    public HistoryKind? RequestedKind { get; init; }

    /// <summary>True if this row represents a TTL expiration rather than a client request.</summary>
    internal bool IsExpiration { get; init; }

    /// <summary>False for an expiration and a preloaded value, which no client sent.</summary>
    internal bool IsRequest => !IsExpiration && Operation != PreloadOperation;

    public required HistoryKind Kind { get; init; }

    public required Key Key { get; init; }

    /// <summary>The value, tombstone or set element that was written, or null for a read.</summary>
    public HistoryValue? Written { get; init; }

    /// <summary>The value a compare-and-set expects (a tombstone means absent). Null if unconditional.</summary>
    public HistoryValue? Compared { get; init; }

    /// <summary>The extra version IDs (dots) of a write that ran more than once. Usually empty.</summary>
    public ImmutableArray<Dot> OtherDots { get; init; } = [];

    /// <summary>The result of a successful read: the siblings, including tombstones, or the set elements.</summary>
    public ImmutableArray<HistoryValue> Seen { get; init; } = [];

    /// <summary>For a read of a set, the number of live versions that held the elements. Otherwise, null.</summary>
    internal int? SetVersionCount { get; init; }

    /// <summary>The causal context that a read returned or a write supplied, or null if unknown.</summary>
    public VectorClock? Context { get; init; }

    public required Instant Invoked { get; init; }

    /// <summary>The time at which the response arrived, or null if it never did.</summary>
    public Instant? Returned { get; init; }

    /// <summary>The time at which the client stopped waiting for a response, if it did.</summary>
    internal Instant? AbandonedAt { get; init; }

    public required HistoryOutcome Outcome { get; init; }

    /// <summary>Why the attempt did not succeed. It has no meaning for a successful attempt.</summary>
    internal FailureCause FailureCause { get; init; } = FailureCause.Other;

    /// <summary>True if the client received a refusal, and another node could have served the request.</summary>
    internal bool IsRefused { get; init; }

    /// <summary>
    /// True if the attempt succeeded only because the end of the run lifted a fault. Its operation then counts as
    /// timed out, but the checks of consistency still use what it read or wrote.
    /// </summary>
    internal bool IsHeld { get; init; }

    /// <summary>The scheduled start time, or null if it equals the actual start time.</summary>
    public Instant? Intended { get; init; }

    /// <summary>The event number or file line at which the operation starts, or 0 if there is none.</summary>
    public long BeginLine { get; init; }

    /// <summary>The event number or file line at which the operation ends, or 0 if there is none.</summary>
    public long EndLine { get; init; }

    /// <summary>Whether the line numbers refer to a history file rather than to events in a log.</summary>
    internal bool IsFromFile { get; init; }

    internal TieBreak TieBreak { get; init; }

    /// <summary>Versions that <see cref="Context"/> covers although its client neither read nor wrote them.</summary>
    internal ImmutableArray<Dot> Unread { get; init; } = [];

    /// <summary>The scheduled start time. Latency is measured from here to avoid coordinated omission.</summary>
    public Instant IntendedAt => Intended ?? Invoked;

    /// <summary>True if the operation succeeded, in which case its end time is known.</summary>
    public bool IsOk => Outcome == HistoryOutcome.Ok;

    public bool IsWrite => Kind != HistoryKind.Read;

    public bool MayHaveHappened => Outcome != HistoryOutcome.Fail;

    public bool ShowsLiveValue => LiveCount > 0;

    public int LiveCount
    {
        get
        {
            var count = 0;
            foreach (var value in Seen)
            {
                count += value.IsTombstone ? 0 : 1;
            }

            return count;
        }
    }

    /// <summary>True for a delete, and for a compare-and-set whose new value is "no value".</summary>
    internal bool RemovesValue => Kind == HistoryKind.Delete || Written is { IsTombstone: true };

    internal Moment Start => TieBreak.GetStart(Invoked);

    /// <summary>The latest moment at which the operation can take effect. Unbounded unless it succeeded.</summary>
    internal Moment End => IsOk && Returned is { } end ? TieBreak.GetEnd(end) : Moment.MaxValue;

    /// <summary>The time of <see cref="End"/>, for durations. It is too coarse to order recorded operations.</summary>
    internal long EndMicroseconds => End.Microseconds;

    internal long StartMicroseconds => Invoked.Microseconds;

    /// <summary>Returns true if this operation succeeded before the other operation started.</summary>
    internal bool Precedes(HistoryRow other) => End.IsBefore(other.Start);

    /// <summary>Returns true if this operation's context includes a write.</summary>
    internal bool Observes(HistoryRow write) => Context is { } context && KeyRows.ClockCoversWrite(context, write)
        && !(write.Written?.Dot is { } dot && Unread.Contains(dot));
}
