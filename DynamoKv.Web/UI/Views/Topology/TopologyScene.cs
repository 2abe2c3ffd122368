using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The view model of the topology diagram and its table, rebuilt from each cluster snapshot.</summary>
internal sealed class TopologyScene
{
    /// <summary>In a cluster with more nodes than this, only the selected node's links are shown.</summary>
    public const int MaxNodesWithAllLinks = 14;

    private readonly ViewContext _context;
    private readonly ClusterSnapshot _snapshot;
    private readonly NetworkReachability _reachability;
    private readonly ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>> _valuesByNode;
    // Nodes that all peers report as unresponsive. Their links need no label.
    private readonly ImmutableHashSet<NodeId> _unresponsiveNodes;

    /// <param name="snapshot">The cluster state, which may be ahead of the cursor after a user action.</param>
    public TopologyScene(ViewContext context, ClusterSnapshot snapshot, ImmutableHashSet<NodeId> previousFarSide, BoardSize size)
    {
        (_context, _snapshot, _reachability) = (context, snapshot, NetworkReachability.FromFaults(snapshot.Faults.Values));
        ConnectedGroups = _reachability.GetConnectedComponents(snapshot.Nodes.Keys);
        FarSideNodes = PartitionSides.GetFarSideNodes(ConnectedGroups, previousFarSide);
        RackByNode = GetRacks(context.Session.PlacementAt(context.Cursor).Current, snapshot);
        Layout = new TopologyBoardLayout(size.Width, size.Height, Math.Max(1, snapshot.Nodes.Count), RackByNode.Select(rack => rack.Value).Distinct().Count());
        _unresponsiveNodes = [.. snapshot.Nodes.Keys.Where(node => IsSilent(node) && GetPeerObservations(node).Distinct().Count() <= 1)];
        Links = [.. GetLinkEndpoints().Select(BuildLink)];
        _valuesByNode = context.Selection is { IsKeyHiddenForPrediction: false, Key: { } key } && !ShowsOnlySelectedLinks
            ? StoredValueLabels.Collect(snapshot, key, context.Session.Options.VersionMode)
            : ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>>.Empty;
    }

    /// <summary>The groups of nodes that can reach each other despite the injected faults.</summary>
    public ImmutableArray<ImmutableArray<NodeId>> ConnectedGroups { get; }

    public ImmutableHashSet<NodeId> FarSideNodes { get; }

    public TopologyBoardLayout Layout { get; }

    /// <summary>The rack of each node. Empty if no racks are configured.</summary>
    public ImmutableSortedDictionary<NodeId, string> RackByNode { get; }

    public ImmutableArray<TopologyLink> Links { get; }

    public bool ShowsOnlySelectedLinks => _snapshot.Nodes.Count > MaxNodesWithAllLinks;

    /// <summary>Returns the nodes at their default positions or where the user dragged them.</summary>
    /// <param name="draggedPositions">The centers of dragged nodes, as fractions of the board size.</param>
    public IEnumerable<TopologyNode> BuildNodes(IReadOnlyDictionary<NodeId, (double X, double Y)> draggedPositions, bool isDraggable)
    {
        var slots = AssignSlots();
        foreach (var (id, view) in _snapshot.Nodes)
        {
            var isOnFarSide = FarSideNodes.Contains(id);
            var (x, y) = draggedPositions.TryGetValue(id, out var dragged) ? (dragged.X * Layout.Width, dragged.Y * Layout.Height) : Layout.GetNodeCenter(slots[id], isOnFarSide);
            var isNamed = _context.Stage?.Subject?.Nodes.Contains(id) == true;
            (x, y) = Layout.ClampToBoard(x, y);
            yield return new TopologyNode(id, Math.Round(x - Layout.NodeRadius, 1), Math.Round(y - Layout.NodeRadius, 1), Math.Round(Layout.NodeRadius, 1))
            {
                Style = NodeStyle.ForNode(view),
                Condition = NodeConditionFormatter.IsStarting(view) ? NodeCondition.Up : view.Condition,
                StatusText = NodeConditionFormatter.GetLabel(view),
                IsOnFarSide = isOnFarSide,
                IsSelected = _context.Selection.Node == id,
                IsNamed = isNamed,
                Suspicion = isNamed ? DescribeSuspicion(id) : null,
                IsMovable = isDraggable,
                Rack = RackByNode.GetValueOrDefault(id),
                Value = _valuesByNode.GetValueOrDefault(id, []).FirstOrDefault(),
                HiddenVersionCount = Math.Max(0, _valuesByNode.GetValueOrDefault(id, []).Length - 1),
            };
        }
    }

