using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views.Flow.Geometry;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow;

/// <summary>
/// The Lab's space-time view. Its content is a projection of the log up to the cursor, and only the zoom and
/// display options are local state.
/// </summary>
public sealed partial class SpaceTimeView
{
    private const int NoMessageLimit = 0;

    /// <summary>This many log entries take as much memory in the causal order as one shape.</summary>
    private const int EntriesPerPart = 64;

    private static readonly int[] MessageLimits = [60, 300, 1_000, FlowScene.MaxMessages, NoMessageLimit];

    private FlowScene? _scene;
    private FlowDiagramData? _data;
    private (object Session, long Cursor, Instant Now, int Depth, bool IsBackgroundShown, object? Witness, FlowOperationGroups Groups) _dataCacheKey;
    private ((object Session, long Cursor, OperationId? Chosen) Of, FlowOperationGroups Found) _groupCache;
    private (FlowDiagramData Data, Selection Selection, bool IsCausal, object? Witness, double Room) _sceneCacheKey;
    private ImmutableArray<FlowHistogramBucket> _histogram = [];
    private ViewContext? _lastRenderedContext;
    private int _messageLimit = MessageLimits[0];
    private double _availableHeight = FlowLaneLayout.DefaultAvailableHeight;
    private bool _isBackgroundShown;
    private bool _areGroupsExpanded;
    private bool _hasOlderEntries;
    private bool _needsRender = true;

    [CascadingParameter]
    public KeyboardMap Keys { get; set; } = KeyboardMap.Default;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <summary>The buttons that appear beside the summary.</summary>
    [Parameter]
    public RenderFragment? Buttons { get; set; }

    private string? Summary => FlowSummaryText.Format(Scene.Data, Context.GetPreferenceList)
        ?? (Context.HasInferredMessages && Scene.Data.Messages.Length > 0 ? FlowText.LeadNoRequest : null);

    private static ImmutableArray<ViewOption> MessageLimitOptions =>
    [
        .. MessageLimits.Select(limit => ViewOption.ForNumber(
            limit, limit == NoMessageLimit ? FlowText.DepthAll : TextTemplate.Format("{0:N0}", limit))),
    ];

    private FlowMessage? SelectedMessage => Context.Selection.Message is { } number
        ? Scene.Data.Messages.FirstOrDefault(message => message.Number == number)
        : null;

    private FlowScene Scene
    {
        get
        {
            var cacheKey = (Data, Context.Selection, Context.UsesCausalSpacing, (object?)Context.CounterexampleVerdict, _availableHeight);
            if (_scene is null || _sceneCacheKey != cacheKey)
            {
                _sceneCacheKey = cacheKey;
                _scene = Context.Shared.Get(cacheKey, CreateScene, scene => CountParts(scene.Data));
            }

            return _scene;
        }
    }

    private FlowDiagramData Data
    {
        get
        {
            var cacheKey = (Context.Session, Context.Cursor, Context.Now, _messageLimit, _isBackgroundShown,
                (object?)Context.CounterexampleVerdict,
                    _areGroupsExpanded ? FlowOperationGroups.None : OperationGroups);
            if (_data is null || _dataCacheKey != cacheKey)
            {
                _dataCacheKey = cacheKey;
                (_data, _histogram, _hasOlderEntries) = Context.Shared.Get(
                    cacheKey, () => LoadData(_dataCacheKey.Groups),
                    loaded => CountParts(loaded.Data) + loaded.Histogram.Length);
            }

            return _data;
        }
    }

    // Search the largest possible range for groups, because a group can span thousands of entries.
    private FlowOperationGroups OperationGroups
    {
        get
        {
            var cacheKey = (Context.Session, Context.Cursor, Context.Selection.Operation);
            if (Context.HasInferredMessages && _groupCache.Of != cacheKey)
            {
                var first = Math.Max(1, Context.Cursor - FlowLogWindow.MaxEntries);
                _groupCache = (cacheKey, Context.Shared.Get(
                    cacheKey,
                    () => FlowOperationGroups.FromEntries(
                        Context.Session.ReadLog(first, (int)(Context.Cursor - first + 1)), cacheKey.Operation),
                    groups => groups.OperationCount));
            }

            return Context.HasInferredMessages ? _groupCache.Found : FlowOperationGroups.None;
        }
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _needsRender |= Context != _lastRenderedContext;
        _lastRenderedContext = Context;
        if (Context.Stage is { } stage)
        {
            (_messageLimit, _isBackgroundShown) = (MessageLimits[0], stage.ShowsBackground);
        }
    }

    /// <inheritdoc/>
    protected override bool ShouldRender() => _needsRender;

    /// <inheritdoc/>
    protected override void OnAfterRender(bool firstRender) => _needsRender = false;

    private static long CountParts(FlowDiagramData data) =>
        data.Messages.Length + data.Marks.Length + data.Spans.Length + data.OperationBars.Length
        + (data.CausalOrder.CauseIndexes.Count / EntriesPerPart);

    private FlowScene CreateScene() => FlowScene.Create(
        FlowCausalCones.MarkRelations(Data, Context.Selection), Context.UsesCausalSpacing,
        Context.CounterexampleVerdict?.Lines, _availableHeight);

    private (FlowDiagramData Data, ImmutableArray<FlowHistogramBucket> Histogram, bool HasOlderEntries) LoadData(
        FlowOperationGroups groups)
    {
        var messageCount = _messageLimit == NoMessageLimit ? FlowScene.MaxMessages : _messageLimit;
        var window = FlowLogWindow.Read(Context.Session, Context.Cursor, messageCount, _isBackgroundShown, Context.CounterexampleVerdict?.Lines.Min() ?? groups.NewestRequestEntry, groups);
        var showsHistogram = _messageLimit == NoMessageLimit && window.HasOlderEntries;
        var histogram = showsHistogram
            ? FlowHistogramBucket.CreateBuckets(Context.Session, Context.Cursor, Context.Now)
            : [];
        var data = FlowDataBuilder.Build(
            window.InitialSnapshot, showsHistogram ? [] : window.Entries, Context.Now, _isBackgroundShown, groups);
        return (data, histogram, window.HasOlderEntries);
    }

    private void SetMessageLimit(string limit)
    {
        _messageLimit = int.Parse(limit, CultureInfo.InvariantCulture);
        _needsRender = true;
    }

    private void SetAvailableHeight(double availableHeight)
    {
        availableHeight = Context.Shared.RoundsSizes ? Context.Shared.Round((int)availableHeight) : availableHeight;
        _needsRender |= availableHeight != _availableHeight;
        _availableHeight = availableHeight;
    }

    private void SetBackgroundShown(bool isShown)
    {
        _isBackgroundShown = isShown;
        _needsRender = true;
    }

    private void SetGroupsExpanded(bool areExpanded)
    {
        _areGroupsExpanded = areExpanded;
        _needsRender = true;
    }

    /// <summary>Switches from the whole-run histogram to a detailed view that ends at the given event.</summary>
    private void ShowDetailAt(long number)
    {
        _messageLimit = MessageLimits[1];
        _needsRender = true;
        Context.Host.Seek(number);
    }

    /// <summary>Seeks to the time at the given fraction of the diagram's width.</summary>
    private void SeekToFraction(double fraction)
    {
        var span = (Data.End - Data.Start) * Math.Clamp(fraction, 0, 1);
        ShowDetailAt(Context.Session.EventAt(Data.Start + span));
    }
}
