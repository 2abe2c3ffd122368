using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views.Nodes;
using DynamoKv.Web.UI.Views.Ring.Actions;
using DynamoKv.Web.UI.Views.Ring.Animation;
using DynamoKv.Web.UI.Views.Ring.Painting;
using Microsoft.JSInterop;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The interactive ring picture that the ring view and the home page share.</summary>
public sealed partial class RingPicture : IAnimatedView, IAsyncDisposable
{
    private readonly BrowserScript _gestures = new("./js/nodes.js", "watch");
    private readonly MotionFrameBuilder _frameBuilder = new();
    private readonly LastResult<RingFrame> _frames = new();
    private readonly LastResult<SpreadPacker.SpreadLayout?> _spreadLayouts = new();
    private RingFrame _frame = null!;
    private ElementReference _surface;
    private MotionLayer? _motionLayer;
    private (MotionLayer Layer, bool ShowsBackground)? _configured;
    private NodeId? _menuNode;
    private bool _shouldFocusMenu;

    [Parameter, EditorRequired]
    public HashRing Ring { get; set; } = null!;

    [Parameter, EditorRequired]
    public RingLayout Scene { get; set; } = null!;

    [Parameter, EditorRequired]
    public ViewerState State { get; set; } = null!;

    /// <summary>The displayed run. The animation restarts when the run changes.</summary>
    [Parameter, EditorRequired]
    public IRunInfo Run { get; set; } = null!;

    [Parameter, EditorRequired]
    public MessageFocus Subject { get; set; } = null!;

    /// <summary>True to explain the gestures and offer to heal a partition, on a page without fault controls.</summary>
    [Parameter]
    public bool ShowsHints { get; set; }

    [Parameter]
    public Selection Selection { get; set; } = Selection.None;

    /// <summary>Decides which actions the picture offers.</summary>
    [Parameter]
    public Func<ScenarioAction, bool> IsAllowed { get; set; } = _ => false;

    /// <summary>True if no action is allowed, which saves listing each node's actions in every frame.</summary>
    [Parameter]
    public bool IsReadOnly { get; set; }

    [Parameter]
    public EventCallback<ScenarioAction> OnAction { get; set; }

    [Parameter]
    public EventCallback<NodeId> NodeSelected { get; set; }

    [Parameter]
    public EventCallback<Key> KeySelected { get; set; }

    /// <summary>Lets viewers with the same scene and size share the layout and the drawing.</summary>
    [Parameter]
    public SharedResults Shared { get; set; }

    [Inject]
    private IJSRuntime Browser { get; set; } = null!;

    private HashRing DisplayedRing => Scene.WhatIfRing ?? Ring;

    /// <summary>A picture for students and audiences is magnified sooner than one in the Lab.</summary>
    private Extent FullSize => Scene.IsSimplified ? new(780, 430)
        : !ShowsHints ? new(760, 580)
        : Scene is { IsSlide: true, HasRing: false } ? new(660, 280)
        : Scene.HasRing ? new(750, 490)
        : new(720, 465);

    private bool CanPartition => Scene.Nodes.Length > 1 && IsAllowed(new PartitionAction("", []));

    /// <summary>A slide has no button in its picture. The lecturer heals a partition under Controls.</summary>
    private HealAction? Heal => Scene is { Network.IsConnected: false, IsSlide: false }
        && RingActions.HealLatestPartition(State.Snapshot) is { } heal && IsAllowed(heal)
            ? heal
            : null;

    private string? Hint => IsReadOnly ? null
        : CanPartition ? NodeToolText.PictureHintWithPartition
        : Scene.Nodes.Any(node => GetOptions(node).Length > 0) ? NodeToolText.PictureHint
        : null;

