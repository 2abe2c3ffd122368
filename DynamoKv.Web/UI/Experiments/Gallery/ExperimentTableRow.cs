using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.UI.Experiments.Gallery;

/// <summary>A formatted row in the table of experiments, with a dash for each missing value.</summary>
internal sealed record ExperimentTableRow(StoredExperiment Experiment, string Verdict, string Seeds, string Quorums, string Faults, string ReadP99Range, string StaleReadRange)
{
    private const string MissingValue = "–";

    /// <summary>Distinguishes experiments that have the same name.</summary>
    public string NumberAndDate => TextTemplate.Format(
        ExperimentText.NumberAndDate, Experiment.Id, DateTimeOffset.FromUnixTimeMilliseconds(Experiment.BegunAt));

    public static ExperimentTableRow Create(StoredExperiment stored, ExperimentScheduler scheduler)
    {
        var experiment = scheduler.GetExperiment(stored);
        var report = stored.Done == 0 ? null : scheduler.BuildReport(stored);
        var sweep = experiment as SweepExperiment;
        return new ExperimentTableRow(
            stored, report is null ? ExperimentLabels.Format(Agreement.Unknown) : ExperimentLabels.Format(report), report?.Seeds ?? MissingValue, sweep?.Quorums ?? MissingValue,
            sweep is null ? MissingValue : TextTemplate.Format("{0}", sweep.SweptCells[0].File.Faults.Length),
            FormatMetricRange(report, "get p99, ms", "{0:0.#} ms"),
            FormatMetricRange(report, "stale reads", "{0:0.##%}"));
    }

    private static string FormatMetricRange(ExperimentReport? report, string metric, string format)
    {
        double[] known = [.. report?.Cells.Select(cell => cell.Find(metric)?.Value).OfType<double>() ?? []];
        if (known.Length == 0)
        {
            return MissingValue;
        }

        var (low, high) = (TextTemplate.Format(format, known.Min()), TextTemplate.Format(format, known.Max()));
        return low == high ? low : TextTemplate.Format(ExperimentText.Range, low, high);
    }
}
