using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks that the fraction of fresh reads matches the bounded staleness (PBS) prediction, over at least
/// <paramref name="AtLeast"/> reads.
/// </summary>
internal sealed record PredictedStalenessCheck(int AtLeast) : LessonCheck
{
    private const double ConfidenceZScore = 2.576; // The z-score of a 99% confidence interval.

    /// <inheritdoc/>
    public override string Words => $"over at least {FormatCount(AtLeast, "read")}, the 99% confidence interval for the percentage of fresh reads contains the model's prediction";

    /// <inheritdoc/>
    public override bool RunsAgain => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(
        Compare(moment) is var (predicted, measured) && measured.Trials >= AtLeast && measured.Wilson(ConfidenceZScore).Contains(predicted),
        moment);

    internal override string Observe(LessonMoment moment) => Compare(moment) is (var predicted, { Trials: > 0 } measured)
        ? string.Create(CultureInfo.InvariantCulture,
            $"{100 * measured.Share:0.#}% of {measured.Trials:N0} reads were fresh, and the model predicts {100 * predicted:0.#}%.")
        : "No read was measured.";

    private static (double Predicted, Proportion Measured)? Compare(LessonMoment moment)
    {
        using var runner = moment.Repeat() is { } file ? ScenarioReplay.RunUntil(file, moment.Snapshot.Now, moment.Work) : null;
        return runner is null ? null : FreshnessAssertions.CompareWithModel(runner.GatherEvidence());
    }
}
