using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Web.UI.Experiments.Page.Results;

/// <summary>Decides how a sweep's cells are drawn, and names them in the words of the form.</summary>
internal static class ExperimentLines
{
    /// <summary>Returns true for one line per cell over time, and false for metrics against the swept value.</summary>
    public static bool AreOverTime(ScenarioFile file) =>
        file.Sweep is [] or [{ Values.Length: <= ExperimentDraft.MaxLines }]
        && ChartMetric.GetShown(file).All(metric => metric.OverTime is not null);

    /// <summary>Returns the duration that the time axis shows.</summary>
    public static TimeSpan GetDuration(ScenarioFile file) => new Instant(ScenarioTimeline.CreateGrid(file).Length).SinceStart;

    public static ExperimentSetting FindSetting(ScenarioFile file, int axis) =>
        ExperimentSettings.Find(file, file.Sweep[axis].Path);
}
