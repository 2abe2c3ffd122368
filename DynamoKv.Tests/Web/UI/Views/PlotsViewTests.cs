// Tests the view that plots a run's metrics over time.
using AngleSharp.Dom;
using Bunit;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Shared.Charts;
using DynamoKv.Web.UI.Shared.Drawings;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Plots;

namespace DynamoKv.Tests.UI.Views;

public sealed class PlotsViewTests : ViewTestBase
{
    [Slow]
    [Fact]
    public void Plotted_operation_counts_match_the_log_at_200_random_events()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(150);
        var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext()));
        foreach (var cursor in SampleEventNumbers(200, seed: 2).Where(moment => moment > 50))
        {
            var context = GetContextAt(cursor);
            view.Render(with => with.Add(it => it.Context, context with { IsTableView = true }));
            var log = Session.ReadLog(1, (int)cursor);
            var buckets = PlotBucket.Split(new Engine.Projections.Series.RunFacts(Engine.Versioning.VersionMode.Dotted).Add(log), log[0].At, context.Snapshot.Now);
            Assert.Equal(log.Count(entry => entry.What is TraceEvent.RequestEntered), buckets.Sum(bucket => bucket.Attempts.Length));
            var rows = view.Find($"[aria-label='{PlotsText.Rate}'] table").QuerySelectorAll("tbody tr");
            Assert.Equal(buckets.Count, rows.Length);
            var counts = rows.Select(row => double.Parse(row.Children[1].TextContent, CultureInfo.InvariantCulture)).ToArray();
            // With few requests, the plot shows a running total instead of a rate.
            var isCumulative = buckets.Sum(bucket => bucket.Operations.Length) <= LabPlots.MaxIndividualRequests;
            Assert.Equal(CountSuccessfulResponses(log), (int)Math.Round(isCumulative ? counts[^1] : counts.Zip(buckets).Sum(pair => pair.First * pair.Second.DurationSeconds)));
        }
    }

    [Fact]
    public void Each_plot_has_one_line_per_table_column()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(100);
        var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext()));
        Assert.Equal(7, view.FindAll(".chart").Count);
        var lines = view.FindAll(".chart")
            .Select(chart => chart.QuerySelectorAll(".chart-picture .series").Length).ToArray();
        // The fault is described once and marked in every plot.
        Assert.Matches("^C is down, [0-9.]+ s to [0-9.]+ s$", view.Find(".chart-faults li").TextContent);
        Assert.All(view.FindAll(".chart"), chart => Assert.Single(chart.QuerySelectorAll(".chart-tints i")));
        // The lines of the load plot have their nodes' colors.
        Assert.Equal(
            ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4"],
            view.FindAll($"[aria-label='{PlotsText.Load}'] .series").Select(series => series.ClassList[1]));
        view.Render(with => with.Add(it => it.Context, GetLatestContext() with { IsTableView = true }));
        Assert.Equal(lines, view.FindAll("table.plot-twin").Select(table => table.QuerySelectorAll("thead th").Length - 1));
    }

    [Fact]
    public void A_change_of_quorums_is_marked_once_at_the_time_when_the_first_node_learns_of_it()
    {
        var (old, next) = (new Quorum(3, 1, 1), new Quorum(3, 2, 2));
        TraceEvent.QuorumChanged[] events = [new(old, next), new(old, next), new(next, null), new(next, old)];
        var facts = new Engine.Projections.Series.RunFacts(VersionMode.Dotted)
            .Add(events.Select((what, second) => new LogEntry(second + 1, AtSecond(second), null, 0, what)));
        var plots = new LabPlots([new PlotBucket(AtSecond(0), AtSecond(2), [])], [], [], [], TimeUntilFresh: null)
        {
            QuorumChanges = facts.QuorumChanges,
        };

        var plot = plots.BuildPlot(PlotKind.Staleness);
        var chart = BunitContext.Render<StackedCharts>(with => with.Add(it => it.Plots, [plot]));

        Assert.Equal([0.0, 3.0], plot.Markers.Select(marker => marker.At));
        Assert.Equal("Changed to N = 3, R = 2, W = 2", Assert.Single(chart.FindAll(".chart-marker text")).TextContent);
    }

    [Theory]
    [InlineData(10, 12, 14)]
    [InlineData(90, 95, 99)]
    [InlineData(1, 50, 100)]
    public void The_label_of_each_quorum_change_is_next_to_its_line(params int[] seconds)
    {
        var plots = new LabPlots([new PlotBucket(AtSecond(0), AtSecond(100), [])], [], [], [], TimeUntilFresh: null)
        {
            QuorumChanges = [.. seconds.Select(second => (AtSecond(second), Quorum.Default))],
        };
        var plot = plots.BuildPlot(PlotKind.Staleness);
        static double ReadX(IElement marker, string shape, string attribute) => double.Parse(
            marker.QuerySelector(shape)!.GetAttribute(attribute)!.TrimStart('M').Split(',', ' ')[0],
            CultureInfo.InvariantCulture);

        var markers = BunitContext.Render<StackedCharts>(with => with.Add(it => it.Plots, [plot]))
            .FindAll(".chart-marker");

        var width = PictureFont.SmallBold.Measure(plot.Markers[0].Text);
        Assert.Equal(seconds.Length, markers.Count);
        Assert.All(markers, marker =>
            Assert.InRange(Math.Abs(ReadX(marker, "text", "x") - ReadX(marker, "path", "d")), 0, (width / 2) + 7));
    }

    [Fact]
    public void An_interval_without_reads_leaves_a_gap_in_the_read_latency_line()
    {
        var facts = Enumerable.Range(0, 3).Select(second => new PlotBucket(
            AtSecond(second), AtSecond(second + 1), second == 1 ? [] : [.. Enumerable.Repeat(CreateReadAt(second), LabPlots.MaxIndividualRequests)])).ToArray();
        var plots = new LabPlots(facts, [], [], [], TimeUntilFresh: null);
        var gets = plots.BuildPlot(PlotKind.Gets);
        Assert.Equal([PlotsText.Median, PlotsText.Maximum], gets.Lines.Select(line => line.Name));
        Assert.Equal([1.5], gets.Lines[0].Unknown);
        Assert.Empty(plots.BuildPlot(PlotKind.Puts).Lines[0].Points);
        Assert.Empty(plots.BuildPlot(PlotKind.Operations).Lines[0].Unknown);
        var chart = BunitContext.Render<StackedCharts>(with => with.Add(it => it.Plots, [gets]));
        Assert.Empty(chart.FindAll(".series .series-line"));
        Assert.Equal(4, chart.FindAll(".series .series-marker").Count);
    }

    [Fact]
    public void The_latency_summary_covers_all_requests()
    {
        var at = CreateReadAt(0);
        PlotBucket[] buckets =
        [
            new(AtSecond(0), AtSecond(1), [at, at with { AnsweredAt = at.EnteredAt }, at with { AnsweredAt = at.EnteredAt }]), new(AtSecond(1), AtSecond(2), [CreateReadAt(1)]),
        ];
        PlotBucket[] many = [buckets[0] with { Operations = [.. Enumerable.Repeat(buckets[0].Operations[1], 300)] }, buckets[1]];

        var label = " " + PlotsText.TimedAtNode;
        Assert.Equal(TextTemplate.Format(PlotsText.LatencyOfOne, 500.0) + label, RenderNote([buckets[1]]));
        Assert.Equal(TextTemplate.Format(PlotsText.LatencyPerRequest, 4, 0.0, 500.0) + label, RenderNote(buckets));
        Assert.Equal(TextTemplate.Format(PlotsText.LatencyOverall, 301, 0.0, 500.0, "1 to 300") + label, RenderNote(many));

        string RenderNote(PlotBucket[] shown) =>
            BunitContext.Render<StackedCharts>(with => with.Add(
                    it => it.Plots, [new LabPlots(shown, [], [], [], TimeUntilFresh: null).BuildPlot(PlotKind.Gets)]))
                .Find(".chart-note").TextContent.Trim();
    }

    [Fact]
    public void A_fault_that_predates_the_log_is_drawn_from_the_start_of_the_axis()
    {
        Engine.Projections.Series.FaultWindow[] faults = [new("n3 is slow", AtSecond(10), null, 1)];
        var plots = new LabPlots([new(AtSecond(50), AtSecond(55), [])], [], [], faults, TimeUntilFresh: null) { TimeOffsetSeconds = 50 };

        var band = Assert.Single(plots.BuildPlot(PlotKind.Operations).Bands);

        Assert.Equal((0, 5), (band.From, band.Until));
    }

    [Fact]
    public void The_summary_sentence_counts_requests_by_outcome()
    {
        var at = CreateReadAt(0);
        PlotBucket[] buckets = [new(
            AtSecond(0), AtSecond(2), [at, at, at with { State = Engine.Projections.OperationState.Unknown }])];
        Assert.Equal(
            "3 requests in 2 s: 2 succeeded, 1 with an unknown outcome.",
            new LabPlots(buckets, [], [], [], TimeUntilFresh: null).FormatSummary());
        Assert.Equal(
            "2 requests in 2 s: 2 succeeded. Stale reads: 1 of 2.",
            new LabPlots([new(AtSecond(0), AtSecond(2), [at with { IsStale = true }, at with { IsStale = false }])], [], [], [], TimeUntilFresh: null).FormatSummary());
        Assert.Equal("1 request in 2 s: 1 succeeded.", new LabPlots([new(AtSecond(0), AtSecond(2), [at])], [], [], [], TimeUntilFresh: null).FormatSummary());
    }

    [Fact]
    public void The_staleness_summary_compares_the_measured_and_predicted_rates()
    {
        var (fresh, stale) = (CreateReadAt(0) with { IsStale = false, Age = TimeSpan.FromSeconds(1) }, CreateReadAt(0) with { IsStale = true, Age = TimeSpan.FromSeconds(1) });
        PlotBucket[] buckets = [new(AtSecond(0), AtSecond(1), [fresh, fresh]), new(AtSecond(1), AtSecond(2), [fresh, stale])];

        var series = new LabPlots(buckets, [], [], [], new Engine.Experiments.Statistics.Sample([0, 500, 900, 2000]));
        var plot = series.BuildPlot(PlotKind.Staleness);

        // A single read is too few for a percentage.
        var single = new LabPlots([new(AtSecond(0), AtSecond(1), [fresh])], [], [], [], series.TimeUntilFresh);
        Assert.Null(single.BuildPlot(PlotKind.Staleness).Note);
        Assert.Equal(TextTemplate.Format(PlotsText.StalenessOverall, 4, 25.0, 4.6, 69.9, 25.0), plot.Note);
    }

    [Fact]
    public void Each_read_is_predicted_with_the_quorum_that_it_used()
    {
        var weak = new Quorum(3, 1, 1);
        var after = CreateReadAt(0) with { IsStale = false, Age = TimeSpan.FromSeconds(1) };
        var before = after with { IsStale = true, Quorum = weak };
        PlotBucket[] buckets = [new(AtSecond(0), AtSecond(1), [before]), new(AtSecond(1), AtSecond(2), [after])];

        var series = new LabPlots(buckets, [], [], [], new Engine.Experiments.Statistics.Sample([0, 0]))
        {
            TimeUntilFreshByQuorum = new() { [weak] = new Engine.Experiments.Statistics.Sample([0, 2000]) },
        };

        Assert.EndsWith(
            TextTemplate.Format(PlotsText.LeadPredicted, 50.0, 25.0),
            series.FormatSummary(series.BuildPlot(PlotKind.Staleness)), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_first_plot_has_something_to_show(bool hasStaleRead)
    {
        PlotBucket[] buckets = [new(AtSecond(0), AtSecond(1), [CreateReadAt(0) with { IsStale = hasStaleRead }])];

        var plots = new LabPlots(buckets, [], [], [], TimeUntilFresh: null).BuildAllPlots();

        Assert.Equal(hasStaleRead ? PlotsText.Staleness : PlotsText.Rate, plots[0].Title);
        Assert.Equal(PlotKinds.All.Length, plots.Length);
    }

    [Slow]
    [Fact]
    public void The_selected_plot_comes_first()
    {
        AdvanceTicks(100);
        var titles = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext())).FindAll(".chart-title").Select(title => title.TextContent).ToArray();
        var series = new LabPlots([new(AtSecond(0), AtSecond(1), [])], [], [], [], TimeUntilFresh: null);
        foreach (var kind in PlotKinds.All)
        {
            var chosen = SelectionSerializer.Parse(SelectionSerializer.Format(new Selection { Plot = kind }), null);
            var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext(chosen)));
            var first = series.BuildPlot(kind).Title;
            Assert.Equal([first, .. titles.Where(title => title != first)], view.FindAll(".chart-title").Select(title => title.TextContent));
        }
    }

    [Fact]
    public void The_time_window_selects_a_range_of_log_events()
    {
        AdvanceTicks(100);
        var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext()));
        view.FindAll("input[type=range]")[0].Change("500");
        view.FindAll(".plot-window button")[1].Click();
        view.FindAll(".plot-window button")[2].Click();
        Assert.True(Host.SeekTargets[0] > 1 && Host.SeekTargets[0] <= Host.SeekTargets[1], $"{Host.SeekTargets[0]} to {Host.SeekTargets[1]}");
        view.FindAll(".plot-window button")[3].Click();
        Assert.All(
            view.FindAll("tr[data-number]"),
            row =>
                Assert.InRange(
                    long.Parse(row.GetAttribute("data-number")!, CultureInfo.InvariantCulture), Host.SeekTargets[0],
                    Host.SeekTargets[1]));
    }

    [Slow]
    [Fact]
    public void Dragging_over_a_plot_selects_a_time_window()
    {
        AdvanceTicks(100);
        var view = BunitContext.Render<PlotsView>(with => with.Add(it => it.Context, GetLatestContext()));
        view.InvokeAsync(() => view.Instance.OnBrushed(0.25, 0.75));
        Assert.Equal(["250", "750"], view.FindAll("input[type=range]").Select(slider => slider.GetAttribute("value")));
        Assert.NotEmpty(view.FindAll("tr[data-number]"));
        view.InvokeAsync(() => view.Instance.OnBrushed(0.5, 0.5001));
        Assert.Equal(["500", "501"], view.FindAll("input[type=range]").Select(slider => slider.GetAttribute("value")));
    }

    [Fact]
    public void Requests_are_plotted_individually_when_there_are_few()
    {
        AdvanceTicks(150);
        var context = GetLatestContext();
        var facts = new Engine.Projections.Series.RunFacts(Engine.Versioning.VersionMode.Dotted).Add(Session.ReadLog(1, (int)context.Cursor));
        var buckets = PlotBucket.Split(facts, Session.ReadLog(1, 1)[0].At, context.Snapshot.Now);
        var series = new LabPlots(buckets, [], [], [], TimeUntilFresh: null);
        Plot[] plots = [series.BuildPlot(PlotKind.Gets), series.BuildPlot(PlotKind.Puts)];
        Assert.All(plots, plot =>
        {
            Assert.False(plot.IsYLogarithmic);
            Assert.Equal(0, ValueAxis.Of(plot).Ticks[0]);
            Assert.True(Assert.Single(plot.Lines).IsMarksOnly);
        });
        var getsAndPuts = Session.ReadLog(1, (int)context.Cursor).Count(entry =>
            entry.What is TraceEvent.ClientAnswered { Response: ClientResponse.Read or ClientResponse.Written });
        Assert.Equal(getsAndPuts, plots.Sum(plot => plot.Lines[0].Points.Length));
    }

    [Theory]
    [InlineData(59, 1)]
    [InlineData(58.95, 0.95)]
    [InlineData(58.1, 1.1)] // A bucket of 0.1 s would be too short to give a meaningful rate.
    public void A_very_short_last_bucket_is_merged_into_the_previous_one(double until, double last)
    {
        var buckets = PlotBucket.Split(new Engine.Projections.Series.RunFacts(Engine.Versioning.VersionMode.Dotted), Instant.Zero, AtSecond(until));
        Assert.Equal(last, buckets[^1].DurationSeconds, 6);
        Assert.Equal(until, buckets.Sum(bucket => bucket.DurationSeconds), 6);
    }

    private static Instant AtSecond(double second) => Instant.After(TimeSpan.FromSeconds(second));

    private static Engine.Projections.Series.OperationFact CreateReadAt(int second) =>
        new(
            new OperationId(new NodeId("A"), second + 1), OperationKind.Get,
            AtSecond(second))
        {
            State = Engine.Projections.OperationState.Succeeded,
            AnsweredAt = AtSecond(second + 0.5)
        };

    private static int CountSuccessfulResponses(IReadOnlyList<LogEntry> log) => log.Select(entry => entry.What).OfType<TraceEvent.ClientAnswered>()
        .Count(answered => answered.Response is ClientResponse.Read or ClientResponse.Stored or ClientResponse.NothingToDelete);
}
