// Events about messages, disks, node lifecycle and faults, and the log entry that records an event.
using System.Text.Json.Serialization;

namespace DynamoKv.Engine.Protocol;

/// <summary>The base type of events that occur outside the node logic: in the network, disks and processes.</summary>
public closed partial record WorldEvent : TraceEvent
{
    /// <summary>A message was sent. <see cref="ArrivesAt"/> is null if the message was dropped immediately.</summary>
    public sealed record MessageSent(long Number, NodeId Sender, NodeId Receiver, Message Message, Instant? ArrivesAt) : WorldEvent;

    public sealed record MessageDelivered(long Number, NodeId Sender, NodeId Receiver) : WorldEvent;

    public sealed record MessageDropped(long Number, NodeId Sender, NodeId Receiver, DropReason Reason) : WorldEvent;

    /// <summary>The network duplicated a message. The copy has its own message number.</summary>
    public sealed record MessageDuplicated(long Number, long CopyNumber, Instant ArrivesAt) : WorldEvent;

    /// <summary>An in-flight message has a new arrival time, because it was delayed or waited for bandwidth.</summary>
    public sealed record MessageDelayed(long Number, NodeId Sender, NodeId Receiver, Instant ArrivesAt) : WorldEvent
    {
        /// <summary>The shortest wait for bandwidth that gets a caption.</summary>
        internal static readonly TimeSpan MinNoticeableWait = TimeSpan.FromMilliseconds(5);

        /// <summary>True if the message waited for bandwidth. The time may replace an estimate.</summary>
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        internal bool IsByBandwidth { get; init; }

        /// <summary>How long the message waited for bandwidth.</summary>
        [JsonInclude]
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        internal TimeSpan Waited { get; init; }
    }

    public sealed record NodeCrashed(NodeId Node, CrashLoss Loss, string Cause) : WorldEvent
    {
        /// <summary>True if a snapshot replaces the disk. The following events list the snapshot's contents.</summary>
        internal bool IsRollback { get; init; }
    }

    public sealed record NodeRestarted(NodeId Node) : WorldEvent;

    public sealed record NodePaused(NodeId Node) : WorldEvent;

    /// <summary>A paused node resumed and receives the input that arrived during the pause.</summary>
    public sealed record NodeResumed(NodeId Node) : WorldEvent;

    public sealed record FaultInjected(string Fault, string Description) : WorldEvent
    {
        /// <summary>The links that the fault blocks while active. Empty if the fault cuts no links.</summary>
        public ImmutableArray<LinkBarrier> Barriers { get; init; } = [];

        /// <summary>The link that the fault degrades, or null for other kinds of fault.</summary>
        public BadLink? Link { get; init; }

        /// <summary>The effect on a node, or null for other kinds of fault.</summary>
        [JsonInclude]
        internal NodeEffect? Effect { get; init; }

        /// <summary>The reading of the simulated clock that the fault changes, or null. Logs do not store it.</summary>
        internal ClockReading? Clock { get; init; }

        /// <summary>The effect on <see cref="Link"/>.</summary>
        [JsonInclude]
        internal LinkEffect? LinkEffect { get; init; }

        /// <summary>The affected nodes that no other property names. Logs store only the description.</summary>
        internal ImmutableArray<NodeId> OtherTargets { get; init; } = [];
    }

    public sealed record FaultHealed(string Fault) : WorldEvent
    {
        /// <summary>The reading of the simulated clock that is corrected, or null. Logs do not store it.</summary>
        internal ClockReading? Clock { get; init; }
    }

    /// <summary>A bit in a stored row was corrupted without the node's knowledge.</summary>
    public sealed record BitFlipped(NodeId Node, Key Key) : WorldEvent;

    public sealed record BatchCommitted(NodeId Node, int Inputs) : WorldEvent;
}

/// <summary>The reason that a message was not delivered.</summary>
public enum DropReason
{
    Loss,

    /// <summary>A network partition or one-way cut separates the sender from the receiver.</summary>
    Partition,

    ReceiverDown,

    /// <summary>The message was dropped on purpose.</summary>
    ByHand,
}

/// <summary>The state that a node loses in a crash.</summary>
public enum CrashLoss
{
    /// <summary>The process dies. A batch being written reaches the disk but is not acknowledged.</summary>
    Memory,

    /// <summary>The power fails. A batch being written is lost.</summary>
    Unsynced,

    /// <summary>The entire disk is lost.</summary>
    Disk,
}

/// <summary>
/// An event log entry. Entries are numbered from 1, and <see cref="Cause"/> is the number of the entry that caused this
/// event, or 0. <c>Node</c> is null for events that occur outside any node.
/// </summary>
public sealed record LogEntry(long Number, Instant At, NodeId? Node, long Cause, TraceEvent What)
{
    /// <summary>
    /// The delay between the event and its log timestamp. Log timestamps never decrease, but events from a busy member
    /// of a real cluster can arrive late.
    /// </summary>
    public TimeSpan Lag { get; init; }

    /// <summary>The time at which the event actually occurred. Use this value to measure durations.</summary>
    public Instant HappenedAt => At + -Lag;
}
