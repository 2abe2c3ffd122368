using DynamoKv.Engine.Experiments.Staleness;
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Web.UI.Views.Plots;

/// <summary>Plots the log up to the cursor over time. Selecting a time range also selects its log entries.</summary>
public sealed partial class PlotsView
{
    private const int PredictionTrials = 2_000;
    private const int SliderMaximum = 1_000;

    private readonly Dictionary<long, ClusterGauges> _gaugeCache = [];
    private IncrementalLogProjection<RunFacts>? _logProjection;
    private ImmutableArray<Plot> _plots = [];
    private string? _summary;
    private IReadOnlyList<FaultWindow> _faults = [];
    private IReadOnlyList<TraceGap> _gaps = [];
    private (Instant From, Instant Until, long First, long Last) _window;
    private (object?, long, int, int, PlotKind?, bool) _plotCacheKey;
    private double _bucketWidthSeconds;
    private long _discardedOperationCount;
    private bool _hasPrediction;
    private bool _isLogVisible;
    private int _rangeStart;
    private int _rangeEnd = SliderMaximum;

    [Parameter, EditorRequired]
    public ViewContext Context { get; set; } = null!;

    /// <inheritdoc/>
    protected override void OnParametersSet() => UpdatePlots();

    private string? GetHue(Plot plot, PlotLine line) => plot.Title == PlotsText.Load
        ? NodeStyle.ForNode(Context.Snapshot, new NodeId(line.Name)).HueClass
        : null;

    private void UpdatePlots()
    {
        (_rangeStart, _rangeEnd) = Context.IsOnStage ? (0, SliderMaximum) : (_rangeStart, _rangeEnd);
        var cacheKey = (
            Context.Session, Context.Cursor, _rangeStart, _rangeEnd, Context.Selection.Plot, Context.IsOnStage);
        if (cacheKey.Equals(_plotCacheKey))
        {
            return;
        }

        if (!ReferenceEquals(_plotCacheKey.Item1, Context.Session))
        {
            _gaugeCache.Clear();
        }

        _plotCacheKey = cacheKey;
        _logProjection ??= new IncrementalLogProjection<RunFacts>(CreateInitialFacts, (facts, entries) => facts.Add(entries), mutatesState: true);
        var facts = _logProjection.GetStateAt(Context.Session, Context.Cursor);
        _window = GetSelectedWindow(FindTrafficStart() ?? facts.Since ?? Context.Snapshot.Now, Context.Snapshot.Now);
        var buckets = PlotBucket.Split(facts, _window.From, _window.Until);
        _faults = [.. facts.Faults.Where(fault => fault.From <= _window.Until && (fault.Until is not { } end || end >= _window.From))];
        _gaps = [.. facts.Gaps.Where(gap => gap.From <= _window.Until && (gap.Until is not { } end || end >= _window.From))];
        var timeUntilFresh = facts.Delays.AreKnown ? PredictTimeUntilFresh(facts, Context.Options.Quorum) : null;
        var series = new LabPlots(buckets, [.. buckets.Select(GetGauges)], [.. Context.Snapshot.Nodes.Keys], _faults, timeUntilFresh)
        {
            TimeUntilFreshByQuorum = PredictOtherQuorums(facts),
            QuorumChanges = facts.QuorumChanges,
            DefinesLatency = !Context.IsOnStage,
            Gaps = _gaps,
            HasIncompleteRequests = facts.HasMissed || Context.Session.FirstEvent > 1,
            HasIncompleteKeys = Context.Snapshot.Nodes.Values.Any(node => !node.IsWhole),
            TimeOffsetSeconds = Context.IsLive ? (facts.Since ?? Instant.Zero).SinceStart.TotalSeconds : 0,
        };
        (_plots, _summary) = series.BuildAllPlots(Context.Selection.Plot) switch
        {
            [] => (ImmutableArray<Plot>.Empty, null),
            [var first, ..] when Context.IsOnStage => ([first with { Note = null }], series.FormatSummary(first)),
            var all => (all, series.FormatSummary()),
        };
        (_bucketWidthSeconds, _discardedOperationCount,
                _hasPrediction) = (buckets.Count > 1
                    ? buckets[1].DurationSeconds
                    : buckets.Sum(bucket => bucket.DurationSeconds),
            facts.Forgotten, timeUntilFresh is not null);
    }

