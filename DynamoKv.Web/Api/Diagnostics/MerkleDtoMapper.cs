namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Converts Merkle trees and their comparisons to response DTOs.</summary>
internal static class MerkleDtoMapper
{
    /// <summary>
    /// Returns a node's Merkle tree for the range that contains the given ring position, or for the range with the most
    /// keys if the position is null.
    /// </summary>
    public static async Task<MerkleTreeInfo> BuildTreeInfoAsync(ApiRequestContext call, NodeId node, RingPosition? position, int levels)
    {
        var antiEntropy = (call.Session.GetNodeStatus(node) ?? throw ApiException.NoResponse(node)).AntiEntropy;
        if (antiEntropy is not { IsReady: true } || antiEntropy.Trees.IsEmpty)
        {
            return new MerkleTreeInfo(null, node.Value, 0, 0, null, antiEntropy is null ? "off" : "building");
        }

        var at = position ?? antiEntropy.Trees.MaxBy(tree => tree.KeyCount)!.Range.End;
        if (await call.Session.GetMerkleTreeAsync(node, at, levels, call.CancellationToken) is not { } root)
        {
            var isReplica = antiEntropy.Trees.Any(tree => tree.Range.Contains(at));
            throw isReplica ? ApiException.NoResponse(node) : new ApiException(StatusCodes.Status404NotFound,
                $"Node {node} is not a replica for the range at position {at.Value}. Omit 'range', or query another node.");
        }

        var depth = antiEntropy.Trees.FirstOrDefault(one => one.Range == root.Range)?.Depth ?? levels;
        return new MerkleTreeInfo(ToDto(root), node.Value, root.KeyCount, depth, ToDto(root.Range), "ready");
    }

    public static ComparisonInfo ToDto(Comparison comparison, double now) => new(
        comparison.Source.Value, comparison.Target.Value, comparison.Counts.Differing == 0, GetKeyNames(comparison, KeyDifference.Missing),
        GetKeyNames(comparison, KeyDifference.Mismatched), GetKeyNames(comparison, KeyDifference.Extra), comparison.Counts.Hashes, comparison.Counts.Bytes,
        comparison.FullCopyBytes, comparison.IsTruncated, now);

    /// <summary>Returns the direction in which a key is copied, or null if the sync mode skips the key.</summary>
    public static string? GetSyncDirection(KeyDifference difference, SyncMode mode) => (difference, mode) switch
    {
        (KeyDifference.Missing, SyncMode.Push) or (KeyDifference.Extra, SyncMode.Pull) => null,
        (KeyDifference.Missing, _) or (KeyDifference.Mismatched, SyncMode.Pull) => "pull",
        (KeyDifference.Extra, _) or (KeyDifference.Mismatched, SyncMode.Push) => "push",
        _ => "both",
    };

    public static string FormatSummary(Comparison comparison)
    {
        var counts = comparison.Counts;
        var cost =
            $"The nodes compared {counts.Hashes:N0} hashes and exchanged {counts.Bytes:N0} bytes. A full copy would send about "
            + $"{comparison.FullCopyBytes:N0} bytes.";
        var keys = $"{counts.Differing:N0} {(counts.Differing == 1 ? "key" : "keys")}";
        return counts.Differing == 0 ? $"Nodes {comparison.Source} and {comparison.Target} are in sync. {cost}"
            : comparison.IsDryRun
                ? $"Nodes {comparison.Source} and {comparison.Target} differ in {keys}. Nothing was changed. {cost}"
            : $"Nodes {comparison.Source} and {comparison.Target} differed in {keys} ({counts.Pulled:N0} pulled, "
                + $"{counts.Pushed:N0} pushed). {FormatRejected(comparison.Source, comparison.RejectedPulls)}"
                + $"{FormatRejected(comparison.Target, comparison.RejectedPushes)}{cost}";
    }

    private static string FormatRejected(NodeId node, long rows) =>
        rows == 0 ? "" : $"Node {node} rejected {CountedNoun.Format(rows, "row")} because its disk is full. ";

    private static List<string> GetKeyNames(Comparison comparison, KeyDifference difference) =>
        [.. comparison.KeysThatAre(difference).Select(key => key.Text)];

    private static MerkleNodeInfo ToDto(MerkleNode node) => new(node.Hash, node.IsLeaf, node.Level, node.Position, ToDto(node.Range), node.KeyCount)
    {
        Children = node.Children.IsEmpty ? null : [.. node.Children.Select(ToDto)],
    };

    private static PartitionInfo ToDto(RingRange range) => new(range.Start.Value, range.End.Value);
}
