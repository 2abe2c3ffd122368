using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes while a node considers a peer to have the given status.</summary>
internal sealed record PeerStatusCheck(NodeId Node, NodeId Peer, PeerStatus Status) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"{Node} reports the status of {Peer} as {Status.ToString().ToLowerInvariant()}";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(GetStatus(moment) == Status, moment);

    internal override string Observe(LessonMoment moment) => $"{(this with { Status = GetStatus(moment) }).Words}.";

    private PeerStatus GetStatus(LessonMoment moment) => new NodeMemory(Node)
        .Apply(moment.Log.Where(entry => entry.What is TraceEvent.OfMembership or WorldEvent.NodeCrashed)).OpinionOf(Peer).Status;
}
