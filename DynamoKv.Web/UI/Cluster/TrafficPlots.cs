using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Builds the dashboard's charts from a cluster's traffic samples. The latest sample is at time 0.</summary>
internal sealed class TrafficPlots(IReadOnlyList<TrafficSample> samples)
{
    public static TimeSpan Window { get; } = TimeSpan.FromMinutes(1);

    public Plot Requests => CreatePlot(DashboardText.Requests, "/s", GetRate);

    public Plot[] CreateAll() =>
    [
        Requests,
        CreatePlot(DashboardText.Latency, "ms", sample => sample.P99Milliseconds),
        CreatePlot(
            DashboardText.Failed, "%",
            sample => GetRate(sample) == 0 ? 0 : 100 * sample.ErrorsPerSecond / GetRate(sample)),
        CreatePlot(DashboardText.PendingHints, null, sample => sample.PendingHints),
    ];

    /// <summary>Returns the outages, the cuts, and other periods in which some members were not measured.</summary>
    public PlotBand[] FindBands(
        IEnumerable<ClusterJournal.Outage> outages, params IEnumerable<ClusterJournal.CutPeriod> cuts)
    {
        if (samples.Count == 0)
        {
            return [];
        }

        var bands = outages.GroupBy(
            outage =>
                (outage.State, From: GetX(outage.From), Until: outage.Until is { } end ? GetX(end) : (double?)null),
            outage => outage.Node,
            (period, nodes) => new PlotBand(
                DescribeOutage([.. nodes.Distinct()], period.State, period.Until is null),
                period.From, period.Until ?? 0))
            .ToList();
        bands.InsertRange(
            0, cuts.Select(cut => new PlotBand(cut.Text, GetX(cut.From), cut.Until is { } end ? GetX(end) : 0)));
        var unexplained = FindPartialPeriods()
            .Where(period => !bands.Exists(band => band.From <= period.Until && period.From <= band.Until));
        return [.. bands.Concat(unexplained).Where(band => band.From <= 0 && band.Until > -Window.TotalSeconds)];
    }

    private static string DescribeOutage(NodeId[] nodes, string state, bool isOngoing)
    {
        var template = nodes.Length == 1
            ? (isOngoing ? DashboardText.NodeIs : DashboardText.NodeWas)
            : (isOngoing ? DashboardText.NodesAre : DashboardText.NodesWere);
        return TextTemplate.Format(template, NodeNameList.Format(nodes), state);
    }

    private static double? GetRate(TrafficSample sample) => sample.ReadsPerSecond + sample.WritesPerSecond;

    private Plot CreatePlot(string title, string? unit, Func<TrafficSample, double?> getValue)
    {
        var points = samples.Select(sample => (X: GetX(sample.At), Y: getValue(sample)))
            .Where(point => point.X >= -Window.TotalSeconds).ToArray();
        return new()
        {
            Title = title,
            XLabel = DashboardText.Time,
            XUnit = "s",
            XRange = (-Window.TotalSeconds, 0),
            YLabel = title,
            YUnit = unit,
            Lines = [PlotLine.Of(title, [.. points]) with { IsDense = true }],
        };
    }

    private List<PlotBand> FindPartialPeriods()
    {
        List<PlotBand> periods = [];
        foreach (var (before, sample) in samples.Zip(samples.Skip(1)).Where(pair => pair.Second.IsPartial))
        {
            if (before.IsPartial && periods.Count > 0)
            {
                periods[^1] = periods[^1] with { Until = GetX(sample.At) };
            }
            else
            {
                periods.Add(new PlotBand(DashboardText.Partial, GetX(before.At), GetX(sample.At)));
            }
        }

        return periods;
    }

    private double GetX(Instant time) => Math.Round((time - samples[^1].At).TotalSeconds);
}
