using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>Decides how a sweep's cells are drawn.</summary>
internal static class ExperimentLines
{
    /// <summary>Returns true for one line per cell over time, and false for metrics against the swept value.</summary>
    public static bool AreOverTime(ScenarioFile file) =>
        (file.Sweep is [] or [{ Values.Length: <= ExperimentDraft.MaxLines }] || SelectsRows(file))
        && ChartMetric.GetChosen(file).All(metric => metric.OverTime is not null);

    /// <summary>Returns true for a grid of R and W, from which the user selects the rows to draw over time.</summary>
    public static bool SelectsRows(ScenarioFile file) => file.Sweep.Select(axis => axis.Path).Order(StringComparer.Ordinal)
        .SequenceEqual([ExperimentSettings.R.Path, ExperimentSettings.W.Path]);

    /// <summary>Returns the duration that the time axis shows.</summary>
    public static TimeSpan GetDuration(ScenarioFile file) => new Instant(ScenarioTimeline.CreateGrid(file).Length).SinceStart;
}
