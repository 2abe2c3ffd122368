namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Determines the state of each link from the injected faults and, in a live cluster, from reports.</summary>
internal sealed class TopologyLinkReader
{
    private readonly ViewContext _context;
    private readonly ClusterSnapshot _snapshot;
    private readonly NetworkSides _sides;
    private readonly LinkQualityModel _qualities;
    // Nodes that all peers report as unresponsive. Their links need no label.
    private readonly ImmutableHashSet<NodeId> _unresponsiveNodes;

    public TopologyLinkReader(ViewContext context, ClusterSnapshot snapshot, NetworkSides sides)
    {
        (_context, _snapshot, _sides) = (context, snapshot, sides);
        _qualities = new LinkQualityModel(context.IsLive ? null : context.Session.Scenario, snapshot);
        _unresponsiveNodes =
            [.. snapshot.Nodes.Keys.Where(node => IsSilent(node) && GetPeerObservations(node).Distinct().Count() <= 1)];
    }

    public ImmutableArray<TopologyLink> ReadAll()
    {
        var nodes = _snapshot.Nodes.Keys.ToArray();
        return [.. nodes.SelectMany((one, index) => nodes.Skip(index + 1).Select(other => Read(one, other)))];
    }

    private TopologyLink Read(NodeId one, NodeId other)
    {
        var (forward, back) = (IsReceiving(one, other), IsReceiving(other, one));
        var state = GetState(one, other, forward, back);
        var isMute = _unresponsiveNodes.Contains(one) || _unresponsiveNodes.Contains(other);

        // A node that is down or mute explains why its peers receive nothing, so their reports show no cut.
        LinkQuality GetQuality(NodeId sender, NodeId receiver, bool? isReceiving) =>
            _sides.IsCut(sender, receiver)
            || (isReceiving == false && !isMute && state != TopologyLinkState.Down)
                ? LinkQuality.Cut
                : _qualities.GetQuality(sender, receiver);
        var isMeasured = _context.IsLive && _context.State.IsAtHead && state == TopologyLinkState.Open;
        return new TopologyLink(one, other, state)
        {
            Forward = GetQuality(one, other, forward),
            Back = GetQuality(other, one, back),
            BlockedReceiver = state is not (TopologyLinkState.OneWay or TopologyLinkState.Silent) ? null
                : forward == false ? other : one,
            UnresponsiveNode = state != TopologyLinkState.Unknown || IsSilent(one) == IsSilent(other) ? null
                : IsSilent(one) ? one : other,
            ConfirmedReceiver = state is not (TopologyLinkState.Asked or TopologyLinkState.Unknown) ? null
                : forward == true ? other : back == true ? one : null,
            RoundTrip = isMeasured ? GetRoundTripTime(one, other) ?? GetRoundTripTime(other, one) : null,
            HasUnresponsiveEndpoint = isMute,
        };
    }

    private TopologyLinkState GetState(NodeId one, NodeId other, bool? forward, bool? back) => (forward, back) switch
    {
        (false, false) => TopologyLinkState.Cut,
        _ when IsDown(one) || IsDown(other) => TopologyLinkState.Down,
        (false, null) or (null, false) => TopologyLinkState.Silent,
        (null, _) or (_, null) => IsAwaitingReport(one) || IsAwaitingReport(other) ? TopologyLinkState.Asked
            : HasReported(one) && HasReported(other) ? TopologyLinkState.Fresh
            : TopologyLinkState.Unknown,
        (true, true) => (_qualities.FindFault(one, other) ?? _qualities.FindFault(other, one)) is null
            ? TopologyLinkState.Open
            : TopologyLinkState.Slow,
        _ => TopologyLinkState.OneWay,
    };

    private bool IsDown(NodeId node) => _snapshot.Nodes[node].Condition == NodeCondition.Down;

    /// <summary>Returns the round-trip time that one node measured to another, or null if it is unavailable.</summary>
    private TimeSpan? GetRoundTripTime(NodeId one, NodeId other) =>
        _context.Session.GetNodeStatus(one)?.Membership.Members
            .FirstOrDefault(member => member.Record.Id == other)?.AnswerTime
        ?? (one == _context.Session.Self ? _context.Session.GetRoundTripTime(other) : null);

    private bool HasReported(NodeId node) => _snapshot.Nodes[node] is { Condition: NodeCondition.Up, Told: not null };

    private bool IsSilent(NodeId node) => _snapshot.Nodes[node].Condition == NodeCondition.Silent;

    private IEnumerable<bool?> GetPeerObservations(NodeId node) =>
        _snapshot.Nodes.Values.Where(other => other.Condition == NodeCondition.Up)
            .Select(other => IsReceiving(node, other.Id));

    private bool IsAwaitingReport(NodeId node) => NodeConditionFormatter.IsAwaitingFirstStatus(_snapshot.Nodes[node]);

    /// <summary>
    /// Returns whether the receiver gets the sender's messages, or null if unknown. A simulation checks the injected
    /// faults; a live cluster relies on the receiver's report.
    /// </summary>
    private bool? IsReceiving(NodeId sender, NodeId receiver)
    {
        if (_sides.IsCut(sender, receiver))
        {
            return false;
        }

        if (!_context.IsLive)
        {
            return true;
        }

        var view = _snapshot.Nodes[receiver];
        if (view.Condition != NodeCondition.Up)
        {
            return null;
        }

        // Per-member status is available only at the latest event. Earlier snapshots record only the suspected nodes.
        if (_context.State.IsAtHead
            && _context.Session.GetNodeStatus(receiver)?.Membership.Members is { IsEmpty: false } members)
        {
            return members.FirstOrDefault(member => member.Record.Id == sender)?.Status switch
            {
                PeerStatus.Up => true,
                PeerStatus.Suspect or PeerStatus.Down => false,
                _ => null,
            };
        }

        return view.Suspects.Contains(sender) ? false : view.Told is null ? null : true;
    }
}
