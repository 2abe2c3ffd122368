namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>The hinted handoff of a write to one replica. Times are milliseconds since the write arrived.</summary>
/// <param name="RemovedAt">The time at which the fallback node removed or lost the hint, if it has.</param>
/// <param name="Outages">The intervals before the delivery in which the replica was not running.</param>
internal sealed record RequestHandoff(
    NodeId Holder, NodeId Target, double KeptAt, double? DeliveredAt, double? RemovedAt,
    ImmutableArray<RequestHandoff.Outage> Outages)
{
    /// <summary>The time at which the replica last started running again, or null if it has not.</summary>
    public double? ReturnedAt => Outages is [.., var last] ? last.To : null;

    public string Summary => TextTemplate.Format(
        DeliveredAt is null ? RemovedAt is null ? FlowText.HandoffPending : FlowText.HandoffRemoved
            : Outages.IsEmpty ? FlowText.HandoffDelivered
            : FlowText.HandoffAfterOutage,
        Holder, Target, Outages is [.., var last] ? last.Label : "");

    /// <param name="initial">The replica's condition when the write arrived.</param>
    /// <param name="lifecycle">The events since then at which a node stopped or started running.</param>
    public static RequestHandoff Create(
        TracedHint hint, NodeCondition? initial, IEnumerable<LogEntry> lifecycle, Func<Instant, double> since)
    {
        double? GetTime(LogEntry? entry) => entry is null ? null : since(entry.HappenedAt);
        List<Outage> outages = initial is NodeCondition.Down or NodeCondition.Paused or NodeCondition.Silent
            ? [new(initial.Value, 0, null)]
            : [];
        var end = (hint.Delivery ?? hint.Removal)?.Number ?? long.MaxValue;
        foreach (var entry in lifecycle.Where(entry => entry.Node == hint.Target && entry.Number < end))
        {
            if (outages is [.., { To: null } open])
            {
                outages[^1] = open with { To = GetTime(entry) };
            }

            if (entry.What is WorldEvent.NodeCrashed or WorldEvent.NodePaused)
            {
                var condition = entry.What is WorldEvent.NodeCrashed ? NodeCondition.Down : NodeCondition.Paused;
                outages.Add(new(condition, since(entry.HappenedAt), null));
            }
        }

        return new(
            hint.Holder, hint.Target, since(hint.KeptAt), GetTime(hint.Delivery), GetTime(hint.Removal), [.. outages]);
    }

    /// <summary>An interval in which a node was not running. The end is null if the log does not have it.</summary>
    internal sealed record Outage(NodeCondition Condition, double From, double? To)
    {
        public string Label => NodeConditionFormatter.GetLabel(Condition);

        public string EndLabel => Condition == NodeCondition.Paused ? FlowText.MarkResumes : FlowText.MarkRestarts;
    }
}
