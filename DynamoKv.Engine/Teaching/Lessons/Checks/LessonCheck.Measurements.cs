// Lesson checks that measure latency and freshness, or that replay the run.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>
    /// Checks a latency percentile for the requests sent during this step (Dynamo paper, section 6.1).
    /// </summary>
    /// <param name="Kind">The operation to measure, or null for all operations.</param>
    /// <param name="AtLeast">The minimum number of successful requests.</param>
    public sealed record Waited(OperationKind? Kind, double Percentile, TimeSpan Min, TimeSpan? Max, int AtLeast) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => string.Create(CultureInfo.InvariantCulture,
            $"the p{Percentile:0.##} latency over at least {FormatCount(AtLeast, Kind?.ToString().ToLowerInvariant() ?? "request")} is {BoundsText}");

        private string BoundsText =>
            Max is not { } max ? string.Create(CultureInfo.InvariantCulture, $"at least {Min.TotalMilliseconds:0.###} ms")
            : Min > TimeSpan.Zero ? string.Create(CultureInfo.InvariantCulture, $"between {Min.TotalMilliseconds:0.###} and {max.TotalMilliseconds:0.###} ms")
            : string.Create(CultureInfo.InvariantCulture, $"at most {max.TotalMilliseconds:0.###} ms");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var sample = Measure(moment);
            var found = sample.Quantile(Percentile / 100);
            return CheckResult.Now(sample.Count >= AtLeast && found >= Min.TotalMilliseconds && found <= (Max?.TotalMilliseconds ?? double.MaxValue), moment);
        }

        internal override string Observe(LessonMoment moment) => Measure(moment) is { Count: > 0 } sample
            ? string.Create(CultureInfo.InvariantCulture,
                $"The p{Percentile:0.##} latency over {FormatCount(sample.Count, "request")} is {sample.Quantile(Percentile / 100):0.#} ms.")
            : "No such request succeeded.";

        private Sample Measure(LessonMoment moment) => new([.. new RunFacts(moment.Options.VersionMode).Add(moment.Log).Operations
            .Where(one => one.State == OperationState.Succeeded && (Kind is null || one.Kind == Kind) && one.EnteredAt >= moment.BeganAt)
            .Select(one => (one.AnsweredAt!.Value - one.EnteredAt).TotalMilliseconds)]);
    }

    /// <summary>
    /// Checks that the fraction of fresh reads matches the bounded staleness (PBS) prediction, over at least
    /// <paramref name="AtLeast"/> reads.
    /// </summary>
    public sealed record AsPredicted(int AtLeast) : LessonCheck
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

    /// <summary>
    /// Replays the run with the same seed and actions but different settings, then evaluates a check.
    /// </summary>
    /// <param name="With">The settings to override, each a scenario path with a single value.</param>
    /// <param name="That">The check that must pass in the replay.</param>
    public sealed record SameSeed(ImmutableArray<SweepAxis> With, LessonCheck That) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            $"in a replay with the same seed and {string.Join(" and ", With.Select(axis => $"{axis.Path} = {YamlFlowFormatter.Format(axis.Values[0])}"))}, {That.Words}";

        /// <inheritdoc/>
        public override bool RunsAgain => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => CheckResult.Now(Replay(moment, replay => That.Look(replay).Holds), moment);

        internal override string Observe(LessonMoment moment) =>
            Replay(moment, replay => $"In the replay: {That.Observe(replay)}") ?? "The run cannot be replayed.";

        private T? Replay<T>(LessonMoment moment, Func<LessonMoment, T> look)
        {
            if (moment.Repeat() is not { } file)
            {
                return default;
            }

            using var runner = ScenarioReplay.RunUntil(SweepCells.Of(file with { Sweep = With, Repeat = 1 })[0].File, moment.Snapshot.Now, moment.Work);
            var since = moment.Since == 0 ? 0 : runner.Run.Log.Count(entry => entry.At <= moment.BeganAt);
            return look(LessonMoment.Of(runner, since) with { Work = moment.Work });
        }

        /// <inheritdoc/>
        public bool Equals(SameSeed? other) => other is not null && That == other.That && With.SequenceEqual(other.With);

        /// <inheritdoc/>
        public override int GetHashCode() => That.GetHashCode();
    }
}
