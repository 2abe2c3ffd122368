namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Builds the sequence diagram of a request from its log entries.</summary>
internal static class RequestFlowBuilder
{
    /// <param name="lifecycle">The events since the request's arrival at which a node stopped or started.</param>
    public static RequestFlow Build(
        TracedRequest traced, ClientMark client, QuorumMeter? meter, RequestReplicas replicas,
        List<LogEntry> lifecycle, IClusterSession session, Instant now)
    {
        var snapshot = traced.InitialSnapshot ??=
            session.SnapshotAt(Math.Max(traced.Entries[0].Number, session.FirstEvent));
        double Since(Instant time) => Math.Max(0, (time - traced.Entries[0].HappenedAt).TotalMilliseconds);
        ImmutableArray<RequestFlow.Milestone> Mark(Func<TraceEvent, string?> describe) =>
        [
            .. from entry in traced.Entries
               let text = describe(entry.What)
               where text is not null && entry.Node is not null
               select new RequestFlow.Milestone(entry.Node!.Value, Since(entry.HappenedAt), text),
        ];

        var response = traced.Entries.Find(entry => entry.What is TraceEvent.ClientAnswered);
        double? respondedAt = response is null ? null : Since(response.HappenedAt);
        var flow = new RequestFlow(
            traced.Request, client, meter, traced.Entries[0].HappenedAt, traced.IsAbandoned ? null : respondedAt)
        {
            LostResponseAt = traced.IsAbandoned ? respondedAt : null,
            Arrows =
                [.. CollectMessages(traced.Entries), .. traced.Hints.Select(one => one.Attempt).OfType<FlowMessage>()],
            Handoffs =
            [
                .. traced.Hints.Select(hint => RequestHandoff.Create(
                    hint, snapshot.Nodes.GetValueOrDefault(hint.Target)?.Condition, lifecycle, Since)),
            ],
            Stores = Mark(what => what switch
            {
                TraceEvent.VersionsStored { Reason: StoreReason.Repaired } => FlowText.MarkRepaired,
                TraceEvent.VersionsStored => FlowText.MarkStores,
                TraceEvent.HintKept hint => TextTemplate.Format(FlowText.MarkHint, hint.Target),
                _ => null,
            }),
            Repairs =
            [
                .. from entry in traced.Entries
                   let stored = entry.What as TraceEvent.VersionsStored
                   where stored is { Reason: StoreReason.Repaired, Versions.HasLiveValue: true }
                   select (entry.Node!.Value, Since(entry.HappenedAt),
                       ClientMarkBuilder.FormatValues(stored.Versions, traced, now)),
            ],
            Counts = Mark(what => what is TraceEvent.AnswerCounted { IsSuccess: true } counted
                && counted.Reached <= Math.Max(counted.Required, meter is { IsJoint: true } ? meter.Required : 0)
                ? TextTemplate.Format("{0}", counted.Reached)
                : null),
        };
        return flow with { Lanes = [.. CreateLanes(flow, traced, replicas, snapshot, session)] };
    }

    public static FlowMessage CreateMessage(WorldEvent.MessageSent sent, LogEntry entry) =>
        CreateMessage(sent.Number, sent.Sender, sent.Receiver, MessageStyles.GetStyle(sent.Message), entry) with
        {
            ArrivesAt = sent.ArrivesAt,
            State = sent.ArrivesAt is null ? FlowMessageState.Dropped : FlowMessageState.InFlight,
        };

    /// <summary>Returns the message after an event, or the same instance if the event is not about it.</summary>
    public static FlowMessage UpdateMessage(FlowMessage message, LogEntry entry) => entry.What switch
    {
        WorldEvent.MessageDelayed delayed when delayed.Number == message.Number =>
            message with { ArrivesAt = delayed.ArrivesAt },
        WorldEvent.MessageDelivered delivered when delivered.Number == message.Number =>
            message with { EndAt = entry.At, State = FlowMessageState.Delivered },
        WorldEvent.MessageDropped dropped when dropped.Number == message.Number =>
            message with { EndAt = entry.At, State = FlowMessageState.Dropped, DropReason = dropped.Reason },
        _ => message,
    };

