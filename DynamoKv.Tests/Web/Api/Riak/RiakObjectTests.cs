// Tests siblings, deletes, name encoding and binary values of Riak objects.
using System.Net.Http.Headers;

namespace DynamoKv.Tests.Api.Riak;

[Collection(RiakCollection.Name)]
public sealed class RiakObjectTests(RiakServer server)
{
    [Fact]
    public async Task A_bucket_without_allow_mult_returns_only_the_newest_value()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        var first = await server.StoreAsync(path + "?returnbody=true&w=3", "1");
        await server.StoreAsync(path + "?w=3", "2", ("X-Riak-Vclock", first.GetVclock()));
        // The stale vclock makes this write concurrent with "2".
        await server.StoreAsync(path + "?w=3", "3", ("X-Riak-Vclock", first.GetVclock()));

        var read = await server.GetAsync(path);

        Assert.Equal((200, "3"), (read.Status, read.Text));
    }

    [Fact]
    public async Task A_default_bucket_discards_a_hidden_sibling_on_the_next_write()
    {
        var bucket = server.CreateBucketName();
        var (path, stored) = ($"/buckets/{bucket}/keys/k", $"/api/v1/data/riak:default/{bucket}/k");
        var read = await ReadAfterConcurrentWritesAsync(path);
        var before = await server.GetAsync(stored);

        await server.StoreAsync(path + "?w=3", read.Text + ", more", ("X-Riak-Vclock", read.GetVclock()));

        Assert.Equal((200, "right"), (read.Status, read.Text));
        Assert.Equal(2, before["siblings"].GetArrayLength());
        var after = Assert.Single((await server.GetAsync(stored))["siblings"].EnumerateArray());
        Assert.Equal("right, more", after.GetProperty("value").GetString());
    }

    [Fact]
    public async Task A_bucket_with_allow_mult_or_a_type_returns_concurrent_writes()
    {
        var typed = $"/types/shop/buckets/{server.CreateBucketName()}";
        var configured = await server.CreateSiblingBucketAsync();

        Assert.Equal(300, (await ReadAfterConcurrentWritesAsync($"{typed}/keys/k")).Status);
        Assert.Equal(300, (await ReadAfterConcurrentWritesAsync($"{configured}/keys/k")).Status);
    }

    [Fact]
    public async Task A_last_write_wins_bucket_ignores_vclocks()
    {
        var bucket = "/buckets/" + server.CreateBucketName();
        Assert.Equal(204, (await server.PutJsonAsync(bucket + "/props", "{\"props\":{\"allow_mult\":true,\"last_write_wins\":true,\"dvv_enabled\":false}}")).Status);
        var first = await server.StoreAsync(bucket + "/keys/k?returnbody=true&w=3", "1");
        await server.StoreAsync(bucket + "/keys/k?w=3", "2");
        await server.StoreAsync(bucket + "/keys/k?w=3", "3", ("X-Riak-Vclock", first.GetVclock()));

        Assert.Equal("3", (await server.GetAsync(bucket + "/keys/k")).Text);
    }

    [Fact]
    public async Task A_put_without_a_vclock_after_a_delete_creates_no_sibling()
    {
        var path = await server.CreateSiblingBucketAsync() + "/keys/k";
        await server.StoreAsync(path + "?w=3", "1");
        await server.DeleteAsync(path + "?w=3");

        await server.StoreAsync(path + "?w=3", "2");

        Assert.Equal((200, "2"), (await server.GetAsync(path)) is var read ? (read.Status, read.Text) : default);
    }

    [Fact]
    public async Task A_put_concurrent_with_a_delete_becomes_a_sibling_of_the_tombstone()
    {
        var path = await server.CreateSiblingBucketAsync() + "/keys/k";
        var first = await server.StoreAsync(path + "?w=3&returnbody=true", "1");
        await server.DeleteAsync(path + "?w=3", ("X-Riak-Vclock", first.GetVclock()));
        await server.StoreAsync(path + "?w=3", "2", ("X-Riak-Vclock", first.GetVclock()));

        var read = await server.GetAsync(path, ("Accept", "multipart/mixed"));

        Assert.Equal(300, read.Status);
        var tombstone = Assert.Single(read.ParseMultipart(), part => part.Head.Contains("X-Riak-Deleted: true", StringComparison.Ordinal));
        var vtag = tombstone.Head.Split("Etag: ")[1].Split('\r')[0];
        var one = await server.GetAsync($"{path}?vtag={vtag}");
        Assert.Equal((200, "true", 0), (one.Status, one.Headers["X-Riak-Deleted"], one.Body.Length));
    }

    [Theory]
    [InlineData("a%2Fb", "a/b")]
    [InlineData("a+b", "a b")]
    [InlineData("a%2Bb", "a+b")]
    [InlineData("%25", "%")]
    [InlineData("%E9%8D%B5", "鍵")]
    [InlineData("keys", "keys")]
    public async Task Bucket_and_key_names_are_decoded_exactly_once(string raw, string name)
    {
        await server.StoreAsync($"/buckets/{raw}/keys/{raw}?w=3", "v of " + raw);

        Assert.Equal("v of " + raw, (await server.GetAsync($"/riak/{raw}/{raw}")).Text);
        Assert.Contains(name, (await server.GetAsync($"/buckets/{raw}/keys?keys=true"))["keys"].GetStrings());
        Assert.Contains(name, (await server.GetAsync("/buckets?buckets=true"))["buckets"].GetStrings());
    }

    [Fact]
    public async Task Slashes_in_bucket_and_key_names_do_not_cause_collisions()
    {
        await server.StoreAsync("/buckets/cut%2Fhere/keys/k", "1");
        await server.StoreAsync("/buckets/cut/keys/here%2Fk", "2");
        await server.StoreAsync("/buckets/cut%252Fhere/keys/k", "3");
        await server.StoreAsync("/types/cut/buckets/here/keys/k", "4");

        Assert.Equal("1", (await server.GetAsync("/buckets/cut%2Fhere/keys/k")).Text);
        Assert.Equal("2", (await server.GetAsync("/buckets/cut/keys/here%2Fk")).Text);
        Assert.Equal("3", (await server.GetAsync("/buckets/cut%252Fhere/keys/k")).Text);
    }

    [Fact]
    public async Task The_rest_api_and_the_riak_api_share_the_same_objects()
    {
        var bucket = server.CreateBucketName();
        await server.StoreAsync($"/buckets/{bucket}/keys/k?w=3", "from riak");
        var plain = await server.GetAsync($"/api/v1/data/riak:default/{bucket}/k");
        Assert.Equal("from riak", plain["value"].GetString());

        await server.PutAsync($"/api/v1/data/riak:default/{bucket}/k?w=3", new { value = "from rest", context = plain["context"].GetString() });
        Assert.Equal("from rest", (await server.GetAsync($"/buckets/{bucket}/keys/k")).Text);
    }

    [Fact]
    public async Task An_object_round_trips_with_its_content_headers_and_metadata()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        using var bytes = new ByteArrayContent([0, 13, 10, 255]);
        bytes.Headers.ContentType = new MediaTypeHeaderValue("image/png");
        bytes.Headers.ContentEncoding.Add("gzip");

        Assert.Equal(204, (await server.SendAsync(HttpMethod.Put, path, bytes, ("X-Riak-Meta-One", "1, 2"), ("x-riak-meta-two", "a:b"))).Status);

        var read = await server.GetAsync(path);
        Assert.Equal([0, 13, 10, 255], read.Body);
        Assert.Equal(("image/png", "gzip", "1, 2", "a:b"), (read.MediaType, read.Headers["Content-Encoding"], read.Headers["X-Riak-Meta-One"], read.Headers["X-Riak-Meta-Two"]));
        var plain = "/api/v1/data/riak:default/" + path["/buckets/".Length..].Replace("/keys/", "/", StringComparison.Ordinal);
        Assert.Equal("gzip", (await server.GetAsync(plain + "?raw=true")).Headers["Content-Encoding"]);
        Assert.Equal("gzip", (await server.GetAsync(plain))["siblings"][0].GetProperty("content_encoding").GetString());
    }

    [Fact]
    public async Task A_stored_html_value_is_served_as_a_sandboxed_attachment()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        await server.SendAsync(HttpMethod.Put, path, new StringContent("<script>", System.Text.Encoding.UTF8, "text/html"));

        var read = await server.GetAsync(path, ("Accept", "text/html"));

        Assert.Equal(("default-src 'none'; sandbox", "attachment", "nosniff"), (
            read.Headers["Content-Security-Policy"], read.Headers["Content-Disposition"], read.Headers["X-Content-Type-Options"]));
    }

    [Fact]
    public async Task Metadata_survives_export_and_import()
    {
        var bucket = server.CreateBucketName();
        await server.StoreAsync($"/buckets/{bucket}/keys/k?w=3", "v", ("X-Riak-Meta-Color", "blue"));
        var export = await server.GetAsync($"/api/v1/export?prefix=riak:default/{bucket}/");
        await server.DeleteAsync($"/buckets/{bucket}/keys/k?w=3");

        await server.SendAsync(HttpMethod.Post, "/api/v1/import?overwrite=true", ServerFixture.CreateTextContent(export.Text, "application/x-ndjson"));

        Assert.Equal("blue", (await server.GetAsync($"/buckets/{bucket}/keys/k")).Headers["X-Riak-Meta-Color"]);
    }

    private async Task<BufferedResponse> ReadAfterConcurrentWritesAsync(string path)
    {
        var vclock = ("X-Riak-Vclock", (await server.StoreAsync(path + "?returnbody=true&w=3", "base")).GetVclock());
        Assert.Equal(204, (await server.StoreAsync(path + "?w=3", "left", vclock)).Status);
        Assert.Equal(204, (await server.StoreAsync(path + "?w=3", "right", vclock)).Status);
        return await server.GetAsync(path);
    }
}
