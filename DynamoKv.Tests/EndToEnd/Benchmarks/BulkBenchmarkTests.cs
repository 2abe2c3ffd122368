using DynamoKv.Benchmarks.Serving.Bulk;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Tests the checks of the "serve bulk" benchmark.</summary>
public sealed class BulkBenchmarkTests
{
    [Theory]
    [InlineData(0, 1)]
    [InlineData(0, 1, 1)]
    [InlineData(0, 2, 1)]
    [InlineData(0, 1, 2, 3)]
    public void A_listing_with_a_missing_misplaced_or_extra_key_is_rejected(params int[] indexes)
    {
        var data = new BulkDataSet(3, 1);

        data.RequireKeys([data.GetKey(0), data.GetKey(1), data.GetKey(2)]);
        Assert.Throws<InvalidOperationException>(() => data.RequireKeys([.. indexes.Select(data.GetKey)]));
    }
}
