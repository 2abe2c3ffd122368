using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>
/// Shows which nodes can reach each other. Dragging a node to another side injects a partition fault.
/// Partitions injected elsewhere are drawn the same way.
/// </summary>
public sealed partial class TopologyView
{
    private const int MaxNodesWithAllRows = 14;

    private BoardSize _size = new(640, 440); // Assumed until the browser reports the size.
    private ClusterSnapshot? _latestSnapshot;
    private IClusterState? _session;
    private TopologyNetwork? _network;
    private TopologyScene _scene = null!;
    private TopologyWiring _wiring = null!;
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

    private TopologyNetwork Network => _scene.Network;

    private TopologyLink? SelectedLink =>
        _selectedLinkId is null ? null : Network.Links.FirstOrDefault(link => link.Id == _selectedLinkId);

    private BoardSize ContentSize => new(_scene.Size.Width, _scene.Size.Height);

    private string Hint => _wiring.ShowsAllLinks && DisabledReason is null ? TopologyText.SelectLink
        : _wiring.ShowsAllLinks ? ""
        : Network.IsPartitioned && MoveDisabledReason is null ? $"{TopologyText.DragAcross} {TopologyText.SelectNode}"
        : TopologyText.SelectNode;

    /// <summary>What each side can serve. Null unless the sides are clean and have no cuts inside.</summary>
    private string? AvailabilitySummary => !Network.IsClean || Network.Exceptions.Any(link => link.IsBlocked) ? null
        : new PartitionAvailability(Context, Snapshot).Describe(Network.Sides);

    private TopologyAction HealPartitionAction => Restrict(TopologyAction.CreateHealAction(Snapshot));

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
        if (_network?.IsCurrent(Context, Snapshot) != true)
        {
            _network = new TopologyNetwork(Context, Snapshot);
        }

        // Keep nodes draggable even if moving is disabled, so that a drop can show the reason.
        var isDraggable = MoveDisabledReason is null || Context.HasTools;
        _scene = new TopologyScene(Context, Snapshot, _network, _size, hasDropZone: MoveDisabledReason is null);
        var canHeal = !ChoosesSidesOnly && _network.IsPartitioned && HealPartitionAction.DisabledReason is null;
        _wiring = new TopologyWiring(_scene, showsLinks: !ChoosesSidesOnly, canHeal);
        var cuts = _wiring.Unlabeled.Where(link => link.IsBlocked).SelectMany(link => new[] { link.First, link.Second })
            .CountBy(node => node).ToDictionary();
        _nodes =
        [
            .. _scene.Nodes.Select(node =>
                node with { IsMovable = isDraggable, UnlabeledCuts = cuts.GetValueOrDefault(node.Node) }),
        ];
        BoardItem?[] controls = [_scene.DropZone, _wiring.HealButton];
        _boardItems = [.. _scene.Groups, .. _wiring.Labels, .. _nodes, .. controls.OfType<BoardItem>()];
    }

    /// <summary>A large cluster lists only the exceptions and the selected node's links.</summary>
    private TopologyLink[] ListTableLinks() =>
    [
        .. Network.Links.Where(link => _nodes.Count <= MaxNodesWithAllRows || Network.IsException(link)
            || (Context.Selection.Node is { } node && link.Touches(node))),
    ];

    private void Resize(BoardSize size)
    {
        _size = size;
        RebuildScene();
    }

    private async Task DropAsync(BoardDropPosition position)
    {
        var node = _nodes.First(node => node.Id == position.Id);
        var side = _scene.FindSide(new Point(position.X + (node.Width / 2), position.Y + (node.Height / 2)));
        _statusMessage = null;
        if (MoveDisabledReason is { } reason)
        {
            _statusMessage = TextTemplate.Format(TopologyText.NotMovedReason, node.Node, reason);
        }
        else if (side != GetSide(node.Node))
        {
            await MoveAsync(node.Node, side);
        }
    }

    private int GetSide(NodeId node) => Network.IsPartitioned ? Network.GetGroup(node) : 0;

    private async Task MoveAsync(NodeId node, int side)
    {
        var before = Network;
        ImmutableArray<NodeId> expected = side < before.Sides.Length ? before.Sides[side].Add(node).Sort() : [node];
        await ApplyActionAsync(TopologyAction.CreateMoveAction(node, before.Sides, side, GetLatestSnapshot()));
        if (_statusMessage is { } reason)
        {
            _statusMessage = TextTemplate.Format(TopologyText.NotMovedReason, node, reason);
        }
        else if (!Context.State.IsAtHead)
        {
            return; // The action will be applied in the forked run.
        }
        else if (Network.Model.GetSide(node) is not { } actual || !actual.Nodes.SequenceEqual(expected)
            || !Network.Model.IsClean(actual))
        {
            _statusMessage = TextTemplate.Format(TopologyText.NotMoved, node);
        }
        else if (Network.Model.Form == NetworkForm.Connected)
        {
            _statusMessage = TopologyText.AllOnOneSide;
        }
        else if (before.IsPartitioned && !before.IsClean)
        {
            _statusMessage = TextTemplate.Format(TopologyText.MovedAndSeparated, node);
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

        _latestSnapshot = GetLatestSnapshot();
        RebuildScene();
    }

    private IReadOnlyList<TopologyAction> GetLinkActions(TopologyLink link) =>
        [.. TopologyAction.ForLink(link, Snapshot, Context.IsLive).Select(Restrict)];

    private TopologyAction Restrict(TopologyAction offered) => offered with
    {
        DisabledReason = DisabledReason
            ?? offered.Actions.Select(action => Gate?.GetDenialReason(action)).OfType<string>().FirstOrDefault()
            ?? offered.DisabledReason,
    };

    private IReadOnlyList<TopologyAction> GetMoveActions(TopologyNode node) =>
    [
        .. Enumerable.Range(0, Math.Max(2, Network.Sides.Length)).Where(side => side != GetSide(node.Node))
            .Take(TopologyButtons.MaxActions)
            .Select(side => TopologyAction.CreateMoveAction(node.Node, Network.Sides, side, Snapshot))
            .Select(move => move with { DisabledReason = MoveDisabledReason ?? move.DisabledReason }),
    ];

    private ClusterSnapshot GetLatestSnapshot() => Context.State.IsAtHead ? Context.Session.SnapshotAt(long.MaxValue) : Context.Snapshot;

    private void ToggleLinkSelection(string link) => _selectedLinkId = _selectedLinkId == link ? null : link;

    private async Task CloseLinkMenuAsync()
    {
        var link = _selectedLinkId;
        _selectedLinkId = null;
        await ScriptModule.CallOnceAsync(Browser, "./js/page.js", "focusOn", GetLinkElementId(link!));
    }

    private async Task SelectItemAsync(BoardItem item)
    {
        switch (item)
        {
            case TopologyNode node:
                _selectedLinkId = null;
                Context.Host.Select(Context.Selection with { Node = node.Node });
                break;
            case TopologyLabel label:
                ToggleLinkSelection(label.WireId);
                break;
            case TopologyHealButton:
                await ApplyActionAsync(HealPartitionAction);
                break;
        }
    }
}
