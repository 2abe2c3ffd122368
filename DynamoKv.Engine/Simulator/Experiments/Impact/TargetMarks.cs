using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>Compares failures and latencies with a target, which replaces the usual rules for their marks.</summary>
internal sealed class TargetMarks(ServiceTarget target, CellImpact impact)
{
    /// <summary>Returns the value with its <see cref="ImpactValue.IsBeyondTarget"/>.</summary>
    public ImpactValue Apply(ImpactValue value) => value with
    {
        IsBeyondTarget = value.Value switch
        {
            { } time when value.Harm.IsLatency() && target.P99 is { } limit => time > limit.TotalMilliseconds,
            > 0 when value.Harm.IsFailure() && HasTooManySlowFailures(value.Harm) => true,
            { } share when value.Harm.IsFailure() && target.Success is { } success =>
                share > TargetCheck.GetFailureLimit(success),
            _ => null,
        },
    };

    // Failures alone can miss a p99, and the latency columns omit them.
    private bool HasTooManySlowFailures(Harm harm) => impact.TargetPeriods
        .Where(period => period.Key.Failures == harm && period.Failures.Numerator > 0)
        .SelectMany(period => TargetCheck.List(target, period))
        .Any(check => check.SlowFailures > check.Limit * check.Counts.Trials);
}
