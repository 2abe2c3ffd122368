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

    public static ExperimentSetting FindSetting(ScenarioFile file, int axis) => ExperimentSettings.Find(
        file, file.Sweep[axis].Path, SweepNames.GetParameterLabels([.. file.Sweep.Select(one => (one.Path, ""))])[axis]);

    /// <summary>Returns each cell's name in a table, and in a sentence after "with".</summary>
    public static (string Name, string Phrase)[] GetNames(ScenarioFile file, IEnumerable<SweepCell> cells)
    {
        var settings = file.Sweep.Select((_, axis) => FindSetting(file, axis)).ToList();
        List<(string Name, string Phrase)> names = [.. cells.Select(cell => cell.Values.IsEmpty ? (ResultText.AllRequests, "") : (
            string.Join(", ", cell.Values.Zip(settings, (one, setting) => setting.GetLineName(one.Value))),
            string.Join(ResultText.And, cell.Values.Zip(settings, (one, setting) => setting.GetPhrase(one.Value)))))];

        // The form's words can hide a difference, such as that between two layouts of three racks.
        return names.Distinct().Count() == names.Count ? [.. names] : [.. cells.Select(cell => (cell.Label, cell.Label))];
    }
}