    public static IEnumerable<TopologyRack> BuildRacks(IEnumerable<TopologyNode> nodes) => nodes.Where(node => node.Rack is not null).GroupBy(node => (node.Rack, node.IsOnFarSide)).Select(rack =>
    {
        var (left, top) = (rack.Min(node => node.X) - 8, rack.Min(node => node.Y) - 22);
        return new TopologyRack(rack.Key.Rack!, rack.Key.IsOnFarSide, left, top, rack.Max(node => node.X + node.Width) + 8 - left, rack.Max(node => node.Y + node.Height) + 22 - top);
    });

    /// <summary>Names the selected key's replicas and any stale ones. Null if no values are shown.</summary>
    public string? ValueSummary
    {
        get
        {
            if (_valuesByNode.IsEmpty)
            {
                return null;
            }

            var old = _valuesByNode.Where(held => StoredValueLabels.IsStale(held.Value)).Select(held => held.Key).Order().ToImmutableArray();
            var key = _context.Selection.Key!.Value;
            return TextTemplate.Format(old.IsEmpty ? TopologyText.Replicas : TopologyText.ReplicasStale, key, TextTemplate.FormatList(_context.GetPreferenceList(key)), FormatNodeList(old));
        }
    }

    /// <summary>A sentence about the availability of each side, or null if the network is not partitioned.</summary>
    public string? AvailabilitySummary =>
        PartitionAvailability.Describe(ConnectedGroups, _snapshot, _context.Session.PlacementAt(_context.Cursor).Current, _context.Session.Options);

    public string DescribeNetwork()
    {
        if (ConnectedGroups.Length > 1)
        {
            return TextTemplate.Format(TopologyText.Partitioned, string.Join(TopologyText.PartitionSeparator, ConnectedGroups.Select(FormatNodeList)));
        }

        var pendingNodes = _snapshot.Nodes.Keys.Where(IsAwaitingReport).ToImmutableArray();
        var silent = _snapshot.Nodes.Keys.Where(IsSilent).ToImmutableArray();
        var broken = Links.Where(link => !link.HasUnresponsiveEndpoint && link.State is TopologyLinkState.Cut or TopologyLinkState.OneWay or TopologyLinkState.Silent).ToArray();
        var down = _snapshot.Nodes.Values.Where(node => node.Condition == NodeCondition.Down).ToArray();
        return broken.Length > 0
            ? TextTemplate.Format(broken.Length > 3 ? TopologyText.LinksDownMore : TopologyText.LinksDown, TextTemplate.FormatList(broken.Take(3).Select(link => link.Name)), broken.Length - 3)
            : down.Length > 0 && silent.Length > 0 ? TextTemplate.Format(TopologyText.SomeDownAndUnresponsive, FormatNodeList([.. down.Select(node => node.Id)]), FormatNodeList(silent))
            : down.Length > 0 ? TextTemplate.Format(TopologyText.SomeDown, FormatNodeList([.. down.Select(node => node.Id)]), _snapshot.Nodes.Count - down.Length)
            : pendingNodes.Length > 0 ? TextTemplate.Format(TopologyText.SomePending, FormatNodeList(pendingNodes))
            : Links.Any(link => link is { State: TopologyLinkState.Unknown, UnresponsiveNode: null, HasUnresponsiveEndpoint: false }) ? TopologyText.SomeUnknown
            : Links.Any(link => link.State == TopologyLinkState.Fresh) ? TopologyText.SomeNotContacted
            : silent.Length > 0 ? TextTemplate.Format(TopologyText.SomeUnresponsive, FormatNodeList(silent))
            : TextTemplate.Format(TopologyText.FullyConnected, _snapshot.Nodes.Count);
    }

    private static string FormatNodeList(ImmutableArray<NodeId> nodes) =>
        nodes.Length > TopologyBoardLayout.MaxNodesInCircle
            ? TextTemplate.Format(TopologyText.Count, nodes.Length)
            : TextTemplate.FormatList(nodes);

    private static ImmutableSortedDictionary<NodeId, string> GetRacks(HashRing ring, ClusterSnapshot snapshot) =>
        ring.Members.Where(member => member.Rack is not null && snapshot.Nodes.ContainsKey(member.Id)).ToImmutableSortedDictionary(member => member.Id, member => member.Rack!);

    private string? DescribeSuspicion(NodeId node) =>
        _snapshot.Nodes.Values.Where(peer => peer.MarkedDown.Contains(node)).ToArray() switch
        {
            [] => null,
            [var peer] => TextTemplate.Format(TopologyText.MarkedDown, peer.Id),
            var peers => TextTemplate.Format(
                TopologyText.MarkedDown, TextTemplate.Format(TopologyText.Count, peers.Length)),
        };

