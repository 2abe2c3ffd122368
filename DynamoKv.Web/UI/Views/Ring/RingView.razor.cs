using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Nodes;
using DynamoKv.Web.UI.Views.Ring.Animation;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The Lab's ring view: a diagram with animated messages, or the equivalent table.</summary>
public sealed partial class RingView : IAnimatedView
{
    private readonly IncrementalLogProjection<TransferLinks> _transfers = new(() => TransferLinks.None, (links, entries) => links.Apply(entries));
    private readonly LastResult<string?> _summary = new();
    private readonly RingTokenPreview _tokenPreview = new();
    private RingPicture? _picture;
    private RingLayout? _scene;
    private (object Nodes, object Faults, object Placement, object? Next, object? PreviewRing, Key? Key,
        int ExpiredCopies, string Clocks, bool IsKeyHidden,
        RingRequests Requests, ReplicaCopy? Copy, StageOptions? Stage) _sceneCacheKey;
    private bool _isBackgroundShown;
    private int? _selectedTokens;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>Restricts the available actions. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    /// <summary>True if the next ring is staged but not yet committed.</summary>
    private bool IsStaged => Context.StagedRing is not null && Context.Session.PlacementAt(Context.Cursor).Next is null;

    /// <summary>The current key placement, including the next ring if a change is in progress or staged.</summary>
    private Placement Placement
    {
        get
        {
            var placement = Context.Session.PlacementAt(Context.Cursor);
            return IsStaged ? placement with { Next = Context.StagedRing } : placement;
        }
    }

    private RingLayout Scene
    {
        get
        {
            var (placement, preview) = ((object)Context.Session.PlacementAt(Context.Cursor), (object?)_tokenPreview.GetPreviewRing(Placement.Current));
            var requests = ShownRequests;
            var expired = Context.Key is { } key ? StoredValueLabels.CountExpired(Context.Snapshot, key) : 0;
            var cacheKey = (Context.Snapshot.Nodes, Context.Snapshot.Faults, placement, (object?)Context.StagedRing,
                preview, Context.Key, expired, NodeTag.DescribeClocks(Context.Snapshot),
                Context.Selection.IsKeyHiddenForPrediction, requests, ShownCopy, Context.Stage);
            if (_scene is null || _sceneCacheKey != cacheKey)
            {
                _sceneCacheKey = cacheKey;
                // The selection names a follower's preview. Only the Lab's slider can preview another ring.
                _scene = Context.Shared.Get(
                    (Context.Cursor, Context.Selection, Context.Key, requests, ShownCopy, Context.Stage,
                        Context.StagedRing),
                    () => BuildScene(requests), scene => scene.Nodes.Length + scene.Keys.Length);
            }

            return _scene;
        }
    }

    private bool IsRequestHidden => Context.Requests.ArrivalEvent <= Context.Stage?.RequestsHiddenThrough;

    /// <summary>During a partition, a slide always shows the client of each side.</summary>
    private RingRequests ShownRequests => !IsRequestHidden ? Context.Requests
        : Context.Stage is { IsSlide: true } && Context.Snapshot.Faults.Values.Any(fault => !fault.Barriers.IsEmpty)
        ? Context.Requests.KeepOnlyClients()
        : RingRequests.None;

    /// <summary>A step that sends no request can be about a copy between two nodes.</summary>
    private ReplicaCopy? ShownCopy =>
        IsRequestHidden && Context.Requests.LastCopy is { } copy && copy.Event > Context.Stage?.RequestsHiddenThrough
            ? copy
            : null;

    private MessageFocus Subject =>
        new(Context.Key, Context.Stage is not null, Context.Stage?.ShowsBackground ?? _isBackgroundShown);

    /// <inheritdoc/>
    public ValueTask PushFrameAsync(IRunPlaybackView viewer) =>
        Context.IsTableView || _picture is null ? ValueTask.CompletedTask : _picture.PushFrameAsync(viewer);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_selectedTokens != Context.Selection.PreviewTokens)
        {
            _selectedTokens = Context.Selection.PreviewTokens;
            _tokenPreview.SetTokensPerNode(_selectedTokens);
        }
    }

    private RingLayout BuildScene(RingRequests requests)
    {
        var options = Context.Options;
        var transfers = Context.Project(_transfers, nameof(TransferLinks), state => state.Links.Count);
        var scene = _tokenPreview.BuildLayout(
            Placement, Context.Snapshot, Context.Key, options.Quorum.N, options.VersionMode);
        scene = scene with { Transfers = [.. transfers.Links], Requests = requests, Copy = ShownCopy };
        scene = IsStaged ? scene with { Moves = KeyMoves.None } : scene;
        scene = scene.WithoutDepartedNodes(IsWorthShowing);
        scene = Context.Stage is { } stage ? AdaptToStage(scene, stage) : scene with { ShowsOneClient = true };
        return Context.Selection is { IsKeyHiddenForPrediction: true, Key: { } hiddenKey }
            ? scene.HideReplicasOf(hiddenKey)
            : scene;
    }

    /// <summary>A departed node keeps its card while a step names it, or while it has not handed off the key.</summary>
    private bool IsWorthShowing(NodeMark departed) => Context.Stage?.Subject is { } subject
        ? subject.Nodes.Contains(departed.View.Id)
        : !departed.ValueLabels.IsEmpty;

    private RingLayout AdaptToStage(RingLayout scene, StageOptions stage)
    {
        scene = stage.Subject is { } named ? scene.Highlight(named, Context.Snapshot) : scene;
        scene = stage.ShowsTokens ? scene : scene.WithoutRing();
        scene = stage.ShowsReplicas ? scene : scene.WithoutReplicas();
        return stage.IsSlide ? scene.ForSlide(stage.ClientNames.Values) : scene;
    }

    private void SelectPreview(int? tokens)
    {
        _tokenPreview.SetTokensPerNode(tokens);
        Context.Host.Select(Context.Selection with { PreviewTokens = tokens });
    }

    private bool IsAllowed(ScenarioAction action) =>
        Context.HasTools && NodeToolbarActions.GetRestriction(action, Context) is null
            && Gate?.GetDenialReason(action) is null;

    private void SelectNode(NodeId node) => Context.Host.Select(Context.Selection with { Node = node });

    private void SelectKey(Key key) => Context.Host.Select(Context.Selection with { Key = key });
}
