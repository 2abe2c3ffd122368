using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>
/// How fresh reads are over time: what the model says as a line, what came of the nodes as marks with intervals.
/// </summary>
internal static class FreshnessLines
{
    /// <summary>Both; times at which nothing was tried are left out.</summary>
    public static IEnumerable<PlotLine> Of(string name, IEnumerable<(double Time, Proportion Fresh)> model, IEnumerable<(double Time, Proportion Fresh)> nodes)
    {
        var measured = nodes.Where(point => point.Fresh.Trials > 0).ToArray();
        yield return new PlotLine($"{name}, predicted", [.. model.Where(point => point.Fresh.Trials > 0)
            .Select(point => (point.Time, point.Fresh.Share))]);
        yield return new PlotLine($"{name}, measured", [.. measured.Select(point => (point.Time, point.Fresh.Share))])
        {
            IsMarksOnly = true,
            Spreads = [.. measured.Select(point => point.Fresh.Wilson())],
        };
    }
}