    private Dictionary<NodeId, TopologySlot> AssignSlots()
    {
        var names = RackByNode.Values.Distinct().Order(StringComparer.Ordinal).ToList();
        return _snapshot.Nodes.Keys.GroupBy(node => Math.Max(0, names.IndexOf(RackByNode.GetValueOrDefault(node) ?? string.Empty)))
            .SelectMany(rack => rack.Select((node, index) => (node, seat: new TopologySlot(rack.Key, index, rack.Count()))))
            .ToDictionary(one => one.node, one => one.seat);
    }

    private IEnumerable<(NodeId One, NodeId Other)> GetLinkEndpoints()
    {
        var nodes = _snapshot.Nodes.Keys.ToArray();
        if (!ShowsOnlySelectedLinks)
        {
            return nodes.SelectMany((one, index) => nodes.Skip(index + 1).Select(other => (one, other)));
        }

        return _context.Selection.Node is { } chosen && _snapshot.Nodes.ContainsKey(chosen) ? nodes.Where(other => other != chosen).Select(other => (chosen, other)) : [];
    }

    private TopologyLink BuildLink((NodeId One, NodeId Other) pair)
    {
        var (one, other) = pair;
        var (forward, back) = (IsReceiving(one, other), IsReceiving(other, one));
        var isDown = _snapshot.Nodes[one].Condition == NodeCondition.Down || _snapshot.Nodes[other].Condition == NodeCondition.Down;
        var isDegraded = _snapshot.Faults.Values.Any(fault => fault.Link is { } link && (link.IsBetween(one, other) || link.IsBetween(other, one)));
        var state = (forward, back) switch
        {
            (false, false) => TopologyLinkState.Cut,
            _ when isDown => TopologyLinkState.Down,
            (false, null) or (null, false) => TopologyLinkState.Silent,
            (null, _) or (_, null) =>
                IsAwaitingReport(one) || IsAwaitingReport(other) ? TopologyLinkState.Asked
                    : HasReported(one) && HasReported(other) ? TopologyLinkState.Fresh
                    : TopologyLinkState.Unknown,
            (true, true) => isDegraded ? TopologyLinkState.Slow : TopologyLinkState.Open,
            _ => TopologyLinkState.OneWay,
        };
        return new TopologyLink(one, other, state)
        {
            BlockedReceiver = state is TopologyLinkState.OneWay or TopologyLinkState.Silent ? (forward == false ? other : one) : null,
            UnresponsiveNode = state != TopologyLinkState.Unknown || IsSilent(one) == IsSilent(other) ? null : IsSilent(one) ? one : other,
            ConfirmedReceiver = state is TopologyLinkState.Asked or TopologyLinkState.Unknown ? forward == true ? other : back == true ? one : null : null,
            RoundTrip = _context.IsLive && _context.State.IsAtHead && state is TopologyLinkState.Open or TopologyLinkState.Slow ? GetRoundTripTime(one, other) ?? GetRoundTripTime(other, one) : null,
            HasUnresponsiveEndpoint = _unresponsiveNodes.Contains(one) || _unresponsiveNodes.Contains(other),
            CrossesPartition = FarSideNodes.Contains(one) != FarSideNodes.Contains(other),
        };
    }

    /// <summary>Returns the round-trip time that one node measured to another, or null if it is unavailable.</summary>
    private TimeSpan? GetRoundTripTime(NodeId one, NodeId other) =>
        _context.Session.GetNodeStatus(one)?.Membership.Members.FirstOrDefault(member => member.Record.Id == other)?.AnswerTime
        ?? (one == _context.Session.Self ? _context.Session.GetRoundTripTime(other) : null);

    private bool HasReported(NodeId node) => _snapshot.Nodes[node] is { Condition: NodeCondition.Up, Told: not null };

    private bool IsSilent(NodeId node) => _snapshot.Nodes[node].Condition == NodeCondition.Silent;

    private IEnumerable<bool?> GetPeerObservations(NodeId node) =>
        _snapshot.Nodes.Values.Where(other => other.Condition == NodeCondition.Up).Select(other => IsReceiving(node, other.Id));

    private bool IsAwaitingReport(NodeId node) => NodeConditionFormatter.IsAwaitingFirstStatus(_snapshot.Nodes[node]);

    /// <summary>
    /// Returns whether the receiver gets the sender's messages, or null if unknown. A simulation checks the injected
    /// faults; a live cluster relies on the receiver's report.
    /// </summary>
    private bool? IsReceiving(NodeId sender, NodeId receiver)
    {
        if (_reachability.IsCut(sender, receiver))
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
        if (_context.State.IsAtHead && _context.Session.GetNodeStatus(receiver)?.Membership.Members is { IsEmpty: false } members)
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
