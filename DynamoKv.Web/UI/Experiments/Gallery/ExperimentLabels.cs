using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.UI.Experiments.Runs;

namespace DynamoKv.Web.UI.Experiments.Gallery;

/// <summary>Formats experiment status as an icon and text, so that color is never the only signal.</summary>
internal static class ExperimentLabels
{
    public static string Format(Agreement agreement) => agreement switch
    {
        Agreement.Yes => $"✓ {ExperimentText.Yes}",
        Agreement.No => $"✕ {ExperimentText.No}",
        _ => $"? {ExperimentText.Unknown}",
    };

    /// <summary>Formats whether a result met its expectation, or a placeholder if it had none.</summary>
    public static string Format(ResultRow row) => row.IsAsserted ? Format(row.Agrees) : RunListItem.Format(null);

    public static string Format(ExperimentReport report) => report.AssertsNothing ? RunListItem.Format(null) : Format(report.Agrees);

    public static string Format(ExperimentState state) => state switch
    {
        ExperimentState.Waiting => $"… {ExperimentText.Queued}",
        ExperimentState.Running => $"▶ {ExperimentText.Running}",
        ExperimentState.Done => $"✓ {ExperimentText.Done}",
        ExperimentState.Cancelled => $"■ {ExperimentText.Cancelled}",
        _ => $"✕ {ExperimentText.Failed}",
    };

    public static string Format(ExperimentRunProgress progress) => progress is { PartsPerSecond: { } perSecond, TimeRemaining: { } left }
        ? TextTemplate.Format(ExperimentText.ProgressRate, progress.CompletedParts, progress.TotalParts, perSecond, DurationText.Coarse(left))
        : TextTemplate.Format(ExperimentText.Progress, progress.CompletedParts, progress.TotalParts);
}
