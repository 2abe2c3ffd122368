namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A link between two nodes in the topology view, with its state and display text.</summary>
public sealed record TopologyLink(NodeId First, NodeId Second, TopologyLinkState State)
{
    /// <summary>The node that receives no messages, if the link fails in only one direction.</summary>
    public NodeId? BlockedReceiver { get; init; }

    /// <summary>The node that confirms it receives messages, if the other node has not reported yet.</summary>
    public NodeId? ConfirmedReceiver { get; init; }

    /// <summary>The node whose failure to respond makes the link state unknown, if any.</summary>
    public NodeId? UnresponsiveNode { get; init; }

    /// <summary>The measured round-trip time, or null if it has not been measured.</summary>
    public TimeSpan? RoundTrip { get; init; }

    /// <summary>True if either node is unresponsive to all peers, so its status replaces the link's label.</summary>
    public bool HasUnresponsiveEndpoint { get; init; }

    public string Id => $"{First}:{Second}";

    public string Name => TextTemplate.Format(TopologyText.Link, First, Second);

    public string StateDescription => State switch
    {
        TopologyLinkState.Open => TopologyText.Up,
        TopologyLinkState.Slow => TopologyText.Slow,
        TopologyLinkState.OneWay => TextTemplate.Format(TopologyText.OneWay, BlockedReceiver, BlockedReceiver == First ? Second : First),
        TopologyLinkState.Silent => TextTemplate.Format(TopologyText.Unresponsive, BlockedReceiver, BlockedReceiver == First ? Second : First),
        TopologyLinkState.Cut => TopologyText.Cut,
        TopologyLinkState.Down => TopologyText.Down,
        TopologyLinkState.Fresh => TopologyText.NotContacted,
        TopologyLinkState.Asked when ConfirmedReceiver is null => TopologyText.Pending,
        _ when ConfirmedReceiver is null =>
            UnresponsiveNode is null ? TopologyText.Unknown : TextTemplate.Format(TopologyText.UnresponsiveUnknown, UnresponsiveNode, UnresponsiveNode == First ? Second : First),
        _ => TextTemplate.Format(State == TopologyLinkState.Asked ? TopologyText.ReversePending : TopologyText.ReverseUnknown, ConfirmedReceiver, ConfirmedReceiver == First ? Second : First),
    };

    public string RoundTripText => RoundTrip is { } time ? TextTemplate.Format(TopologyText.Time, time.TotalMilliseconds) : TopologyText.NoTime;

    /// <summary>The latency and loss of the directions that are not cut. Empty if they are unknown.</summary>
    public string QualityText => Forward == Back ? Forward.Describe() : string.Join(
        "; ", new[] { (From: First, To: Second, Quality: Forward), (From: Second, To: First, Quality: Back) }
            .Where(way => way.Quality.Describe().Length > 0)
            .Select(way => TextTemplate.Format(TopologyText.DirectionSign, way.From, way.To, way.Quality.Describe())));

    public string Description => (RoundTrip is null ? QualityText : RoundTripText) is { Length: > 0 } quality
        ? $"{StateDescription} ({quality})"
        : StateDescription;

    /// <summary>The direction from <see cref="First"/> to <see cref="Second"/>.</summary>
    internal LinkQuality Forward { get; init; }

    internal LinkQuality Back { get; init; }

    internal bool IsBlocked => Forward.IsCut || Back.IsCut;

    /// <summary>What the nodes of a live cluster report about a link that is not cut, or null for no label.</summary>
    internal string? Report => State switch
    {
        _ when HasUnresponsiveEndpoint => null,
        TopologyLinkState.Unknown => TopologyText.UnknownSign,
        TopologyLinkState.Asked or TopologyLinkState.Fresh => TopologyText.PendingSign,
        _ => RoundTrip is null ? null : RoundTripText,
    };

    internal bool Touches(NodeId node) => First == node || Second == node;
}