    /// <summary>
    /// On a stage, the share of stale reads is plotted from the start of the background traffic. A single earlier read
    /// is either 0% or 100% stale, and would dictate the scale. Returns null to plot the whole run.
    /// </summary>
    private Instant? FindTrafficStart() =>
        Context is { IsOnStage: true, Selection.Plot: PlotKind.Staleness, Session.Scenario.Workload: { } workload }
        && Instant.After(workload.Start) < Context.Snapshot.Now
            ? Instant.After(workload.Start)
            : null;

    private RunFacts CreateInitialFacts()
    {
        var session = Context.Session;
        var hasSets = session.Scenario is { } file && Engine.Scenarios.Running.RunEvidence.UsesSets(file);
        var facts = new RunFacts(Context.Options.VersionMode) { HasSets = hasSets };
        return facts.BeginAfter(session.SnapshotAt(session.FirstEvent - 1));
    }

    private (Instant From, Instant Until, long First, long Last) GetSelectedWindow(Instant since, Instant now)
    {
        var length = now - since;
        var (from, until) = (since + (length * ((double)_rangeStart / SliderMaximum)), since + (length * ((double)_rangeEnd / SliderMaximum)));
        var first = from == since ? Context.Session.FirstEvent : Context.Session.EventAt(from) + 1;
        return (from, until, Math.Min(first, Context.Cursor), Math.Min(Context.Session.EventAt(until), Context.Cursor));
    }

    private ClusterGauges GetGauges(PlotBucket bucket)
    {
        var number = Math.Min(Context.Session.EventAt(bucket.Until), Context.Cursor);
        if (!_gaugeCache.TryGetValue(number, out var gauges))
        {
            var placement = Context.Session.PlacementAt(number);
            gauges = ClusterGauges.Of(Context.Session.SnapshotAt(number), placement, placement.Quorum.N);
            _gaugeCache[number] = gauges;
        }

        return gauges;
    }

    // A request can override the cluster's quorum, and the cluster's quorum can change during a run.
    private Dictionary<Quorum, Sample> PredictOtherQuorums(RunFacts facts) => facts.Operations
        .Select(fact => fact.Quorum).OfType<Quorum>().Distinct()
        .Where(quorum => facts.Delays.AreKnown && quorum != Context.Options.Quorum)
        .ToDictionary(quorum => quorum, quorum => PredictTimeUntilFresh(facts, quorum));

    /// <summary>Runs the bounded staleness model on the measured delays, which must be known.</summary>
    private Sample PredictTimeUntilFresh(RunFacts facts, Quorum quorum)
    {
        var options = Context.Options;
        var model = new WarsByMeasurement([.. facts.Delays.Writes], [.. facts.Delays.Acknowledgements], [.. facts.Delays.Reads], [.. facts.Delays.Replies]);
        var profile = Context.Session.Scenario?.Cluster is { } part
            ? part.Features.ApplyTo(part.Profile)
            : ProtocolProfile.Production;
        var cluster = new WarsTrials(quorum, options.Coordinator, Context.Snapshot.Nodes.Count)
        {
            ReadCoordinator = options.GetReadCoordinator(profile),
            HedgeAfter = options.HedgeAfter,
        };
        return model.Draw(cluster, PredictionTrials, new DeterministicRandom(1).Stream("staleness"));
    }

    private void SetRangeBound(ChangeEventArgs change, bool isStart)
    {
        var value = int.Parse((string)change.Value!, CultureInfo.InvariantCulture);
        (_rangeStart, _rangeEnd) = isStart ? (Math.Min(value, _rangeEnd - 1), _rangeEnd) : (_rangeStart, Math.Max(value, _rangeStart + 1));
        UpdatePlots();
    }

    private void ResetRange()
    {
        (_rangeStart, _rangeEnd) = (0, SliderMaximum);
        UpdatePlots();
    }
}
