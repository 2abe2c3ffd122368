// Response types for the replicas of a key. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Diagnostics;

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
