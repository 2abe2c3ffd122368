// Tests memory allocation and buffer reuse in JSON serialization.
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api.Http;

public sealed class ApiJsonTests
{
    private static readonly Dictionary<string, string> LargeResponse = new() { ["value"] = new string('v', 1_000_000) };

    [Fact]
    public void Serializing_a_large_response_allocates_little_more_than_its_size()
    {
        var minAllocated = Enumerable.Range(0, 5).Min(_ =>
        {
            var before = GC.GetAllocatedBytesForCurrentThread();
            ApiJson.SerializeToUtf8Bytes(LargeResponse);
            return GC.GetAllocatedBytesForCurrentThread() - before;
        });

        Assert.InRange(minAllocated, 1_000_000, 1_100_000);
    }

    [Fact]
    public void A_response_contains_no_bytes_from_the_previous_response()
    {
        ApiJson.SerializeToUtf8Bytes(LargeResponse);

        Assert.Equal("""{"a":"<é>"}"""u8, ApiJson.SerializeToUtf8Bytes(new Dictionary<string, string> { ["a"] = "<é>" }));
    }
}
