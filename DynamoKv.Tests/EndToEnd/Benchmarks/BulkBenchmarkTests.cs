using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Tests.Processes;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Runs a short version of the "serve bulk" benchmark.</summary>
[Collection(ProcessCollection.Name)]
public sealed class BulkBenchmarkTests
{
    [Fact]
    public async Task Every_operation_is_timed_after_the_write_and_has_the_right_result()
    {
        using var folder = new TemporaryFolder();
        var timed = new List<BulkOperation>();
        var data = new BulkDataSet(1_050, 300);

        await new BulkPass(RealNode.DefaultAssemblyPath, data, folder.Path, (operation, _) => timed.Add(operation))
        {
            WarmUp = TimeSpan.FromMilliseconds(100),
        }.RunAsync();

        Assert.Equal(BulkOperation.All.Prepend(BulkOperation.Write), timed);
    }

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
