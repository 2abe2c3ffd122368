using DynamoKv.Engine.DataApi;

namespace DynamoKv.Engine.Listings;

/// <summary>Selects the rows of a key listing: the live rows, or the rows with a version from a period.</summary>
/// <param name="Now">The time at which expiry is judged, so that all nodes agree on it.</param>
/// <param name="From">The start of the period, or null to select the live rows.</param>
/// <param name="Until">The end of the period, or null if it has none.</param>
internal sealed record RowFilter(Instant Now, Instant? From, Instant? Until, bool KeepsValues)
{
    /// <summary>Returns true if a row is listed. A corrupt row, which has no versions, always is.</summary>
    public bool Selects(SiblingSet versions) => versions.IsEmpty || (From is { } from
        ? new ChangePeriod(from, Until).FindLatest(versions) is not null
        : versions.AsOf(Now).HasLiveValue);

    /// <summary>Removes the content that the listing does not need. The result merges like the original.</summary>
    public SiblingSet Trim(SiblingSet versions) =>
        KeepsValues ? versions : SiblingSet.Of(versions.Siblings.Select(RemoveContent));

    private static Sibling RemoveContent(Sibling version) =>
        new(version.Dot, version.Past, default, WriteContent.TextContentType, version.WrittenAt, version.IsTombstone)
        {
            ExpiresAt = version.ExpiresAt,
        };
}
