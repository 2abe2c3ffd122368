namespace DynamoKv.Tests;

/// <summary>Divides the cases of an exhaustive theory between the quick and the slow tier.</summary>
internal static class TestTiers
{
    /// <summary>Keeps the representatives in the quick tier, and moves all other cases to the slow tier.</summary>
    public static TheoryData<T> SlowExcept<T>(this IEnumerable<T> cases, params T[] representatives)
    {
        T[] all = [.. cases];
        Assert.Empty(representatives.Except(all));
        return new(all.Select(one => representatives.Contains(one)
            ? new TheoryDataRow<T>(one)
            : new TheoryDataRow<T>(one) { Traits = { ["Tier"] = ["Slow"] } }));
    }
}
