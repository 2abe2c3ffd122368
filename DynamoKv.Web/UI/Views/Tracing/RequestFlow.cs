namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>One request as a sequence diagram. Numeric times are milliseconds since the request arrived.</summary>
/// <param name="RespondedAt">The time at which the client received the response, or null if it has none.</param>
internal sealed record RequestFlow(
    ClientRequest Request, ClientMark Client, QuorumMeter? Quorum, Instant StartedAt, double? RespondedAt)
{
    /// <summary>The time at which the entry node sent a response that the client never received, or null.</summary>
    public double? LostResponseAt { get; init; }

    public ImmutableArray<Participant> Lanes { get; init; } = [];

    public ImmutableArray<FlowMessage> Arrows { get; init; } = [];

    /// <summary>The moments at which a node stored the value or a hint.</summary>
    public ImmutableArray<Milestone> Stores { get; init; } = [];

    /// <summary>The moments at which the coordinator counted a response toward the quorum.</summary>
    public ImmutableArray<Milestone> Counts { get; init; } = [];

    /// <summary>The values that each replica held after a read repair.</summary>
    public ImmutableArray<(NodeId Node, double At, ImmutableArray<RequestValue> Values)> Repairs { get; init; } = [];

    /// <summary>The responses to a read, each with the time at which its replica read the key.</summary>
    public IEnumerable<(QuorumSlot Slot, double At)> Reads =>
        from slot in Quorum?.Slots ?? []
        where !slot.Values.IsEmpty
        let style = slot.Node == Quorum!.Coordinator ? MessageStyle.ReplicaRead : MessageStyle.Response
        from sent in Arrows.Where(arrow => arrow.Sender == slot.Node && arrow.Style == style).Take(1)
        select (slot, GetStart(sent));

    public ImmutableArray<RequestHandoff> Handoffs { get; init; } = [];

    /// <summary>The moments at which the target of a hint stopped, started again or received the hint.</summary>
    public IEnumerable<Milestone> HandoffEvents => Handoffs.SelectMany(handoff => handoff.Outages
        .SelectMany(one => new (double? At, string Text)[] { (one.From, one.Label), (one.To, one.EndLabel) })
        .Append((At: handoff.DeliveredAt, Text: TextTemplate.Format(FlowText.MarkHintReceived, handoff.Holder)))
        .Where(mark => mark.At is not null).Select(mark => new Milestone(handoff.Target, mark.At!.Value, mark.Text)))
        .Distinct();

    /// <summary>The intervals in which something happens.</summary>
    public IEnumerable<(double Start, double End)> Activity => Arrows.Select(arrow => (GetStart(arrow), GetEnd(arrow)))
        .Concat(Stores.Concat(Counts).Select(mark => mark.At).Append(RespondedAt ?? LostResponseAt ?? 0)
            .Concat(Handoffs.SelectMany(one => new[] { one.ReturnedAt, one.DeliveredAt, one.RemovedAt })
                .OfType<double>())
            .Select(time => (time, time)));

    /// <summary>The outcome and its explanation. A delivered hint replaces the report of a success.</summary>
    public string Summary => string.Join(' ', Handoffs.Select(one => one.Summary).Prepend(Client.StaleReadNote)
        .Prepend(Quorum is { IsReached: true } && !Client.HasFailed && Handoffs.Any(one => one.DeliveredAt is not null)
            ? null
            : Outcome)
        .Append(Quorum is { IsJoint: true } ? FlowText.JointQuorum : null).OfType<string>());

    private string Outcome => TextTemplate.Format(
        Client.IsWaiting ? FlowText.RequestRunning
            : LostResponseAt is not null ? FlowText.RequestResponseLost
            : RespondedAt is null ? FlowText.RequestAbandoned
            : Client.HasFailed ? FlowText.RequestFailed
            : Client.IsStale ? FlowText.RequestStale
            : FlowText.RequestSucceeded,
        ClientDisplayName.Format(Client.Name), Client.Request, Math.Round(RespondedAt ?? 0, RespondedAt < 10 ? 1 : 0));

    public double GetStart(FlowMessage message) =>
        Math.Clamp((message.SentAt - StartedAt).TotalMilliseconds, 0, GetEnd(message));

    public double GetEnd(FlowMessage message) =>
        Math.Max(0, ((message.EndAt ?? message.ArrivesAt ?? message.SentAt) - StartedAt).TotalMilliseconds);

    /// <summary>A node that takes part in the request.</summary>
    internal sealed record Participant(NodeId Node, NodeStyle Style, string Role, bool IsAbsent)
    {
        /// <summary>Why the coordinator skipped this replica, or null if it did not or the log has no reason.</summary>
        public SkipReason? Skip { get; init; }
    }

    /// <summary>A labeled event on a participant's lane.</summary>
    internal sealed record Milestone(NodeId Node, double At, string Text);
}
