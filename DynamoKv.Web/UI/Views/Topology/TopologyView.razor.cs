using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>
/// Shows which nodes can reach each other. Dragging a node across the dividing line injects a partition fault.
/// Partitions injected elsewhere are drawn the same way.
/// </summary>
public sealed partial class TopologyView
{
    private readonly Dictionary<NodeId, (double X, double Y)> _draggedPositions = [];
    private BoardSize _size = TopologyBoardLayout.DefaultSize;
    private ImmutableHashSet<NodeId> _farSideNodes = [];
    private ClusterSnapshot? _latestSnapshot;
    private IClusterState? _session;
    private TopologyScene _scene = null!;
    private List<TopologyNode> _nodes = [];
    private IReadOnlyList<BoardItem> _boardItems = [];
    private string? _selectedLinkId;
    private string? _statusMessage;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>True to omit the links and the node tools, so that the user can only move nodes.</summary>
    [Parameter]
    public bool ChoosesSidesOnly { get; set; }

    /// <summary>Restricts the actions that the page allows. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    /// <summary>Why faults cannot be changed, or null if they can. Acting on a past state forks the run.</summary>
    private string? DisabledReason => Context.FaultsDisabledReason ?? (Context.IsLive && Context.HasTools ? null : Context.ActionsDisabledReason);

    private string? MoveDisabledReason => DisabledReason ?? Gate?.GetDenialReason(ActKind.Partition);

    private bool CanMoveNodes => Context.HasTools && MoveDisabledReason is null;

    /// <summary>The latest known state, so that a user action is visible before the cursor catches up.</summary>
    private ClusterSnapshot Snapshot => _latestSnapshot ?? Context.Snapshot;

    private TopologyLink? SelectedLink => _scene.Links.FirstOrDefault(link => link.Id == _selectedLinkId);

    internal static string GetLinkElementId(string link) => $"link-{link}";

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (Context.Session != _session)
        {
            (_session, _latestSnapshot, _statusMessage) = (Context.Session, null, null); // Discard the previous session's state.
        }

        if (_latestSnapshot is { } ahead && (!Context.State.IsAtHead || Context.Cursor >= ahead.EventNumber))
        {
            _latestSnapshot = null;
        }

        RebuildScene();
    }

    private void RebuildScene()
    {
        _scene = new TopologyScene(Context, Snapshot, _farSideNodes, _size);
        foreach (var node in _farSideNodes.SymmetricExcept(_scene.FarSideNodes))
        {
            _draggedPositions.Remove(node); // The saved position is on the node's previous side.
        }

        _farSideNodes = _scene.FarSideNodes;
        // Keep nodes draggable even if moving is disabled, so that a drop can show the reason.
        _nodes = [.. _scene.BuildNodes(_draggedPositions, MoveDisabledReason is null || Context.HasTools)];
        _boardItems = [new TopologyBackground(_scene.Layout, _scene.ConnectedGroups.Length > 1, MoveDisabledReason is null), .. TopologyScene.BuildRacks(_nodes), .. GetPartitionLabels(), .. _nodes];
    }

    private IEnumerable<TopologyPartitionLabel> GetPartitionLabels() => _scene.ConnectedGroups.Length > 1 ? [new TopologyPartitionLabel(_scene.Layout)] : [];

    private void Resize(BoardSize size)
    {
        _size = size;
        RebuildScene();
    }

    private async Task DropAsync(BoardDropPosition position)
    {
        var (node, plan) = (new NodeId(position.Id), _scene.Layout);
        var (x, y) = plan.ClampToBoard(position.X + plan.NodeRadius, position.Y + plan.NodeRadius);
        _statusMessage = null;
        if (plan.IsOnFarSide(x, y) != _farSideNodes.Contains(node))
        {
            await MoveToOtherSideAsync(node);
        }

        if (plan.IsOnFarSide(x, y) == _farSideNodes.Contains(node))
        {
            _draggedPositions[node] = (x / plan.Width, y / plan.Height);
            RebuildScene();
        }
    }

    private async Task MoveToOtherSideAsync(NodeId node)
    {
        var (previousGroupCount, previousFarSide) = (_scene.ConnectedGroups.Length, _farSideNodes);
        var topologyAction = TopologyAction.CreateMoveAction(node, _farSideNodes, GetLatestSnapshot());
        await ApplyActionAsync(topologyAction with { DisabledReason = MoveDisabledReason ?? topologyAction.DisabledReason });
        if (_statusMessage is { } reason)
        {
            _statusMessage = TextTemplate.Format(TopologyText.NotMovedReason, node, reason);
        }
        else if (!Context.State.IsAtHead)
        {
            return; // The action will be applied in the forked run.
        }
        else if (_scene.ConnectedGroups.Length == previousGroupCount && _farSideNodes.SetEquals(previousFarSide))
        {
            _statusMessage = TextTemplate.Format(TopologyText.NotMoved, node);
        }
        else if (_scene.ConnectedGroups.Length == 1 && topologyAction.FarSideNodes?.Count == _nodes.Count)
        {
            _statusMessage = TopologyText.AllOnOneSide; // Explain why all nodes jump back to the near side.
        }
    }

    private async Task ApplyActionAsync(TopologyAction topologyAction)
    {
        _statusMessage = topologyAction.DisabledReason;
        if (topologyAction.DisabledReason is not null)
        {
            return;
        }

        foreach (var action in topologyAction.Actions)
        {
            await Context.Host.ApplyFaultActionAsync(action);
        }

        (_latestSnapshot, _farSideNodes) = (GetLatestSnapshot(), topologyAction.FarSideNodes ?? _farSideNodes);
        RebuildScene();
    }

    private IReadOnlyList<TopologyAction> GetLinkActions(TopologyLink link) => [.. TopologyAction.ForLink(link, Snapshot, Context.IsLive)
        .Select(
            topologyAction =>
                topologyAction with { DisabledReason = DisabledReason
                    ?? topologyAction.Actions.Select(action => Gate?.GetDenialReason(action))
                        .FirstOrDefault(reason => reason is not null)
                    ?? topologyAction.DisabledReason })];

    private TopologyAction GetMoveAction(TopologyNode node)
    {
        var topologyAction = TopologyAction.CreateMoveAction(node.Node, _farSideNodes, Snapshot);
        return topologyAction with { DisabledReason = MoveDisabledReason ?? topologyAction.DisabledReason };
    }

    private ClusterSnapshot GetLatestSnapshot() => Context.State.IsAtHead ? Context.Session.SnapshotAt(long.MaxValue) : Context.Snapshot;

    private void ToggleLinkSelection(string link) => _selectedLinkId = _selectedLinkId == link ? null : link;

    private async Task CloseLinkMenuAsync()
    {
        var link = _selectedLinkId;
        _selectedLinkId = null;
        await SafeJsInterop.TryInvokeAsync(async () =>
        {
            await using var page = await Browser.InvokeAsync<IJSObjectReference>("import", "./js/page.js");
            await page.InvokeVoidAsync("focusOn", GetLinkElementId(link!));
        });
    }

    private void SelectNode(NodeId node)
    {
        _selectedLinkId = null;
        Context.Host.Select(Context.Selection with { Node = node });
    }
}
