using DynamoKv.Web.UI.Shared.Board;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>A link between two nodes in the topology view, with its state and display text.</summary>
public sealed record TopologyLink(NodeId First, NodeId Second, TopologyLinkState State) : BoardLink(FormatId(First, Second), First.Value, Second.Value)
{
    /// <summary>The node that receives no messages, if the link fails in only one direction.</summary>
    public NodeId? BlockedReceiver { get; init; }

    /// <summary>The node that confirms it receives messages, if the other node has not reported yet.</summary>
    public NodeId? ConfirmedReceiver { get; init; }

    /// <summary>The node whose failure to respond makes the link state unknown, if any.</summary>
    public NodeId? UnresponsiveNode { get; init; }

    /// <summary>The measured round-trip time, or null if it has not been measured.</summary>
    public TimeSpan? RoundTrip { get; init; }

    /// <summary>True if the link crosses the partition line, in which case the link needs no "cut" label.</summary>
    public bool CrossesPartition { get; init; }

    /// <summary>True if either node is unresponsive to all peers, so its status replaces the link's label.</summary>
    public bool HasUnresponsiveEndpoint { get; init; }

    public bool IsSelected { get; init; }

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

    /// <summary>The label drawn on the link, or null if the link needs no label.</summary>
    public string? Label => State switch
    {
        TopologyLinkState.Cut => CrossesPartition ? null : TopologyText.CutSign,
        _ when HasUnresponsiveEndpoint => null,
        TopologyLinkState.OneWay or TopologyLinkState.Silent => TextTemplate.Format(TopologyText.OneWaySign, BlockedReceiver == First ? Second : First, BlockedReceiver),
        TopologyLinkState.Slow => TopologyText.SlowSign,
        TopologyLinkState.Unknown => TopologyText.UnknownSign,
        TopologyLinkState.Asked or TopologyLinkState.Fresh => TopologyText.PendingSign,
        TopologyLinkState.Open when RoundTrip is not null => RoundTripText,
        _ => null,
    };

    public static string FormatId(NodeId one, NodeId other) => $"{one}:{other}";
}
