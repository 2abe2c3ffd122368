using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>Summarizes the diagram in text: the outcome of the focused operation and any stuck requests.</summary>
public static class FlowSummaryText
{
    /// <summary>Formats the summary, or returns null if the diagram has no operations.</summary>
    public static string? Format(FlowDiagramData data, Func<Key, ImmutableArray<NodeId>> getPrimaryReplicas)
    {
        return data.FocusedOperation is { } focused
            ? string.Join(
                ' ',
                new[] { FormatOutcome(focused, data.End), FormatQuorum(focused),
                    FormatFallbackNodes(focused, getPrimaryReplicas(focused.Key)),
                    FormatStuckRequests(data, focused) }.OfType<string>())
            : null;
    }

    private static string FormatOutcome(FlowOperationBar focused, Instant now) => TextTemplate.Format(
        focused.State switch
        {
            OperationState.Running => FlowText.LeadInProgress,
            OperationState.Succeeded => FlowText.LeadSucceeded,
            OperationState.Failed => FlowText.LeadFailed,
            _ => FlowText.LeadUnknown,
        },
        focused.Relation == FlowRelation.Selected ? FlowText.LeadSelected : FlowText.LeadLast,
        FlowFormatter.Format(focused),
        focused.Operation.Entry,
        ((focused.To ?? now) - focused.From + focused.ExtraLatency).TotalMilliseconds);

    private static string? FormatQuorum(FlowOperationBar focused) => focused is { State: OperationState.Succeeded, QuorumReplicas.IsEmpty: false }
        ? TextTemplate.Format(FlowText.LeadQuorum,
            TextTemplate.FormatList(focused.QuorumReplicas.Select(node => FormatReplicaName(node, focused))))
        : null;

    /// <summary>Describes which fallback nodes replaced which primary replicas, or returns null if none did.</summary>
    private static string? FormatFallbackNodes(FlowOperationBar focused, ImmutableArray<NodeId> primaries)
    {
        var (fallbacks, replaced) = (focused.ContactedReplicas.RemoveRange(primaries), primaries.RemoveRange(focused.ContactedReplicas));
        return fallbacks.IsEmpty || replaced.IsEmpty ? null : TextTemplate.Format(
            fallbacks.Length == 1 ? FlowText.LeadFallback : FlowText.LeadFallbacks, TextTemplate.FormatList(fallbacks), TextTemplate.FormatList(replaced));
    }

    private static string FormatReplicaName(NodeId node, FlowOperationBar focused) =>
        node == focused.EffectiveCoordinator ? TextTemplate.Format(FlowText.LocalCopy, node) : node.Value;

    private static string? FormatStuckRequests(FlowDiagramData data, FlowOperationBar focused)
    {
        var down = data.Spans.Where(span => span is { Kind: FlowSpanKind.Down, To: null }).Select(span => span.Node).ToHashSet();
        var awaited = data.OperationBars.Where(bar => bar.State == OperationState.Running && bar != focused)
            .Select(bar => bar.EffectiveCoordinator).Where(down.Contains).ToArray();
        return awaited.Length == 0 ? null : TextTemplate.Format(
            awaited.Length == 1 ? FlowText.LeadStuckOne : FlowText.LeadStuck, awaited.Length, TextTemplate.FormatList(awaited.Distinct()));
    }
}
