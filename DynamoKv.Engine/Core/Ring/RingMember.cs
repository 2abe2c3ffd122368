namespace DynamoKv.Engine.Ring;

/// <summary>A physical node on the ring.</summary>
/// <param name="Tokens">The virtual node count, 1 to <see cref="MaxTokens"/>. Strategy 3 ignores it.</param>
/// <param name="Rack">The failure domain. If null, the member counts as its own rack.</param>
public sealed record RingMember(NodeId Id, int Tokens = RingMember.DefaultTokens, string? Rack = null)
{
    public const int DefaultTokens = 150;

    public const int MaxTokens = 65_536;

    internal const int MaxRackLength = 63;

    /// <summary>
    /// Returns the median token count, which gives a new member a fair share of the ring, or
    /// <see cref="DefaultTokens"/> if there are no members.
    /// </summary>
    public static int EvenTokens(IEnumerable<int> weights)
    {
        int[] sorted = [.. weights.Order()];
        return sorted.Length == 0 ? DefaultTokens : sorted[sorted.Length / 2];
    }
}
