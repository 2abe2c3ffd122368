// Response types for reads and writes. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Api.Runs;

namespace DynamoKv.Web.Api.Data;

/// <summary>The nodes that took part in a write, and whether the write quorum was reached.</summary>
[Description(
    "silent_nodes lists the nodes that had not responded when the write completed. Those nodes may still have "
    + "stored the write. The hinted field lists the fallback nodes that stored the write for an unresponsive primary "
    + "replica. Fallback nodes count toward the quorum.")]
internal sealed record WriteResult(
    string Key, IReadOnlyList<string> SuccessfulNodes, IReadOnlyList<string> FailedNodes, IReadOnlyList<string> SilentNodes,
    IReadOnlyList<HintInfo> Hinted, int ReplicationLevel, bool QuorumAchieved, int Required);

/// <summary>A hint: a write that a fallback node stores on behalf of another node.</summary>
internal sealed record HintInfo(string Intended, string Holder);

/// <summary>The number of nodes that responded to a read, and the nodes updated by read repair.</summary>
internal sealed record ReadResult(int NodesResponded, int Required, bool QuorumAchieved, IReadOnlyList<string> RepairedNodes);

/// <summary>One version of a value.</summary>
[Description(
    "timestamp comes from the clock of the write's coordinator. In a simulation, it is in simulated seconds since "
    + "the run started. expires_at uses the same clock and is present only if the value has a time to live. The value "
    + "is base64-encoded if it is not valid UTF-8. content_encoding is present only if a Riak client stored the "
    + "value with an encoding such as gzip. The value is then returned exactly as that client sent it.")]
internal sealed record SiblingInfo(
    string Value, string Encoding, string ContentType, IReadOnlyDictionary<string, long> VectorClock, string Dot, double Timestamp, bool Deleted)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ContentEncoding { get; init; }

    /// <summary>The time at which the value expires. Omitted if the value has no time to live.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public double? ExpiresAt { get; init; }
}

/// <summary>The response to a write. The dot field identifies the new version.</summary>
internal sealed record PutAnswer(
    string Key, string Value, string Encoding, string Context, string Dot, string ResponsibleNode, string Coordinator,
    IReadOnlyList<string> ReplicationNodes, WriteResult ReplicationResult, IReadOnlyDictionary<string, long> VectorClock,
    long EventCount, double Timestamp)
{
    /// <summary>A warning about a likely mistake in the request. Omitted if the request looks correct.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Message { get; init; }
}

/// <summary>The response to a read. If the key has siblings, value is null and conflict is true.</summary>
internal sealed record GetAnswer(
    string Key, string? Value, string? Encoding, string Context, IReadOnlyList<SiblingInfo> Siblings, bool Conflict, string ResponsibleNode,
    string Coordinator, IReadOnlyList<string> ReplicationNodes, ReadResult ReadResult, IReadOnlyDictionary<string, long> VectorClock, double Timestamp);

/// <summary>The response to a delete. The dot field identifies the tombstone.</summary>
internal sealed record DeleteAnswer(
    string Key, string Message, string Context, string Dot, string ResponsibleNode, string Coordinator, IReadOnlyList<string> ReplicationNodes,
    WriteResult ReplicationResult, IReadOnlyDictionary<string, long> VectorClock, long EventCount, double Timestamp);

/// <summary>An error response in RFC 9457 problem details format. The error field contains the message.</summary>
internal sealed record ProblemAnswer(string Type, string Title, int Status, string Detail, string Error, double Timestamp)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Key { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Context { get; init; }

    /// <summary>
    /// "no" if a write that failed with a 5xx status was not applied and never will be. Otherwise, the field is
    /// omitted, and the outcome of such a write is unknown.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Applied { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WriteResult? ReplicationResult { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReadResult? ReadResult { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CoverageInfo? Coverage { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ScenarioProblemInfo>? Problems { get; init; }
}
