namespace DynamoKv.Engine.DataApi;

/// <summary>A period on the coordinators' clocks, which selects the versions that were written in it.</summary>
/// <param name="From">The first instant of the period.</param>
/// <param name="Until">The last instant of the period, or null if it has no end.</param>
internal sealed record ChangePeriod(Instant From, Instant? Until)
{
    /// <summary>Returns the latest version or tombstone from the period, or null if there is none.</summary>
    public Sibling? FindLatest(SiblingSet versions) => versions.Siblings
        .Where(version => version.WrittenAt >= From && !(version.WrittenAt > Until))
        .MaxBy(version => version.WrittenAt);
}
