// Checks that measure, and checks on the same run once more.
using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>How long those have waited who asked since the step began, at a percentile (Dynamo 6.1).</summary>
    /// <param name="Kind">Get, put or delete; null: any.</param>
    /// <param name="Percentile">The percentile: 99.9.</param>
    /// <param name="Min">The shortest.</param>
    /// <param name="Max">The longest; null: any.</param>
    /// <param name="AtLeast">How many have to be answered.</param>
    public sealed record Waited(OperationKind? Kind, double Percentile, TimeSpan Min, TimeSpan? Max, int AtLeast) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => string.Create(CultureInfo.InvariantCulture,
            $"the p{Percentile:0.##} latency over at least {Counted(AtLeast, Kind?.ToString().ToLowerInvariant() ?? "request")} is {Bounds}");

        private string Bounds =>
            Max is not { } max ? string.Create(CultureInfo.InvariantCulture, $"at least {Min.TotalMilliseconds:0.###} ms")
            : Min > TimeSpan.Zero ? string.Create(CultureInfo.InvariantCulture, $"between {Min.TotalMilliseconds:0.###} and {max.TotalMilliseconds:0.###} ms")
            : string.Create(CultureInfo.InvariantCulture, $"at most {max.TotalMilliseconds:0.###} ms");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var waits = new RunFacts(moment.Options.VersionMode).Add(moment.Log).Operations
                .Where(one => one.State == OperationState.Succeeded && (Kind is null || one.Kind == Kind) && one.EnteredAt >= moment.BeganAt)
                .Select(one => (one.AnsweredAt!.Value - one.EnteredAt).TotalMilliseconds);
            var sample = new Sample([.. waits]);
            var found = sample.Quantile(Percentile / 100);
            return CheckResult.Now(sample.Count >= AtLeast && found >= Min.TotalMilliseconds && found <= (Max?.TotalMilliseconds ?? double.MaxValue), moment);
        }
    }

    /// <summary>
    /// As many reads as one can say are fresh as the model of bounded staleness predicts for these legs (PBS).
    /// </summary>
    /// <param name="AtLeast">How many reads have to be judged.</param>
    public sealed record AsPredicted(int AtLeast) : LessonCheck
    {
        private const double StandardErrors = 2.576; // covers the true share 99 times of 100

        /// <inheritdoc/>
        public override string Words => $"over at least {Counted(AtLeast, "read")}, the 99% confidence interval for the percentage of fresh reads contains the model's prediction";

        /// <inheritdoc/>
        public override bool RunsAgain => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            if (moment.Repeat() is not { } file)
            {
                return CheckResult.Not;
            }

            using var runner = Repeated.Of(file, moment.Snapshot.Now);
            var (predicted, measured) = FreshnessAssertions.Compare(runner.Gather());
            return CheckResult.Now(measured.Trials >= AtLeast && measured.Wilson(StandardErrors).Contains(predicted), moment);
        }
    }

    /// <summary>
    /// The same run once more, with the same seed and all that was done, but with a few settings changed: something is
    /// so there.
    /// </summary>
    /// <param name="With">The settings: paths from the top of the scenario, each with one value.</param>
    /// <param name="That">What is so there.</param>
    public sealed record SameSeed(ImmutableArray<SweepAxis> With, LessonCheck That) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words =>
            $"in a replay with the same seed and {string.Join(" and ", With.Select(axis => $"{axis.Path} = {TextWriting.Flow(axis.Values[0])}"))}, {That.Words}";

        /// <inheritdoc/>
        public override bool RunsAgain => true;

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            if (moment.Repeat() is not { } file)
            {
                return CheckResult.Not;
            }

            using var runner = Repeated.Of(SweepCells.Of(file with { Sweep = With, Repeat = 1 })[0].File, moment.Snapshot.Now);
            var since = moment.Since == 0 ? 0 : runner.Run.Log.Count(entry => entry.At <= moment.BeganAt);
            return CheckResult.Now(That.Look(LessonMoment.Of(runner, since)).Holds, moment);
        }

        /// <inheritdoc/>
        public bool Equals(SameSeed? other) => other is not null && That == other.That && With.SequenceEqual(other.With);

        /// <inheritdoc/>
        public override int GetHashCode() => That.GetHashCode();
    }
}
