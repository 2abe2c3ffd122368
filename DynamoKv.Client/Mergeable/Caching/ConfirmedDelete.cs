namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>The confirmed deletes of one key by one client.</summary>
/// <param name="number">The number that the latest delete took when it started.</param>
/// <param name="versions">The deleted versions, if they are known.</param>
/// <param name="time">The client's clock.</param>
internal sealed class ConfirmedDelete(long number, ObservedVersions? versions, TimeProvider time)
{
    private readonly long _confirmedAt = time.GetTimestamp();

    public long Number => number;

    public ObservedVersions? Versions => versions;

    public TimeSpan Age => time.GetElapsedTime(_confirmedAt);
}
