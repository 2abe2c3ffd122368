namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Why a coordinator did not send a request to a replica, according to the coordinator's own log.</summary>
/// <param name="Sentence">The reason in full, for the table and for screen readers.</param>
/// <param name="Note">The reason as a note on the replica's lane.</param>
/// <param name="ShortNote">The note for a narrow picture.</param>
internal sealed record SkipReason(string Sentence, string Note, string ShortNote)
{
    /// <summary>Returns null if the log does not show that the coordinator avoided the replica.</summary>
    /// <param name="coordinator">The coordinator's state when it chose the replicas.</param>
    public static SkipReason? Find(NodeView coordinator, NodeId replica)
    {
        if (!coordinator.AvoidedPeers.Contains(replica))
        {
            return null;
        }

        // A real node reports which peers it avoids, but not why. In a simulation, the failure detector comes first,
        // because a suspicion can expire without an event.
        var (cause, shortNote) = coordinator.Told is not null ? (FlowText.SkipReported, FlowText.SkipReportedShort)
            : coordinator.MarkedDown.Contains(replica) ? (FlowText.SkipHeartbeat, FlowText.SkipHeartbeatShort)
            : (FlowText.SkipTimeout, FlowText.SkipTimeoutShort);
        var note = TextTemplate.Format(cause, coordinator.Id);
        return new(TextTemplate.Format(FlowText.SkipSentence, replica, note), note, shortNote);
    }
}
