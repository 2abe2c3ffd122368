namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>The coordinator's progress toward the quorum of one request.</summary>
/// <param name="Required">R or W. While the replicas change, the number of responses that it took.</param>
/// <param name="Slots">One slot per replica. Filled slots come first, in order of arrival.</param>
public sealed record QuorumMeter(NodeId Coordinator, bool IsRead, int Required, ImmutableArray<QuorumSlot> Slots)
{
    public bool IsReached { get; init; }

    public bool HasFailed { get; init; }

    /// <summary>True if the request needs a quorum of both the old and the new replicas.</summary>
    public bool IsJoint { get; init; }

    /// <summary>The quorum size, such as "W = 2".</summary>
    public string Threshold => TextTemplate.Format(IsRead ? RingText.QuorumRead : RingText.QuorumWrite, Required);

    public string Status =>
        HasFailed ? RingText.QuorumFailed : IsReached ? RingText.QuorumReached : RingText.QuorumWaiting;

    public string Summary => TextTemplate.Format(
        IsRead ? RingText.QuorumReadSummary : RingText.QuorumWriteSummary,
        Coordinator, Threshold, Slots.Count(slot => slot.IsFilled), Slots.Length, Status);

    public string Description => $"{Summary} {string.Join("; ", Slots.Select(slot => slot.Description))}.";
}
