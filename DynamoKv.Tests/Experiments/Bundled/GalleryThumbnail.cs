using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Web.UI.Experiments.Gallery;

namespace DynamoKv.Tests.Experiments.Bundled;

/// <summary>Draws an experiment's results as the SVG paths of its card in the gallery.</summary>
internal static class GalleryThumbnail
{
    private const int Margin = 8;
    private const int MinFaultWidth = 4;

    /// <summary>Returns the band of the fault, which may be empty, followed by the lines.</summary>
    public static IEnumerable<string> Draw(BundledExperiment experiment)
    {
        var (reports, length) = (experiment.Results.Reports, experiment.Scenario.Until.TotalSeconds);
        var band = string.Concat(reports[0].Timeline.Faults.Select(fault =>
        {
            var (left, right) = (ToX(fault.From / length), ToX(fault.Until / length));
            return $"M{left} 0H{Math.Max(right, left + MinFaultWidth)}V{GalleryCard.ThumbnailHeight}H{left}Z";
        }));
        if (BundledExperiment.FindMetric(experiment.ThumbnailMetrics[0]) is null)
        {
            // A metric of the whole run has one level for each swept value.
            return DrawOnOneScale([.. reports.Select((_, cell) =>
            {
                var level = experiment.Measure(cell, experiment.ThumbnailMetrics[0]).Average();
                return new[] { ((cell + 0.1) / reports.Length, level), ((cell + 0.9) / reports.Length, level) };
            })]).Prepend(band);
        }

        return experiment.ThumbnailMetrics.Select(word => BundledExperiment.FindMetric(word)!)
            .GroupBy(metric => metric.Unit)
            .SelectMany(metrics => DrawOnOneScale(
                [.. metrics.SelectMany(metric => reports.Select(cell => GetPoints(cell.Timeline, metric, length)))]))
            .Prepend(band);
    }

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
