namespace DynamoKv.Engine.Listings;

/// <summary>The work of one node after which a page of keys ends, even if the page is short or empty.</summary>
/// <param name="Keys">The number of rows to read, including deleted and expired ones.</param>
/// <param name="Bytes">The size of their values.</param>
internal sealed record ListingBudget(long Keys, long Bytes)
{
    public static ListingBudget Unlimited { get; } = new(long.MaxValue, long.MaxValue);

    /// <summary>The budget of a short page, which also bounds a node's work for one request.</summary>
    public static ListingBudget Bounded { get; } = new(Keys: 5_000, Bytes: 16 << 20);

    public bool IsSpent(long keys, long bytes) => keys >= Keys || bytes >= Bytes;
}
