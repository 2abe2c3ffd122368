// Response types for Merkle trees and comparisons. Property names are serialized in snake_case.
using System.ComponentModel;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>A node in a Merkle tree. Level 0 is the root.</summary>
internal sealed record MerkleNodeInfo(string Hash, bool IsLeaf, int Level, int Position, PartitionInfo Range, int KeyCount)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<MerkleNodeInfo>? Children { get; init; }
}

/// <summary>A node's Merkle tree for one range.</summary>
[Description(
    "The state of the Merkle tree is building, ready or off (anti-entropy is disabled). The root field is null "
    + "unless the state is ready. tree_depth is the number of levels below the root.")]
internal sealed record MerkleTreeInfo(MerkleNodeInfo? Root, string NodeId, int KeyCount, int TreeDepth, PartitionInfo? Range, string State);

/// <summary>The response to GET /api/v1/merkle-tree.</summary>
internal sealed record MerkleAnswer(MerkleTreeInfo MerkleTree, double Timestamp, string Message);

/// <summary>The differences found between two nodes, and the cost of the comparison.</summary>
[Description(
    "missing_keys exist only on the target, extra_keys exist only on the source, and mismatched_keys have different "
    + "versions on the two nodes. At most 1,000 keys are listed in total. full_copy_bytes is the estimated size of a "
    + "full copy of the shared data.")]
internal sealed record ComparisonInfo(
    string SourceNodeId, string TargetNodeId, bool IsConsistent, IReadOnlyList<string> MissingKeys, IReadOnlyList<string> MismatchedKeys,
    IReadOnlyList<string> ExtraKeys, long HashesCompared, long BytesExchanged, long FullCopyBytes, bool Truncated, double Timestamp);

/// <summary>The result of comparing two nodes, with a Merkle tree from each.</summary>
internal sealed record MerkleComparisonAnswer(ComparisonInfo Comparison, MerkleTreeInfo SourceTree, MerkleTreeInfo TargetTree, double Timestamp);

/// <summary>The action taken for one key, or the action that would be taken in a dry run.</summary>
[Description(
    "The action field shows which way the key is copied: pull (target to source), push (source to target) or both.")]
internal sealed record SyncAction(string Key, string Action);

/// <summary>The number of keys transferred in one direction.</summary>
internal sealed record SyncStats(long Keys);

/// <summary>The response to POST /api/v1/merkle-tree/sync.</summary>
internal sealed record SyncAnswer(
    string Message, ComparisonInfo Comparison, IReadOnlyList<SyncAction> Actions, bool DryRun, string SyncMode, SyncStats PullStats, SyncStats PushStats,
    double Timestamp)
{
    /// <summary>The number of rows that a full disk rejected. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Rejected { get; init; }
}

/// <summary>The response to POST /api/v1/vector-clock/sync.</summary>
internal sealed record ClockSyncAnswer(
    string Message, string SourceNode, string TargetNode, bool DryRun, IReadOnlyList<ExchangedKey> Exchanged, double Timestamp);
