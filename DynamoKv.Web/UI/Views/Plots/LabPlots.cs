using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios.Reports;
using static DynamoKv.Web.UI.Views.Plots.PlotBucket;

namespace DynamoKv.Web.UI.Views.Plots;

/// <summary>Builds a run's plots on a shared time axis.</summary>
/// <param name="Gauges">The cluster gauges at the end of each bucket.</param>
/// <param name="TimeUntilFresh">
/// The bounded staleness model's distribution of the time after a write, in ms, until reads are fresh. Null if no
/// prediction is available.
/// </param>
internal sealed record LabPlots(
    IReadOnlyList<PlotBucket> Buckets, IReadOnlyList<ClusterGauges> Gauges, IReadOnlyList<NodeId> Nodes, IReadOnlyList<FaultWindow> Faults, Sample? TimeUntilFresh)
{
    public const int MaxNodeLines = 10;

    /// <summary>The maximum number of requests plotted individually. Beyond this, points show aggregates.</summary>
    public const int MaxIndividualRequests = 200;

    private readonly ImmutableArray<RunSlice> _slices = Record(Buckets);

    public IReadOnlyList<PlotBucket> Buckets { get; } = Buckets;

    /// <summary>The offset subtracted from all times, in seconds, because real timestamps count from 1970.</summary>
    public double TimeOffsetSeconds { get; init; }

    /// <summary>The intervals for which a real node's trace is missing. Unknown values are not plotted.</summary>
    public IReadOnlyList<TraceGap> Gaps { get; init; } = [];

    /// <summary>True if a real cluster's log contains only some of the requests in this time range.</summary>
    public bool HasIncompleteRequests { get; init; }

    /// <summary>True if a real cluster's snapshot contains only some of its keys.</summary>
    public bool HasIncompleteKeys { get; init; }

    /// <summary>The model's distribution for reads that used a quorum other than the cluster's current one.</summary>
    internal Dictionary<Quorum, Sample> TimeUntilFreshByQuorum { get; init; } = [];

    internal IReadOnlyList<(Instant At, Quorum Quorum)> QuorumChanges { get; init; } = [];

    /// <summary>False to leave out how latency is measured, which an audience does not need.</summary>
    internal bool DefinesLatency { get; init; } = true;

    /// <summary>Builds all plots. The chosen plot comes first, and plots that are empty or all zero come last.</summary>
    public ImmutableArray<Plot> BuildAllPlots(PlotKind? first = null) => Buckets.Count == 0 ? [] :
    [
        .. PlotKinds.All.Select(kind => (IsChosen: kind == first, Plot: BuildPlot(kind)))
            .OrderBy(entry => !entry.IsChosen)
            .ThenBy(entry => !entry.Plot.Lines.Any(line => line.Points.Any(point => point.Y > 0)))
            .Select(entry => entry.Plot),
    ];

    public string FormatSummary() =>
        string.Join(' ', new[] { FormatOutcomes(), FormatStaleReads(), FormatDivergence() }.OfType<string>());

    /// <summary>Formats a short summary of a single plot, for a stage that shows only that plot.</summary>
    public string FormatSummary(Plot plot)
    {
        OperationFact[] reads = [.. Buckets.SelectMany(GetCheckedReads)];
        if (plot.Title == PlotsText.Staleness && FormatStaleReads() is { } measured)
        {
            return TimeUntilFresh is null ? measured : measured + " " + TextTemplate.Format(
                PlotsText.LeadPredicted,
                100.0 * reads.Count(read => read.IsStale == true) / reads.Length, PredictStalePercent(reads));
        }

        return (plot.Title == PlotsText.Hints ? FormatDivergence() : null) ?? plot.Note ?? FormatOutcomes();
    }

    public Plot BuildPlot(PlotKind kind) => kind switch
    {
        PlotKind.Replicas => AddIncompleteKeysNote(BuildHintPlot()),
        PlotKind.Operations => BuildOutcomePlot(),
        PlotKind.Staleness => BuildStalenessPlot(),
        PlotKind.Gets => BuildLatencyPlot(PlotsText.GetLatency, isGet: true),
        PlotKind.Puts => BuildLatencyPlot(PlotsText.PutLatency, isGet: false),
        PlotKind.Siblings => AddIncompleteKeysNote(BuildSiblingPlot()),
        _ => BuildLoadPlot(),
    };

    private static (string Name, string? Unit) Milliseconds => (PlotsText.LatencyY, "ms");

    private double StartSeconds => Buckets[0].From.SinceStart.TotalSeconds - TimeOffsetSeconds;

    private double EndSeconds => Buckets[^1].Until.SinceStart.TotalSeconds - TimeOffsetSeconds;

    private string FormatOutcomes()
    {
        var states = Buckets.SelectMany(bucket => bucket.Operations).ToLookup(fact => fact.State);
        var parts = new (OperationState State, string Words)[]
        {
            (OperationState.Succeeded, PlotsText.LeadSucceeded), (OperationState.Failed, PlotsText.LeadFailed),
            (OperationState.Unknown, PlotsText.LeadUnknown), (OperationState.Running, HasIncompleteRequests ? PlotsText.LeadUnobserved : PlotsText.LeadRunning),
        };
        var count = states.Sum(state => state.Count());
        var summary = TextTemplate.Format(
            count == 1 ? PlotsText.LeadOne : PlotsText.Lead, count, EndSeconds - StartSeconds,
            TextTemplate.FormatList(parts.Where(part => part.State == OperationState.Succeeded || states.Contains(part.State))
                .Select(part => TextTemplate.Format(part.Words, states[part.State].Count()))));
        return HasIncompleteRequests ? summary + " " + PlotsText.LeadIncomplete : summary;
    }

    // A total would hide that stale reads have stopped, for example after a change of quorums.
    private string? FormatStaleReads()
    {
        const int MinExpectedStaleReads = 10; // At the earlier rate. A shorter streak could be chance.
        var reads = Buckets.SelectMany(GetCheckedReads).ToArray();
        var stale = reads.Count(read => read.IsStale == true);
        var recent = Buckets.Select(GetCheckedReads).Reverse()
            .TakeWhile(bucket => bucket.All(read => read.IsStale == false)).Sum(bucket => bucket.Length);
        return reads.Length == 0 ? null
            : stale * recent >= MinExpectedStaleReads * (reads.Length - recent) && stale > 0
                ? TextTemplate.Format(PlotsText.LeadNoLongerStale, recent, stale)
            : TextTemplate.Format(PlotsText.LeadStale, stale, reads.Length);
    }

    private string? FormatDivergence() =>
        Gauges.Select(gauges => gauges.Divergent).DefaultIfEmpty(0).Max() is > 0 and var peak
            ? TextTemplate.Format(
                HasIncompleteKeys ? PlotsText.LeadObservedDiffer : PlotsText.LeadDiffers, peak, Gauges[^1].Divergent)
            : null;

    private Plot BuildLatencyPlot(string title, bool isGet)
    {
        OperationFact[] answered = [.. Buckets.SelectMany(bucket => GetSuccessfulOperations(bucket, isGet))];
        var latencies = new Sample([.. answered.Select(GetLatencyMilliseconds)]);
        var definition = DefinesLatency
            ? " " + LatencyDefinition.Describe(answered.Count(fact => fact.Attempt?.Client is not null), answered.Length)
            : "";
        if (answered.Length > MaxIndividualRequests)
        {
            var median = CreateLine(PlotsText.Median, isGet ? MetricCatalog.GetP50 : MetricCatalog.PutP50);
            var maximum = CreateLine(PlotsText.Maximum, (_, slice) => slice.GetLatencies(!isGet).GetQuantile(1));
            return CreatePlot(title, Milliseconds, median, maximum) with
            {
                IsYLogarithmic = median.Points.All(point => point.Y > 0),
                Note = TextTemplate.Format(PlotsText.LatencyOverall, latencies.Count, latencies.Quantile(0.5), latencies.Quantile(1), FormatOperationsPerPoint(isGet))
                    + definition,
            };
        }

        var points = answered.OrderBy(fact => fact.EnteredAt).Select(fact => (fact.EnteredAt.SinceStart.TotalSeconds - TimeOffsetSeconds, GetLatencyMilliseconds(fact)));
        var plot = CreatePlot(
            title, Milliseconds, new PlotLine(PlotsText.EachRequest, [.. points]) { IsMarksOnly = true });
        var note = answered switch
        {
            [] => null,
            [var only] => TextTemplate.Format(PlotsText.LatencyOfOne, GetLatencyMilliseconds(only)),
            _ => TextTemplate.Format(
                PlotsText.LatencyPerRequest, latencies.Count, latencies.Quantile(0.5), latencies.Quantile(1)),
        };
        return note is null ? plot : plot with { Note = note + definition };
    }

    /// <summary>Formats the number of operations per data point, such as "2" or "1 to 3".</summary>
    private string FormatOperationsPerPoint(bool isGet)
    {
        var counts = Buckets.Select(bucket => GetSuccessfulOperations(bucket, isGet).Count()).Where(count => count > 0).ToArray();
        return counts.Min() == counts.Max()
            ? TextTemplate.Format("{0}", counts[0])
            : TextTemplate.Format(PlotsText.Between, counts.Min(), counts.Max());
    }

    /// <summary>Plots cumulative counts for few operations, because a rate plot would show only spikes.</summary>
    private Plot BuildOutcomePlot()
    {
        var areFew = Buckets.Sum(bucket => bucket.Operations.Length) <= MaxIndividualRequests;
        return areFew
            ? CreatePlot(
                PlotsText.Rate, (PlotsText.CumulativeY, null),
                CreateCumulativeLine(PlotsText.Succeeded, MetricCatalog.Throughput),
                CreateCumulativeLine(PlotsText.Failed, MetricCatalog.FailedPerSecond),
                CreateCumulativeLine(PlotsText.Unknown, MetricCatalog.UnknownPerSecond))
            : CreatePlot(
                PlotsText.Rate, (PlotsText.RateY, "/s"),
                CreateLine(PlotsText.Succeeded, MetricCatalog.Throughput),
                CreateLine(PlotsText.Failed, MetricCatalog.FailedPerSecond),
                CreateLine(PlotsText.Unknown, MetricCatalog.UnknownPerSecond));
    }

    private PlotLine CreateCumulativeLine(string name, MetricDefinition rate)
    {
        var count = 0.0;
        return CreateSteppedLine(name, _slices.Select(slice => count += rate.Ratio!(slice).Numerator));
    }

    private Plot BuildStalenessPlot()
    {
        var measured = CreateLine(PlotsText.Measured, MetricCatalog.StaleReads);
        return TimeUntilFresh is null
            ? CreatePlot(PlotsText.Staleness, (PlotsText.StalenessY, "%"), measured)
            : CreatePlot(
                PlotsText.Staleness, (PlotsText.StalenessY, "%"), measured,
                CreateLine(
                    PlotsText.Predicted,
                    (bucket, _) => PredictStalePercent(GetCheckedReads(bucket)))) with
            { Note = FormatOverallStaleness() };
    }

    // A single data point has too few reads to be reliable, so compare the prediction with all reads together.
    private string? FormatOverallStaleness()
    {
        OperationFact[] reads = [.. Buckets.SelectMany(GetCheckedReads)];
        var stale = new Proportion(reads.Count(read => read.IsStale == true), reads.Length);
        return reads.Length > 1 && PredictStalePercent(reads) is { } predicted
            ? TextTemplate.Format(PlotsText.StalenessOverall, reads.Length, 100 * stale.Share, 100 * stale.Wilson().Low, 100 * stale.Wilson().High, predicted)
            : null;
    }

    private Plot AddIncompleteKeysNote(Plot plot) => HasIncompleteKeys ? plot with { Note = PlotsText.ObservedKeysOnly } : plot;

    private Plot BuildHintPlot() => CreatePlot(
        PlotsText.Hints, (PlotsText.HintsY, null),
        CreateGaugeLine(PlotsText.HintCount, gauges => gauges.Hints),
        CreateGaugeLine(PlotsText.Divergent, gauges => gauges.Divergent) with { IsFilled = true });

    private Plot BuildSiblingPlot() => CreatePlot(
        PlotsText.Siblings, (PlotsText.SiblingsY, null),
        CreateGaugeLine(PlotsText.WithSiblings, gauges => gauges.WithSiblings), CreateGaugeLine(PlotsText.MaxSiblings, gauges => gauges.MostSiblings));

    private Plot BuildLoadPlot() =>
        CreatePlot(PlotsText.Load, (PlotsText.LoadY, "/s"), [.. Nodes.Take(MaxNodeLines).Select(node =>
            CreateLine(node.Value, (bucket, _) => IsNodeTraced(node, bucket)
                ? bucket.Attempts.Count(fact => fact.Coordinator == node) / bucket.DurationSeconds
                : null))]);

    private Plot CreatePlot(string title, (string Name, string? Unit) y, params ImmutableArray<PlotLine> lines) => new()
    {
        Title = title,
        XLabel = PlotsText.XLabel,
        XUnit = "s",
        YLabel = y.Name,
        YUnit = y.Unit,
        Lines = lines,
        XRange = (StartSeconds, EndSeconds),
        Markers = [.. QuorumChanges.Select(change => (
            change.At.SinceStart.TotalSeconds - TimeOffsetSeconds,
            TextTemplate.Format(PlotsText.QuorumChange, change.Quorum.N, change.Quorum.R, change.Quorum.W)))],
        Bands = [.. Faults.GroupBy(fault => (fault.Fault, fault.From, fault.Until)).Select(faults => CreateBand(FormatFaultName([.. faults]), faults.Key.From, faults.Key.Until))
            .Concat(Gaps.Select(gap => CreateBand(TextTemplate.Format(PlotsText.Gap, gap.Node), gap.From, gap.Until)))
            .Where(band => band.Until > StartSeconds && band.From < EndSeconds)],
    };

    // A fault that affects several nodes at once is shown as one band with one name.
    private static string FormatFaultName(FaultWindow[] faults) =>
        faults.Length == 1 ? faults[0].What : TextTemplate.Format(PlotsText.AndMore, faults[0].What, faults.Length - 1);

    // A fault can be older than the oldest entry in a real cluster's log.
    private PlotBand CreateBand(string name, Instant from, Instant? until) =>
        new(name, Math.Max(0, from.SinceStart.TotalSeconds - TimeOffsetSeconds), until is { } end ? end.SinceStart.TotalSeconds - TimeOffsetSeconds : EndSeconds);

    private bool IsNodeTraced(NodeId node, PlotBucket bucket) => !Gaps.Any(gap => gap.Node == node && gap.Covers(bucket.From, bucket.Until));

    private bool HasTraceData(PlotBucket bucket) => Gaps.Count == 0 || Nodes.Any(node => IsNodeTraced(node, bucket));

    private static IEnumerable<OperationFact> GetSuccessfulOperations(PlotBucket bucket, bool isGet) => bucket.Operations
        .Where(fact => fact.Kind == (isGet ? OperationKind.Get : OperationKind.Put) && fact.Latency is not null);

    private static double GetLatencyMilliseconds(OperationFact fact) => fact.Latency!.Value.TotalMilliseconds;

    // Averages the model's prediction over the ages of the reads. A key that was never written cannot be stale.
    private double? PredictStalePercent(OperationFact[] reads) => reads.Length > 0
        ? reads.Average(read => read.Age is { } age ? 100 * (1 - GetModel(read).AtMost(age.TotalMilliseconds).Share) : 0)
        : null;

    private Sample GetModel(OperationFact read) =>
        read.Quorum is { } quorum && TimeUntilFreshByQuorum.TryGetValue(quorum, out var model) ? model : TimeUntilFresh!;

    // Without a trace, a rate is unknown rather than zero.
    private PlotLine CreateLine(string name, MetricDefinition metric) => CreateLine(name, (bucket, slice) =>
        metric.Unit == MetricUnit.PerSecond && !HasTraceData(bucket)
            ? null
            : metric.Measure(slice) * metric.ChartScale);

    private PlotLine CreateLine(string name, Func<PlotBucket, RunSlice, double?> value)
    {
        var points = Buckets.Zip(
            _slices, (bucket, slice) => (bucket.MidpointSeconds - TimeOffsetSeconds, value(bucket, slice)));
        return PlotLine.Of(name, [.. points]) with { IsDense = true };
    }

    private PlotLine CreateGaugeLine(string name, Func<ClusterGauges, double> value) => CreateSteppedLine(name, Gauges.Select(value));

    private PlotLine CreateSteppedLine(string name, IEnumerable<double> counts)
    {
        var points = Buckets.Zip(counts, (bucket, count) => (
            X: bucket.Until.SinceStart.TotalSeconds - TimeOffsetSeconds, Y: HasTraceData(bucket) ? count : (double?)null));
        return PlotLine.Of(name, [.. points]) with { IsStepped = true };
    }
}
