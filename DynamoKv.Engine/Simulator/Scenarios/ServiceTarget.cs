namespace DynamoKv.Engine.Scenarios;

/// <summary>What an experiment's reads and writes must each achieve. It does not affect a run.</summary>
/// <param name="Success">The lowest share of successful requests, or null for any.</param>
/// <param name="P99">The highest 99th percentile of the wait, or null for any.</param>
internal sealed record ServiceTarget(double? Success = null, TimeSpan? P99 = null)
{
    public static ServiceTarget None { get; } = new();
}
