using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks a latency percentile for the requests sent during this step (Dynamo paper, section 6.1).
/// </summary>
/// <param name="Kind">The operation to measure, or null for all operations.</param>
/// <param name="AtLeast">The minimum number of successful requests.</param>
internal sealed record LatencyCheck(OperationKind? Kind, double Percentile, TimeSpan Min, TimeSpan? Max, int AtLeast) : LessonCheck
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
