// Response types for events, runs and the server. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Runs;

/// <summary>An event in a run's event log.</summary>
[Description("timestamp is in simulated seconds since the run started. cause is the ID of the event that caused this one.")]
internal sealed record EventInfo(
    string Id, string Type, string? Key, string? Value, string? NodeId, IReadOnlyDictionary<string, long>? VectorClock, double Timestamp, string? Cause);

/// <summary>A key with concurrent versions.</summary>
internal sealed record ConflictInfo(string Key, IReadOnlyList<SiblingInfo> Siblings);

/// <summary>One page of events, in chronological order.</summary>
[Description(
    "events contains the most recent matching events, in chronological order. Use next_cursor to fetch older "
    + "events. If there are no older events, next_cursor is null. key_history contains the events on this page in "
    + "which a replica stored the requested key.")]
internal sealed record EventsAnswer(
    string NodeId, long TotalEvents, IReadOnlyList<EventInfo> Events, string? NextCursor, IReadOnlyList<EventInfo> KeyHistory,
    IReadOnlyList<ConflictInfo> Conflicts, IReadOnlyDictionary<string, long> VectorClock, double Timestamp);

/// <summary>The server's version and features.</summary>
[Description(
    "merkle_tree, vector_clock and event_history indicate whether this version supports each feature. node_port is "
    + "the port on which a real node listens for other nodes. commit is the commit that the server was built from, or "
    + "null if it was built outside a Git checkout.")]
internal sealed record InfoAnswer(
    string Message, string Version, string NodeId, string Api, string Websocket, bool MerkleTree, bool VectorClock, bool EventHistory,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? NodePort, string? Commit);

/// <summary>A run and its current state.</summary>
[Description(
    "The 'now' and 'end' fields are in simulated seconds since the run started. The speed is in simulated seconds "
    + "per second. Unless it is paused, a run advances while a client is watching it or waiting for a response. "
    + "In the run 'main' and in runs started with clock=real_time, time also passes between requests, up to a limit. "
    + "Only those runs have skipped_seconds, which is the total idle time that was not simulated. "
    + "stored_as is the run's name in the archive, and not_kept is the reason if it could not be stored. "
    + "begun_because is present only if this run replaced an earlier one, and gives the reason.")]
internal sealed record RunAnswer(
    string Run, string Title, ulong? Seed, string Url, bool Paused, bool Moving, bool Behind, double Speed, double Now, long EventCount, string? StoppedBecause,
    string? StoredAs, string? NotKept, double? End,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? BegunBecause,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] double? SkippedSeconds);

/// <summary>A run that is stored in the archive and is not open.</summary>
[Description(
    "begun_at and kept_at are in Unix seconds, and 'now' is in simulated seconds. The 'recorded' field is the "
    + "number of events that were saved with the run and can be read without replaying it.")]
internal sealed record StoredRunAnswer(
    string Run, string Title, ulong Seed, string Url, string Engine, double BegunAt, double KeptAt, double Now, long EventCount, long Recorded, int Interventions, string LogHash,
    string? Parent, long? ForkEvent, bool Over, string? StoppedBecause, bool? AsExpected, long Bytes);

/// <summary>All open and stored runs on the server.</summary>
internal sealed record RunsAnswer(IReadOnlyList<RunAnswer> Runs, IReadOnlyList<StoredRunAnswer> Stored);

/// <summary>Confirms that a run was deleted.</summary>
internal sealed record RunDeletedAnswer(string Run, string Message);

/// <summary>An event in the event log. Each event type has additional fields.</summary>
internal sealed record LogLineAnswer(
    long N,
    string At,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Node,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] long? Cause,
    string Event);

/// <summary>A run's assertion verdicts and metrics so far.</summary>
[Description(
    "The 'over' field is true if the scenario has finished and the results are final. as_expected indicates whether "
    + "every assertion had its expected result, and is null if that cannot be determined. Latency percentiles are in "
    + "milliseconds.")]
internal sealed record VerdictsAnswer(string Run, bool Over, bool? AsExpected, IReadOnlyList<VerdictInfo> Verdicts, RunMetrics? Figures);

/// <summary>The verdict for one assertion. The lines field lists the events that support the verdict.</summary>
[Description(
    "The value field is the number that the assertion measured, or null if there is none. The name in the metric field "
    + "ends with the unit: share (0 to 1), ms, s or count. For a share, low and high are its 95% confidence interval.")]
internal sealed record VerdictInfo(
    string Id, string Kind, string Expected, string Outcome, bool? AsExpected, string Sentence,
    IReadOnlyList<long> Lines, string? Metric, double? Value, double? Low, double? High);

/// <summary>An error in a scenario and its location. The sentence field contains the complete message.</summary>
internal sealed record ScenarioProblemInfo(int Line, int Column, string Path, string Reason, string Sentence);

/// <summary>The name and URL of a new or forked run.</summary>
[Description("The result field contains the assertion verdicts if the run was played to completion.")]
internal sealed record RunCreatedAnswer(
    string Run, string Url, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] VerdictsAnswer? Result = null)
{
    [Description("For a test cluster, the address that clients use in place of the server's.")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? BaseUrl { get; init; }
}

/// <summary>The result of a liveness or readiness check.</summary>
internal sealed record HealthAnswer(
    string Status, double Timestamp, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Message = null);

/// <summary>
/// A WebSocket frame with the cluster state. The first frame includes the ring, and heartbeats omit it.
/// </summary>
internal sealed record StateFrame(
    string Type, double Timestamp, IReadOnlyList<WatchedNode> Nodes, StorageStats Storage, ReplStatus Replication)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RingInfo? Ring { get; init; }
}

/// <summary>A node's status in a WebSocket state frame.</summary>
internal sealed record WatchedNode(
    string Id, string Address, string Status, double? LastSeen, double? StartTime, long HeartbeatCount, double UptimeSeconds, NodeHealth HealthStatus);

/// <summary>A summary of a node's health in a WebSocket state frame.</summary>
internal sealed record NodeHealth(bool? IsAlive, int FailureCount);

/// <summary>A WebSocket frame that reports a completed client operation.</summary>
internal sealed record OperationFrame(
    string Type, string Operation, string Key, string? Value, string NodeId, string Result, bool QuorumAchieved, IReadOnlyList<string> Nodes,
    double LatencyMs, double Timestamp);

/// <summary>A WebSocket frame that reports a fault, a membership change, or a change in a node's state.</summary>
internal sealed record FaultFrame(string Type, string Event, string? NodeId, string Description, double Timestamp);

/// <summary>A WebSocket frame that reports that the feed skipped events.</summary>
internal sealed record GapFrame(string Type, string? NodeId, string Description, double Timestamp);

/// <summary>A WebSocket frame that is sent when a read finds concurrent versions.</summary>
internal sealed record ConflictFrame(string Type, string Key, int Siblings, string NodeId, double Timestamp);
