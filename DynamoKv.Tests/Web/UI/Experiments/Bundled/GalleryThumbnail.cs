using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Web.UI.Experiments;

namespace DynamoKv.Tests.UI.Experiments.Bundled;

/// <summary>Draws an experiment's results as the SVG paths of its card in the gallery.</summary>
internal static class GalleryThumbnail
{
    private const int Margin = 8;
    private const int MinFaultWidth = 4;
    private const int MaxCells = 3;

    /// <summary>Returns the band of the fault, which may be empty, followed by the lines.</summary>
    public static IEnumerable<string> Draw(BundledExperiment experiment)
    {
        var reports = experiment.Results.Reports.Take(MaxCells).ToArray();
        var length = experiment.Scenario.Until.TotalSeconds;
        var band = string.Concat(reports[0].Timeline.Faults.Select(fault =>
        {
            var (left, right) = (ToX(fault.From / length), ToX(fault.Until / length));
            return $"M{left} 0H{Math.Max(right, left + MinFaultWidth)}V{GalleryCard.ThumbnailHeight}H{left}Z";
        }));
        return experiment.ThumbnailMetrics.Select(word => BundledExperiment.FindMetric(word)!)
            .GroupBy(metric => metric.Unit)
            .SelectMany(metrics => DrawOnOneScale(
                [.. metrics.SelectMany(metric => reports.Select(cell => GetPoints(cell.Timeline, metric, length)))]))
            .Prepend(band);
    }

    /// <summary>Returns an empty band, followed by the lines of a plot with their points evenly spaced.</summary>
    public static IEnumerable<string> Draw(Plot plot) => DrawOnOneScale(
    [
        .. plot.Lines.Select(line =>
            line.Points.Select((point, index) => (index / (line.Points.Length - 1.0), point.Y)).ToArray()),
    ]).Prepend("");

    private static (double, double)[] GetPoints(CellTimeline timeline, MetricDefinition metric, double length) =>
    [
        .. timeline.Intervals.Select(slice => (
            slice.Middle / length,
            metric.Unit == MetricUnit.Milliseconds ? Math.Log(slice[metric]!.Value) : slice[metric]!.Value)),
    ];

    private static IEnumerable<string> DrawOnOneScale((double Time, double Value)[][] lines)
    {
        var values = lines.SelectMany(line => line.Select(point => point.Value)).ToArray();
        var (low, high) = (values.Min(), values.Max());
        return lines.Select(line => "M" + string.Join(
            ' ', line.Select(point => $"{ToX(point.Time)},{ToY((point.Value - low) / (high - low))}")));
    }

    private static int ToX(double share) => Scale(share, GalleryCard.ThumbnailWidth);

    private static int ToY(double share) => Scale(1 - share, GalleryCard.ThumbnailHeight);

    private static int Scale(double share, int size) => Margin + (int)Math.Round(share * (size - (2 * Margin)));
}
