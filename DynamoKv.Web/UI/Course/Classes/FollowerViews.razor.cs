using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Lessons;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Course.Classes;

/// <summary>Mirrors the teacher's views and playback. Each follower can switch a view to a table.</summary>
public sealed partial class FollowerViews
{
    private readonly LastResult<IReadOnlyList<ViewKind>> _viewKinds = new();
    private readonly KeyRequestTracker _requestTracker = new();
    private readonly Dictionary<ViewKind, ViewPane> _panes = [];
    private readonly Dictionary<ViewKind, DynamicComponent> _displayOnlyViews = [];
    private readonly HashSet<ViewKind> _tableViews = [];
    private FollowerViewHost _viewHost = new(() => { });

    /// <summary>The frame to display, or null if nothing is presented.</summary>
    [Parameter, EditorRequired]
    public PresentationFrame? Frame { get; set; }

    /// <summary>The lecture's slide, whose open question the views must not answer, or null.</summary>
    [Parameter]
    public Slide? Slide { get; set; }

    /// <summary>True to show only the diagrams, without controls, as in the projector view.</summary>
    [Parameter]
    public bool IsDisplayOnly { get; set; }

    /// <summary>True to leave a small margin around each picture, so that similar screens can share it.</summary>
    [Parameter]
    public bool RoundsSizes { get; set; }

    [Parameter]
    public EventCallback OnActionAttempted { get; set; }

    [Inject]
    private ResultCache Results { get; set; } = null!;

    private IReadOnlyList<ViewKind> ViewKinds =>
        Frame is { Cursor.Views: var views } ? _viewKinds.Get(views, () => ViewCatalog.Parse(views)) : [];

    /// <summary>Sends the latest state to the views that animate in the browser.</summary>
    public async ValueTask UpdateAnimationsAsync(FollowerRunWindow window)
    {
        foreach (var kind in ViewKinds)
        {
            var view = IsDisplayOnly ? _displayOnlyViews.GetValueOrDefault(kind)?.Instance as IAnimatedView : _panes.GetValueOrDefault(kind)?.AnimatedView;
            if (view is not null)
            {
                await view.PushFrameAsync(window);
            }
        }
    }

    /// <inheritdoc/>
    protected override void OnInitialized() => _viewHost = new FollowerViewHost(() => InvokeAsync(() => OnActionAttempted.InvokeAsync()));

    private ViewContext CreateViewContext(PresentationFrame frame, ViewKind kind) => OpenQuestionMask.Apply(
        Slide is { Phase: not SlidePhase.Revealed } ? Slide.GeneratedQuestion : null, kind, CreateReadOnlyContext(frame, kind));

    private ViewContext CreateReadOnlyContext(PresentationFrame frame, ViewKind kind) =>
        new(frame.Session, frame.State, SelectionSerializer.Parse(frame.Cursor.Selection, frame.Cursor.SelectedKey), _viewHost)
        {
            Stage = frame.Stage,
            RequestTracker = _requestTracker,
            Shared = new SharedResults(Results, frame.Session) { RoundsSizes = RoundsSizes },
            IsCompact = ViewKinds.Count > 2,
            IsTableView = _tableViews.Contains(kind),
            UsesCausalSpacing = frame.Cursor.IsCausal,
            ActionsDisabledReason = ClassroomText.ReadOnlyWhileFollowing,
            WritesDisabledReason = ClassroomText.ReadOnlyWhileFollowing,
            CommandsDisabledReason = ClassroomText.ReadOnlyWhileFollowing,
        };

    private void ToggleTable(ViewKind kind)
    {
        if (!_tableViews.Remove(kind))
        {
            _tableViews.Add(kind);
        }
    }
}
