using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// The one-way time of a quorum message, from its sending until the receiver starts to process it. The time includes
/// the latency that the scenario adds.
/// </summary>
internal readonly record struct MessageTransit(
    long SentTimestamp, NodeId Sender, NodeId Receiver, MessageLeg Leg, TimeSpan Duration)
{
    /// <summary>Pairs the two ends of each message. Lost and retransmitted messages are omitted.</summary>
    public static IReadOnlyList<MessageTransit> Match(IEnumerable<NodeTrace> traces) =>
    [
        .. from sample in traces.SelectMany(trace => trace.Messages)
           orderby sample.Timestamp
           group sample by (sample.Sender, sample.Receiver, sample.Leg, sample.Id) into message
           let ends = message.ToList()
           where ends is [{ IsSent: true }, _, ..] && ends.Count(end => end.IsSent) == 1
           select new MessageTransit(
               ends[0].Timestamp, message.Key.Sender, message.Key.Receiver, message.Key.Leg,
               TimeProvider.System.GetElapsedTime(ends[0].Timestamp, ends[1].Timestamp)),
    ];
}
