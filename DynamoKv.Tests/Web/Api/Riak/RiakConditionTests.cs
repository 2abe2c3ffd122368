// Tests conditional requests in the Riak-compatible API.
namespace DynamoKv.Tests.Api.Riak;

[Collection(RiakCollection.Name)]
public sealed class RiakConditionTests(RiakServer server)
{
    private const string DistantPast = "Fri, 01 Jan 1960 00:00:00 GMT"; // Earlier than the start of any run.
    private const string DistantFuture = "Fri, 01 Jan 2100 00:00:00 GMT";

    [Fact]
    public async Task Get_returns_304_for_a_matching_etag_or_an_unmodified_object()
    {
        var (path, stored) = await StoreObjectAsync();

        foreach (var header in new[] { ("If-None-Match", stored.Headers["ETag"]), ("If-None-Match", "\"x\", " + stored.GetETag()), ("If-Modified-Since", DistantFuture) })
        {
            var reply = await server.GetAsync(path, header);
            Assert.Equal((304, 0), (reply.Status, reply.Body.Length));
            Assert.Equal(stored.GetETag(), reply.GetETag());
        }
    }

    [Theory]
    [InlineData("If-None-Match", "\"other\"", 200)]
    [InlineData("If-Modified-Since", DistantPast, 200)]
    [InlineData("If-Modified-Since", "no date", 200)]
    [InlineData("If-Modified-Since", "Friday, 01-Jan-49 00:00:00 GMT", 304)]
    [InlineData("If-Modified-Since", "Fri Jan  1 00:00:00 2100", 304)]
    [InlineData("If-Modified-Since", "Fri Jan  1 00:00:00 1960", 200)]
    [InlineData("If-Match", "\"other\"", 412)]
    [InlineData("If-Match", "*", 200)]
    [InlineData("If-Unmodified-Since", DistantPast, 412)]
    [InlineData("If-Unmodified-Since", "Fri Jan  1 00:00:00 1960", 412)]
    [InlineData("If-Unmodified-Since", DistantFuture, 200)]
    public async Task Get_honors_its_precondition(string header, string value, int expected)
    {
        var (path, _) = await StoreObjectAsync();

        var read = await server.GetAsync(path, (header, value));

        Assert.Equal(expected, read.Status);
        Assert.False(expected == 412 && read.Headers.ContainsKey("X-Riak-Vclock"));
    }

    [Theory]
    [InlineData("If-Match", "*", 204)]
    [InlineData("If-Match", "\"other\"", 412)]
    [InlineData("If-None-Match", "*", 412)]
    [InlineData("If-None-Match", "\"other\"", 204)]
    public async Task Put_and_delete_honor_their_precondition(string header, string value, int expected)
    {
        var (path, _) = await StoreObjectAsync();

        var stored = await server.StoreAsync(path, "new", (header, value));
        Assert.Equal(expected, stored.Status);
        Assert.Empty(stored.Body);
        Assert.DoesNotContain("X-Riak-Vclock", stored.Headers);
        Assert.Equal(expected == 204 ? "new" : "v", (await server.GetAsync(path)).Text);
        Assert.Equal(expected, (await server.DeleteAsync(path, (header, value))).Status);
    }

    [Fact]
    public async Task Put_succeeds_with_the_current_etag_and_fails_with_a_stale_etag()
    {
        var (path, stored) = await StoreObjectAsync();

        Assert.Equal(204, (await server.StoreAsync(path, "two", ("If-Match", stored.Headers["ETag"]))).Status);
        Assert.Equal(412, (await server.StoreAsync(path, "three", ("If-Match", stored.Headers["ETag"]))).Status);
    }

    [Fact]
    public async Task Every_riak_url_format_rejects_a_stale_etag()
    {
        var bucket = server.CreateBucketName();
        foreach (var path in new[] { $"/riak/{bucket}/k", $"/buckets/{bucket}/keys/k", $"/types/default/buckets/{bucket}/keys/k" })
        {
            await server.StoreAsync(path, "one");
            var old = (await server.GetAsync($"/buckets/{bucket}/keys/k")).Headers["ETag"];
            await server.StoreAsync(path, "two");

            Assert.Equal(412, (await server.StoreAsync(path, "three", ("If-Match", old))).Status);
            Assert.Equal(412, (await server.DeleteAsync(path, ("If-Match", old))).Status);
            Assert.Equal("two", (await server.GetAsync(path)).Text);
        }
    }

    [Fact]
    public async Task Only_one_of_several_concurrent_writers_with_the_same_etag_succeeds()
    {
        foreach (var bucket in new[] { "/buckets/" + server.CreateBucketName(), await server.CreateSiblingBucketAsync() })
        {
            await server.StoreAsync(bucket + "/keys/k?w=3", "0");
            var tag = (await server.GetAsync(bucket + "/keys/k")).Headers["ETag"];

            var responses = await Task.WhenAll(Enumerable.Range(1, 6).Select(writer => server.StoreAsync(bucket + "/keys/k", $"{writer}", ("If-Match", tag))));

            Assert.Equal([204, 412, 412, 412, 412, 412], responses.Select(response => response.Status).Order());
            Assert.Equal(200, (await server.GetAsync(bucket + "/keys/k?r=3")).Status);
        }
    }

    [Theory]
    [InlineData("If-Match", "*", 412)]
    [InlineData("If-Match", "\"x\"", 412)]
    [InlineData("If-None-Match", "*", 204)]
    [InlineData("If-Unmodified-Since", DistantPast, 400)]
    public async Task A_put_to_a_missing_key_honors_its_precondition(string header, string value, int expected) =>
        Assert.Equal(expected, (await server.StoreAsync($"/buckets/{server.CreateBucketName()}/keys/k", "v", (header, value))).Status);

    private async Task<(string Path, BufferedResponse Stored)> StoreObjectAsync()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        var stored = await server.StoreAsync(path + "?returnbody=true", "v");
        Assert.True(DateTimeOffset.Parse(stored.Headers["Last-Modified"], CultureInfo.InvariantCulture) >= DateTimeOffset.UnixEpoch);
        return (path, stored);
    }
}
