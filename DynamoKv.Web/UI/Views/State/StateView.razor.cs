using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>
/// Shows node state at the cursor, derived from the event log. At the latest event, the view also shows the node's
/// self-reported status.
/// </summary>
public sealed partial class StateView
{
    private const int MaxKeysOnStage = 3;
    private const int MaxKeysWithoutDetails = 24;

    private IncrementalLogProjection<NodeMemory>? _memoryProjection;
    private NodeView? _selectedNode;
    private NodeView? _previousSelectedNode;
    private IReadOnlyDictionary<NodeId, NodeView> _previousNodes = ImmutableDictionary<NodeId, NodeView>.Empty;
    private ImmutableArray<KeyReplicaComparison> _keys = [];
    private string? _clusterSummary;
    private string? _nodeSummary;
    private IReadOnlyList<DiffedStateRow> _stateRows = [];
    private IReadOnlyList<DiffedStateRow> _reportedRows = [];
    private (object?, long, NodeId?, Key?, Instant, bool) _renderedInputs;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    private bool UsesNodeDropdown => !Context.IsOnStage && Context.Snapshot.Nodes.Count > StateGrid.MaxNodes;

    private int MaxKeys => !Context.IsOnStage
        ? _selectedNode is null && !Context.IsCompact ? MaxKeysWithoutDetails : KeyReplicaComparison.MaxKeys
        : Context.Selection.Key is null ? MaxKeysOnStage
        : 1;

    private Key? SelectedKey => Context.IsOnStage ? Context.Selection.Key : Context.Key;

    /// <summary>The grid's columns. If the cluster is too large, nodes that store the displayed keys are kept.</summary>
    private IReadOnlyList<NodeView> GridNodes =>
    [
        .. Context.Snapshot.Nodes.Values.Where(IsWorthShowing)
            .OrderBy(node => !_keys.Any(key => key.Replicas.Contains(node.Id) || key.ValuesByNode.ContainsKey(node.Id)))
            .Take(StateGrid.MaxNodes).OrderBy(node => node.Id),
    ];

    private static string[] Groups =>
    [
        StateText.GroupOperations, StateText.GroupHints, StateText.GroupDisk, StateText.GroupRepair, StateText.GroupTimers, StateText.GroupStatus, StateText.GroupPeers,
    ];

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        var nodes = Context.Snapshot.Nodes;
        NodeId? chosen = Context.IsOnStage ? null
            : Context.Selection.Node is { } node && nodes.ContainsKey(node) ? node
            : UsesNodeDropdown ? nodes.Keys.First()
            : null;
        var shown = (Context.Session, Context.Cursor, chosen, SelectedKey,
            Context.IsLive ? Context.Now : default, Context.IsOnStage);
        if (shown.Equals(_renderedInputs))
        {
            return;
        }

        if (_memoryProjection is null || _renderedInputs.Item3 != chosen)
        {
            _memoryProjection = new IncrementalLogProjection<NodeMemory>(() => new NodeMemory(chosen ?? default), (memory, entries) => memory.Apply(entries));
        }

        _renderedInputs = shown;
        _selectedNode = chosen is { } id ? nodes[id] : null;
        var (session, earlier) = (Context.Session, Math.Max(0, Context.Cursor - 1));
        _previousNodes = session.SnapshotAt(earlier).Nodes;
        _keys = KeyReplicaComparison.SelectKeys(
            Context.Snapshot, _previousNodes, session.PlacementAt(Context.Cursor), Context.Options, SelectedKey,
            MaxKeys);
        _clusterSummary = ClusterStateSummary.Build(
            Context.Snapshot with { Nodes = nodes.RemoveRange(nodes.Keys.Where(HasDeparted)) }, _keys);
        if (_selectedNode is not null)
        {
            BuildNodeDetails(_selectedNode, earlier);
        }
    }

    // A lesson may be about the node that leaves.
    private bool HasDeparted(NodeId node) =>
        !Context.IsOnStage && DepartedNodes.Contains(node, Context.Session.PlacementAt(Context.Cursor));

    private bool IsWorthShowing(NodeView node) =>
        !HasDeparted(node.Id) || node.Id == _selectedNode?.Id || _keys.Any(key => node.Rows.ContainsKey(key.Key));

    private void BuildNodeDetails(NodeView view, long earlier)
    {
        var session = Context.Session;
        var memory = _memoryProjection!.GetStateAt(session, earlier);
        _previousSelectedNode = _previousNodes.GetValueOrDefault(view.Id);
        var now = Context.Cursor == earlier ? memory : memory.Apply(session.ReadLog(Context.Cursor, 1));
        var reported = Context.State.IsAtHead ? session.GetNodeStatus(view.Id) : null;
        var time = Context.IsLive ? Context.Now : Context.Snapshot.Now;
        IReadOnlyList<NodeStateRow> BuildRows(NodeView seen, NodeMemory kept)
        {
            var lines = NodeStateRowBuilder.Build(seen, kept, Context.Snapshot.Nodes.Keys, Context.Options, time);
            return Context.IsLive && reported is not null ? LiveNodeStateRows.Overlay(lines, reported, time) : lines;
        }

        _nodeSummary = FormatNodeSummary(view, now);
        _stateRows = DiffedStateRow.MarkChanges(BuildRows(view, now), _previousSelectedNode is null ? [] : BuildRows(_previousSelectedNode, memory));
        _reportedRows = reported is null
            ? []
            : [.. NodeConfigurationRows.Build(reported, includePeers: !Context.IsLive, time).Select(line => new DiffedStateRow(line, false))];
    }

    private static string FormatNodeSummary(NodeView view, NodeMemory memory)
    {
        var lead = TextTemplate.Format(StateText.Summary, view.Id, NodeConditionFormatter.GetLabel(view), view.KeyCount);
        var suspects = memory.Peers.Where(peer => peer.Value.Status is PeerStatus.Down or PeerStatus.Suspect)
            .Select(peer => peer.Key).ToArray();
        return suspects.Length == 0 || view.Condition != NodeCondition.Up ? lead : $"{lead} {TextTemplate.Format(StateText.Suspects, TextTemplate.FormatList(suspects))}";
    }

    private void ToggleNodeSelection(NodeId node) =>
        Context.Host.Select(Context.Selection with { Node = node == Context.Selection.Node && !UsesNodeDropdown ? null : node });
}
