// What one node process recorded during a real run. All timestamps are from TimeProvider.System.GetTimestamp(), which
// every process on the machine shares and which clock faults do not affect.
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Hosting;

/// <summary>The contents of one trace file, each list in time order.</summary>
/// <param name="Commits">The commits that wrote to the disk.</param>
/// <param name="Messages">The quorum messages that the node sent and received.</param>
internal sealed record NodeTrace(
    IReadOnlyList<TimedTraceEvent> Events, IReadOnlyList<CommitSample> Commits, IReadOnlyList<MessageSample> Messages);

/// <summary>A trace event, timestamped after the commit of its batch.</summary>
internal readonly record struct TimedTraceEvent(long Timestamp, TraceEvent Event);

/// <summary>The end and duration of a commit, including the scenario's disk latency and any slow-disk fault.</summary>
internal readonly record struct CommitSample(long Timestamp, TimeSpan Duration);

/// <summary>The sending of a message, or the start of its processing by the receiver.</summary>
/// <param name="Id">Equal for both ends of a message. Retransmissions and duplicates may share it.</param>
internal readonly record struct MessageSample(
    long Timestamp, bool IsSent, NodeId Sender, NodeId Receiver, MessageLeg Leg, long Id);
