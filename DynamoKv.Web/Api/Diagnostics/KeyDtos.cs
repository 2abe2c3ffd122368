// Response types for keys and their replicas. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Diagnostics;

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
internal sealed record CoverageInfo(int Answered, int Needed, IReadOnlyList<string> Missing);

/// <summary>A key's position on the ring and its preference list.</summary>
[Description(
    "The partition field is the range of the ring that contains the key. The start is exclusive, the end is "
    + "inclusive, and the range can wrap around the end of the ring.")]
internal sealed record PreferenceListAnswer(string Key, uint Hash, PartitionInfo Partition, IReadOnlyList<PreferredNode> Nodes);

/// <summary>A range of positions on the ring.</summary>
internal sealed record PartitionInfo(uint Start, uint End);

/// <summary>A node and its position in a preference list. The first position is 1.</summary>
internal sealed record PreferredNode(string NodeId, int Position, string Role, string Status);

/// <summary>The versions of a key on each node, including hints.</summary>
[Description(
    "Lists the key's primary replicas in preference order, then any other nodes that store a version, then hints "
    + "(marked with hint_for). For a crashed node, the versions on its disk are shown. The 'unresponsive' field "
    + "lists the nodes whose versions are unknown.")]
internal sealed record ReplicasAnswer(string Key, IReadOnlyList<ReplicaInfo> Replicas)
{
    /// <summary>The nodes that did not report their versions. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Unresponsive { get; init; }
}

/// <summary>The versions that one replica currently stores.</summary>
internal sealed record ReplicaInfo(
    string NodeId, string Status, IReadOnlyList<SiblingInfo> Siblings, IReadOnlyDictionary<string, long> VectorClock)
{
    /// <summary>The node that the hint is intended for. Omitted unless these versions are stored as a hint.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? HintFor { get; init; }
}