    private static FlowMessage CreateMessage(
        long number, NodeId sender, NodeId receiver, MessageStyle style, LogEntry entry) =>
        new(number, sender, receiver, MessageStyles.GetShortName(style), style, entry.Number, entry.At);

    private static IEnumerable<FlowMessage> CollectMessages(List<LogEntry> entries) => entries
        .Select(entry => entry.What switch
        {
            WorldEvent.MessageSent sent => entries.Aggregate(CreateMessage(sent, entry), UpdateMessage),
            WorldEvent.MessageSeen seen =>
                CreateMessage(seen.Number, seen.Node, seen.Receiver, MessageStyles.GetStyle(seen.What), entry) with
                {
                    SentAt = entries.Find(cause => cause.Number == entry.Cause)?.HappenedAt ?? seen.LeftAt,
                    EndAt = entry.HappenedAt,
                    State = FlowMessageState.Delivered,
                },
            _ => null,
        })
        .OfType<FlowMessage>().OrderBy(message => message.Number);

    private static IEnumerable<RequestFlow.Participant> CreateLanes(
        RequestFlow flow, TracedRequest traced, RequestReplicas replicas, ClusterSnapshot snapshot, IClusterLog log)
    {
        var entry = traced.Request.Operation.Entry;
        NodeId[] contacted =
        [
            entry, traced.Coordinator ?? entry, .. traced.Chosen,
            .. flow.Arrows.SelectMany(arrow => new[] { arrow.Sender, arrow.Receiver }),
            .. flow.Stores.Concat(flow.Counts).Select(mark => mark.Node),
            .. flow.Handoffs.Select(handoff => handoff.Target),
        ];
        foreach (var node in contacted.Union(replicas.Primaries))
        {
            // The lane of a hint's target shows when the node was absent.
            var condition = snapshot.Nodes.GetValueOrDefault(node)?.Condition;
            var isAbsent = condition is NodeCondition.Down or NodeCondition.Paused or NodeCondition.Silent
                && !flow.Handoffs.Any(handoff => handoff.Target == node);
            var skip = replicas.Owners.Except(replicas.Spares).Contains(node)
                ? FindSkipReason(flow, traced, node, log)
                : null;
            var isUncontacted = traced.Coordinator is not null && Array.IndexOf(contacted, node) < 0;
            var role = isAbsent
                ? TextTemplate.Format(FlowText.RoleWas, NodeConditionFormatter.GetLabel(condition!.Value))
                : node == traced.Coordinator ? FlowText.RoleCoordinator
                : replicas.Spares.Contains(node) && !traced.HasSentGetTo(node) ? FlowText.RoleNotAsked
                : skip is not null ? FlowText.RoleSkipped
                : isUncontacted ? replicas.IsHedged ? FlowText.RoleNotAsked : FlowText.RoleSkipped
                : replicas.Replaced.ContainsKey(node) ? FlowText.RoleFallback
                : replicas.Owners.Contains(node) || traced.Chosen.Contains(node) ? FlowText.RoleReplica
                : node == entry ? FlowText.RoleEntry
                : traced.Coordinator is null ? FlowText.RoleReplica
                : FlowText.RoleFallback;
            yield return new(node, NodeStyle.ForNode(snapshot, node), role, isAbsent) { Skip = skip };
        }
    }

    private static SkipReason? FindSkipReason(RequestFlow flow, TracedRequest traced, NodeId replica, IClusterLog log)
    {
        // A hedged read or a retry can ask a replica that the coordinator did not choose at first.
        var wasAsked = traced.Chosen.Contains(replica) || flow.Arrows.Any(arrow =>
            arrow.Sender == traced.Coordinator && arrow.Receiver == replica && arrow.Style != MessageStyle.Handoff);
        if (wasAsked || traced.Coordinator is not { } coordinator)
        {
            return null;
        }

        traced.CoordinatorView ??= log.SnapshotAt(traced.CoordinatedAt).Nodes.GetValueOrDefault(coordinator);
        return traced.CoordinatorView is { } view ? SkipReason.Find(view, replica) : null;
    }
}