    /// <inheritdoc/>
    public async ValueTask PushFrameAsync(IRunPlaybackView viewer)
    {
        if (_motionLayer is not { IsReady: true } motion)
        {
            return;
        }

        await motion.PlaceNodesAsync();
        if (_configured != (motion, Subject.ShowsBackground))
        {
            _configured = (motion, Subject.ShowsBackground);
            _frameBuilder.Reset();
            await motion.ShowBackgroundAsync(Subject.ShowsBackground);
        }

        (_frameBuilder.Focus, _frameBuilder.LostMessages) = (Subject, Scene.Requests.LostMessages);
        _frameBuilder.OmittedNodes = [.. Scene.OmittedNodes.Select(node => node.View.Id)];
        if (_frameBuilder.BuildFrame(viewer) is { } frame)
        {
            await motion.PushAsync(frame);
        }
    }

    /// <summary>Called by the browser after a drag. Coordinates are fractions of the size.</summary>
    [JSInvokable]
    public Task SplitAsync(double fromX, double fromY, double toX, double toY)
    {
        var (width, height) = _frame.Size;
        var partition = RingActions.SplitAlong(
            new Point(fromX * width, fromY * height), new Point(toX * width, toY * height), Scene, _frame,
            State.Snapshot);
        return partition is not null && IsAllowed(partition) ? OnAction.InvokeAsync(partition) : Task.CompletedTask;
    }

    /// <summary>Called by the browser when the user presses Escape or moves on to another element.</summary>
    [JSInvokable]
    public void CloseMenu()
    {
        _menuNode = null;
        StateHasChanged();
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _gestures.DisposeAsync();

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await _gestures.EnsureStartedAsync(Browser, () => [_surface, _gestures.CreateCallbackTarget(this)]);
        }

        if (_shouldFocusMenu && _gestures.IsRunning)
        {
            _shouldFocusMenu = false;
            await _gestures.InvokeVoidAsync("focusMenu");
        }
    }

    /// <summary>Centers the Heal button in the space that the legend leaves for it.</summary>
    private static string GetHealStyle(RingFrame frame)
    {
        var legend = frame.Insets.First(inset => inset.IsLegend).Box;
        return TextTemplate.Format(
            "left:{0:0.#}%;top:{1:0.#}%", 100 * (legend.Right - (NetworkLegend.HealWidth / 2)) / frame.Size.Width,
            100 * legend.Center.Y / frame.Size.Height);
    }

    private RingFrame Arrange(Extent size) => _frame = _frames.Get((Scene, size, Selection), () => Shared.Get(
        (Scene, DisplayedRing, size, Selection), () => Pack(size),
        frame => frame.Nodes.Length + frame.Insets.Length + frame.Routes.Length));

    private RingFrame Pack(Extent size)
    {
        var spread = Scene.HasRing ? null : Shared.Read(
            _spreadLayouts, size, () => new(), layouts => new SpreadPacker(Scene).Pack(size, layouts));
        return spread ?? new RingPacker(Scene, new RingInsets(Scene, DisplayedRing, Selection)).Pack(size);
    }

    private Task SelectAsync(PictureTarget target) => target.Node is { } node ? OpenMenuAsync(node)
        : KeySelected.InvokeAsync(target.IsFromKeyboard ? target.Key!.Value
            : OverlappingKeyMarkers.GetNextSelection(Scene, target.Key!.Value));

    private NodeActionOption[] GetOptions(NodeMark node) => [.. RingActions.ForNode(node.View, State.Snapshot)
        .Where(option => IsAllowed(option.Action) && !(node.HasDeparted && option.Action is PartitionAction))];

    private Task OpenMenuAsync(NodeId node)
    {
        var hasActions = CanPartition || Scene.Nodes.Any(mark => mark.View.Id == node && GetOptions(mark).Length > 0);
        // A new menu requests the focus itself, because an earlier render can complete before the menu exists.
        _shouldFocusMenu = _menuNode == node;
        _menuNode = hasActions ? node : null;
        return NodeSelected.InvokeAsync(node);
    }

    private Task ApplyFromMenuAsync(ScenarioAction action)
    {
        _menuNode = null;
        return OnAction.InvokeAsync(action);
    }
}
