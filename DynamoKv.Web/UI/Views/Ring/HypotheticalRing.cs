namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>Builds a what-if version of a ring with a different number of tokens per node.</summary>
public static class HypotheticalRing
{
    /// <summary>The minimum selectable number of tokens per node, unless the actual ring has fewer.</summary>
    public const int MinTokensPerNode = 8;

    /// <summary>Returns the number of tokens per node, or null if the counts differ or cannot be varied.</summary>
    public static int? GetTokensPerNode(HashRing ring) =>
        CanVaryTokenCount(ring) && ring.Members.DistinctBy(member => member.Tokens).Count() == 1 ? ring.Members[0].Tokens : null;

    /// <summary>True if the token count affects the ring and the ring is small enough to rebuild per input.</summary>
    public static bool CanVaryTokenCount(HashRing ring) =>
        ring.Options.Strategy != PartitionStrategy.EqualPartitionsEqualTokens && ring.Members.Length <= RingLayout.MaxDiscNodes;

    public static int GetMaxTokensPerNode(HashRing ring) =>
        Math.Max(RingMember.DefaultTokens, GetTokensPerNode(ring) ?? 0);

    public static HashRing WithTokensPerNode(HashRing ring, int tokensPerNode) =>
        tokensPerNode == GetTokensPerNode(ring) ? ring : HashRing.Build(ring.Members.Select(member => member with { Tokens = tokensPerNode }), ring.Options);
}
