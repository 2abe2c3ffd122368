// Response types for key listings. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Listings;

/// <summary>One page of live keys.</summary>
[Description(
    "Lists the live keys on all running nodes, sorted by their UTF-8 bytes. With partial=true, keys may be "
    + "missing if coverage.answered is less than coverage.needed.")]
internal sealed record KeysAnswer(IReadOnlyList<string> Keys, string? NextCursor, CoverageInfo Coverage)
{
    /// <summary>The latest change of each key in the period. Present only with changed_from.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<KeyChange>? Changes { get; init; }

    /// <summary>With changed_from, the time of the newest reaped delete. Deletes until then may be missing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ReapedUntil { get; init; }

    /// <summary>With changed_from, the start of the grace period. Values that expired earlier may be missing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExpiredReapedUntil { get; init; }
}

/// <summary>The latest version that a key has from a period.</summary>
[Description(
    "The 'change' field is 'written', 'deleted', 'expired' for a value that has expired since it was written, or "
    + "'unknown' if every copy of the key is corrupt. changed_at is the time of the write or delete, in seconds on the "
    + "cluster's clock.")]
internal sealed record KeyChange(string Key, string Change, double? ChangedAt)
{
    public static KeyChange Create(Key key, Sibling? version, Instant now) => new(
        key.Text,
        version is null ? "unknown" : version.IsTombstone ? "deleted" : version.IsDeletedAt(now) ? "expired" : "written",
        ApiDtoMapper.ToSecondsOrNull(version?.WrittenAt));
}

/// <summary>The number of nodes that responded, a number that suffices, and the nodes that did not.</summary>
internal sealed record CoverageInfo(int Answered, int Needed, IReadOnlyList<string> Missing)
{
    /// <summary>The missing members that are running, but did not respond in time. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? TimedOut { get; init; }
}
