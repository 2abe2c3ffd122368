// Response types for hinted handoff. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>The hints that one node stores for another node.</summary>
[Description(
    "The 'oldest' field is the timestamp of the oldest hint, in simulated seconds since the run started. The "
    + "'reachable' field indicates whether the node that stores the hints considers the target reachable. under_way "
    + "is the number of hints sent but not yet acknowledged. The 'overdue' field counts the hints that are kept past "
    + "their lifetime because they may be the only copies of their writes. These three fields are null while the node "
    + "that stores the hints is down. The 'keys' field lists the first 100 keys that have hints.")]
internal sealed record KeptHints(
    string Holder, string Intended, long Count, IReadOnlyList<string> Keys, bool Truncated, double Oldest, double AgeSeconds, long? Bytes, bool? Reachable,
    int? UnderWay, long? Overdue);

/// <summary>The response to GET /api/v1/hints.</summary>
[Description(
    "The 'overflowed' and 'expired' fields count the hints that running nodes have dropped since they last started, "
    + "because a node had too many hints or the hints were too old. The affected keys must be repaired by "
    + "anti-entropy instead. The 'unresponsive' field lists the nodes whose hints are unknown.")]
internal sealed record HintsAnswer(IReadOnlyList<KeptHints> Hints, long TotalHints, long Overflowed, long Expired, double Timestamp)
{
    /// <summary>The nodes that did not list their hints. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Unresponsive { get; init; }
}

/// <summary>One node's response to an admin command.</summary>
[Description("The 'done' field is null if the node did not respond in time, in which case the outcome is unknown.")]
internal sealed record NodeReply(string NodeId, bool? Done, string Message);

/// <summary>The response to POST /api/v1/hints/deliver.</summary>
internal sealed record DeliverAnswer(string Message, IReadOnlyList<NodeReply> Answers, double Timestamp);
