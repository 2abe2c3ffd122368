// Response types for node-level vector clocks. Property names are serialized in snake_case.
using System.ComponentModel;
using DynamoKv.Web.Api.Runs;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>The most recent events logged by a node.</summary>
internal sealed record NodeEvents(
    IReadOnlyList<EventInfo> Events, string NodeId, IReadOnlyDictionary<string, long> CurrentClock, IReadOnlyList<string> KnownNodes);

/// <summary>A node's merged vector clock, its recent events, and its keys that have siblings.</summary>
[Description(
    "vector_clock is the result of merging the vector clocks of all keys on the node. conflicts lists up to 100 "
    + "keys that have siblings.")]
internal sealed record ClockAnswer(
    string NodeId, IReadOnlyDictionary<string, long> VectorClock, NodeEvents EventLog, IReadOnlyList<ConflictInfo> Conflicts, double Timestamp, string Message);

/// <summary>The result of comparing the vector clocks of two nodes.</summary>
[Description(
    "The relationship field compares the versions of every key that either node stores: equal, before (only the "
    + "target has versions that the other lacks), after (only the source does) or concurrent (both do). conflicts "
    + "lists up to 100 keys for which each node has a version that the other has not seen, with the versions from "
    + "both nodes.")]
internal sealed record ClockComparisonAnswer(
    string SourceNode, string TargetNode, IReadOnlyDictionary<string, long> SourceClock, IReadOnlyDictionary<string, long> TargetClock, string Relationship,
    IReadOnlyList<ConflictInfo> Conflicts, double Timestamp);

/// <summary>A key whose versions are exchanged between two nodes.</summary>
[Description(
    "The direction field shows which way the versions are copied: pull (target to source), push (source to target) "
    + "or both.")]
internal sealed record ExchangedKey(string Key, string Direction);
