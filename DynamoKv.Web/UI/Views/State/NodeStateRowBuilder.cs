using DynamoKv.Engine.Projections.States;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>Builds the rows that describe a node's state, using only the event log and cluster options.</summary>
internal static class NodeStateRowBuilder
{
    /// <summary>Returns the rows in the order of their group headings.</summary>
    public static IReadOnlyList<NodeStateRow> Build(NodeView view, NodeMemory memory, IEnumerable<NodeId> nodes, NodeOptions options, Instant now) =>
    [
        .. BuildOperationRows(memory),
        .. BuildHintRows(view, now),
        .. BuildStorageRows(view, memory),
        .. BuildRepairRows(memory),
        .. NodeTimerRows.Build(view, memory, options, now),
        .. BuildLifecycleRows(view, memory, now),
        .. nodes.Where(node => node != view.Id).Select(node => BuildPeerRow(memory.OpinionOf(node), node, options, now)),
    ];

    private static IEnumerable<NodeStateRow> BuildLifecycleRows(NodeView view, NodeMemory memory, Instant now)
    {
        yield return CreateRow(StateText.GroupStatus, StateText.Condition, $"{NodeConditionFormatter.GetIcon(view)} {NodeConditionFormatter.GetLabel(view)}");
        yield return CreateRow(StateText.GroupStatus, StateText.Incarnation, TextTemplate.Format("{0}", view.Incarnation));
        yield return CreateRow(
            StateText.GroupStatus, StateText.Started, view.StartedAt is { } start ? StateLabels.FormatTimeAgo(start, now) : "–");
        if (!memory.Members.IsDefaultOrEmpty)
        {
            yield return CreateRow(StateText.GroupStatus, StateText.Ring, TextTemplate.Format(StateText.Epoch, TextTemplate.FormatList(memory.Members), memory.Epoch));
        }

        if (!memory.Next.IsDefaultOrEmpty)
        {
            yield return CreateRow(StateText.GroupStatus, StateText.RingNext, TextTemplate.FormatList(memory.Next));
        }
    }

    private static NodeStateRow BuildPeerRow(PeerOpinion peerState, NodeId peer, NodeOptions options, Instant now)
    {
        var parts = new List<string> { FormatPeerStatus(peerState, options, now) };
        if (peerState.PassedBySince is { } since)
        {
            parts.Add(TextTemplate.Format(StateText.Excluded, StateLabels.FormatElapsed(since, now)));
        }

        if (peerState.Phase is { } phase)
        {
            parts.Add(LogEventFormatter.FormatEnum(phase));
        }

        return CreateRow(StateText.GroupPeers, peer.Value, string.Join("; ", parts));
    }

    private static string FormatPeerStatus(PeerOpinion peerState, NodeOptions options, Instant now) => peerState.Since is not { } since ? StateText.MemberUnknown
        : peerState.Phi is { } phi && options.Gossip is { DownAfter: null }
            ? TextTemplate.Format(
                StateText.PhiAt, StateLabels.FormatStatus(peerState.Status), StateLabels.FormatElapsed(since, now), phi,
                DurationText.Exact(peerState.Silence ?? TimeSpan.Zero))
            : TextTemplate.Format(StateText.Since, StateLabels.FormatStatus(peerState.Status), StateLabels.FormatElapsed(since, now));

    private static IEnumerable<NodeStateRow> BuildOperationRows(NodeMemory memory) => memory.Operations.Select(operation => CreateRow(
        StateText.GroupOperations,
        TextTemplate.Format(StateText.Operation, operation.Operation, LogEventFormatter.FormatEnum(operation.Kind)) + " " + operation.Key,
        operation.IsCoordinated ? TextTemplate.Format(StateText.Coordinating, operation.Reached, operation.Required, TextTemplate.FormatList(operation.Replicas))
            : operation.ForwardedTo is { } coordinator ? TextTemplate.Format(StateText.Forwarded, coordinator)
            : StateText.Received));

    private static IEnumerable<NodeStateRow> BuildHintRows(NodeView view, Instant now) => view.KeptHints.Select(hints => CreateRow(
        StateText.GroupHints, TextTemplate.Format(StateText.HintsOf, hints.Target),
        TextTemplate.Format(StateText.HintsValue, hints.Count, StateLabels.FormatElapsed(hints.Oldest, now))));

    private static IEnumerable<NodeStateRow> BuildStorageRows(NodeView view, NodeMemory memory)
    {
        yield return CreateRow(StateText.GroupDisk, StateText.RowsOnDisk, TextTemplate.Format("{0:N0}", view.KeyCount));
        yield return CreateRow(StateText.GroupDisk, StateText.Tombstones, TextTemplate.Format("{0:N0}", view.TombstoneCount));
        yield return CreateRow(StateText.GroupDisk, StateText.Siblings, TextTemplate.Format(
            view.IsWhole ? "{0:N0}" : StateText.AmongObserved, view.Rows.Values.Count(row => row.Count > 1), view.Rows.Count));
        yield return CreateRow(StateText.GroupDisk, StateText.Buffered, TextTemplate.Format("{0}", view.Buffered.Count));
        yield return CreateRow(StateText.GroupDisk, StateText.CorruptRows, TextTemplate.FormatList(memory.Damaged));
        yield return CreateRow(StateText.GroupDisk, StateText.Removed, TextTemplate.Format("{0}", memory.Counts.Removed));
        yield return CreateRow(StateText.GroupDisk, StateText.RejectedWrites, TextTemplate.Format("{0}", memory.Counts.Refused));
    }

    private static IEnumerable<NodeStateRow> BuildRepairRows(NodeMemory memory)
    {
        var paused = new List<string>();
        if (memory.IsAntiEntropyPaused)
        {
            paused.Add(StateText.AntiEntropy);
        }

        if (memory.AreTransfersPaused)
        {
            paused.Add(StateText.Transfers);
        }

        yield return CreateRow(StateText.GroupRepair, StateText.Trees, memory.AreTreesReady switch
        {
            true => StateText.TreesReady,
            false => StateText.TreesBuilding,
            null => StateText.TreesUnknown,
        });
        yield return CreateRow(StateText.GroupRepair, StateText.Comparing, memory.ComparesWith?.Value ?? StateText.NoNodes);
        yield return CreateRow(StateText.GroupRepair, StateText.ReceivingFrom, memory.TakesFrom.IsEmpty ? StateText.NoNodes : TextTemplate.FormatList(memory.TakesFrom));
        yield return CreateRow(StateText.GroupRepair, StateText.Paused, paused.Count == 0 ? StateText.NoItems : TextTemplate.FormatList(paused));
    }

    private static NodeStateRow CreateRow(string group, string name, string value) => new(group, name, value);
}
