namespace DynamoKv.Engine.Experiments.Plans;

/// <summary>The result of one assertion in one run of a sweep cell.</summary>
/// <param name="HasFailed">True if the verdict is "fail", whatever was expected.</param>
/// <param name="Metric">The name of the assertion's metric, or null if it was not stored.</param>
internal sealed record CellVerdict(
    ulong Seed, string Id, string Kind, bool HasFailed, bool IsUnexpected, string? Metric)
{
    /// <summary>True if the assertion has <c>expect: any</c>.</summary>
    public bool IsMeasurement { get; init; }
}
