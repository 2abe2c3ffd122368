namespace DynamoKv.Tests.Api.Riak;

/// <summary>
/// Replays the requests of basho/riak-python-client 3.0.0 (commit 91de13a), whose HTTP transport is unchanged from 2.x.
/// The paths, parameters, headers, expected statuses and response parsing come from riak/transports/http and
/// riak/codecs/http.py.
/// </summary>
[Collection(RiakCollection.Name)]
public sealed class RiakPythonClientTests(RiakServer server)
{
    private static readonly (string, string) AcceptHeader = ("Accept", RiakServer.PythonAcceptHeader);

    [Fact]
    public async Task The_python_client_can_discover_resources_and_the_riak_version()
    {
        var resources = await server.GetAsync("/", ("Accept", "application/json"));
        var stats = await server.GetAsync("/stats", ("Accept", "application/json"));

        Assert.All(resources.Json.EnumerateObject(), resource => Assert.Equal(System.Text.Json.JsonValueKind.String, resource.Value.ValueKind));
        Assert.Equal("/types", resources["riak_kv_wm_bucket_type"].GetString());
        Assert.Equal("/buckets", resources["riak_kv_wm_buckets"].GetString());
        Assert.True(resources.Json.TryGetProperty("riak_kv_wm_preflist", out _));
        Assert.False(resources.Json.TryGetProperty("riak_kv_wm_mapred", out _));
        Assert.Contains("</buckets>; rel=\"riak_kv_wm_buckets\"", resources.Headers["Link"], StringComparison.Ordinal);
        Assert.StartsWith("2.", stats["riak_kv_version"].GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ping_returns_OK() => Assert.Equal("OK", (await server.GetAsync("/ping", AcceptHeader)).Text);

    [Fact]
    public async Task Put_with_returnbody_returns_the_object_and_its_vclock()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/a+key%2Fwith%25?returnbody=true";
        var stored = await server.SendAsync(
            HttpMethod.Put, path, CreateJsonContent("{\"n\":1}"), AcceptHeader, ("X-Riak-ClientId", "cHlfcmk="), ("X-Riak-Meta-Color", "blue"),
            ("Link", "</buckets/b/keys/k>; riaktag=\"tag\""), ("X-Riak-Index-age_int", "7"));
        var again = await server.SendAsync(HttpMethod.Put, path, CreateJsonContent("{\"n\":2}"), AcceptHeader, ("X-Riak-Vclock", stored.GetVclock()));
        var read = await server.GetAsync(path.Split('?')[0] + "?r=quorum&timeout=5000", AcceptHeader);

        Assert.Equal(200, stored.Status);
        Assert.Equal("{\"n\":1}", stored.Text);
        Assert.Equal("blue", stored.Headers["X-Riak-Meta-Color"]);
        Assert.Equal("7", stored.Headers["X-Riak-Index-age_int"]);
        Assert.Contains("</buckets/b/keys/k>; riaktag=\"tag\"", stored.Headers["Link"], StringComparison.Ordinal);
        Assert.Equal(200, again.Status);
        Assert.Equal(("{\"n\":2}", "application/json"), (read.Text, read.MediaType));
        Assert.False(read.Headers.ContainsKey("X-Riak-Meta-Color"));
        Assert.Matches("^[A-Za-z0-9]{22}$", read.GetETag());
        Assert.True(DateTimeOffset.TryParse(read.Headers["Last-Modified"], System.Globalization.CultureInfo.InvariantCulture, out _));
    }

    [Fact]
    public async Task Post_generates_a_key_and_returns_it_in_the_location_header()
    {
        var bucket = server.CreateBucketName();
        var stored = await server.SendAsync(HttpMethod.Post, $"/buckets/{bucket}/keys?returnbody=true", CreateJsonContent("1"), AcceptHeader);

        Assert.Equal(201, stored.Status);
        var key = stored.Headers["Location"].Split('/')[^1];
        Assert.Equal("1", (await server.GetAsync($"/buckets/{bucket}/keys/{key}", AcceptHeader)).Text);
    }

    [Fact]
    public async Task Put_without_returnbody_returns_204()
    {
        var stored = await server.SendAsync(HttpMethod.Put, $"/buckets/{server.CreateBucketName()}/keys/k?returnbody=false&w=2", CreateJsonContent("1"), AcceptHeader);

        Assert.Equal((204, 0), (stored.Status, stored.Body.Length));
    }

    [Fact]
    public async Task A_put_with_the_vclock_of_a_multipart_response_resolves_the_siblings()
    {
        var path = await server.CreateSiblingsAsync();

        var read = await server.GetAsync(path, AcceptHeader);
        Assert.Equal(300, read.Status);
        Assert.Equal("multipart/mixed", read.MediaType);
        Assert.Equal(["left", "right"], read.ParseMultipart().Select(part => part.Body).Order());
        Assert.All(read.ParseMultipart(), part => Assert.Contains("Content-Type: text/plain", part.Head, StringComparison.Ordinal));
        Assert.All(read.ParseMultipart(), part => Assert.Contains("\r\nEtag: ", part.Head, StringComparison.Ordinal));

        var resolved = await server.SendAsync(
            HttpMethod.Put, path + "?returnbody=true", RiakServer.CreateTextBody("both"), AcceptHeader, ("X-Riak-Vclock", read.GetVclock()));
        Assert.Equal((200, "both"), (resolved.Status, resolved.Text));
    }

    [Fact]
    public async Task A_put_that_creates_siblings_returns_them_with_300()
    {
        var path = await server.CreateSiblingsAsync();

        var stored = await server.SendAsync(HttpMethod.Put, path + "?returnbody=true&w=3", RiakServer.CreateTextBody("third"), AcceptHeader);

        Assert.Equal(300, stored.Status);
        Assert.Equal(["left", "right", "third"], stored.ParseMultipart().Select(part => part.Body).Order());
    }

    [Fact]
    public async Task Deleting_a_key_twice_returns_204_and_then_404()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        await server.StoreAsync(path, "v");

        Assert.Equal(204, (await server.DeleteAsync(path, AcceptHeader)).Status);
        Assert.Equal(404, (await server.DeleteAsync(path, AcceptHeader)).Status);
        var read = (await server.GetAsync(path, AcceptHeader)).AssertPlainText(404, "not found\n");
        Assert.Equal("true", read.Headers["X-Riak-Deleted"]);
        Assert.Equal(204, (await server.StoreAsync(path, "again", ("X-Riak-Vclock", read.GetVclock()))).Status);
        Assert.Equal("again", (await server.GetAsync(path, AcceptHeader)).Text);
    }

    [Fact]
    public async Task A_second_put_with_an_if_none_match_wildcard_returns_412()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";

        Assert.Equal(204, (await server.StoreAsync(path, "1", AcceptHeader, ("If-None-Match", "*"))).Status);
        Assert.Equal(412, (await server.StoreAsync(path, "2", AcceptHeader, ("If-None-Match", "*"))).Status);
        Assert.Equal("1", (await server.GetAsync(path, AcceptHeader)).Text);
    }

    [Fact]
    public async Task Keys_and_buckets_can_be_listed_and_streamed()
    {
        var bucket = server.CreateBucketName();
        var keys = Enumerable.Range(0, 3).Select(number => $"key/{number}").ToArray();
        foreach (var key in keys)
        {
            await server.StoreAsync($"/buckets/{bucket}/keys/{Uri.EscapeDataString(key)}?w=3", "v");
        }

        Assert.Equal(keys, (await server.GetAsync($"/buckets/{bucket}/keys?keys=true&props=false", AcceptHeader))["keys"].GetStrings());
        var stream = (await server.GetAsync($"/buckets/{bucket}/keys?keys=stream&props=false", AcceptHeader)).ParseJsonStream();
        Assert.Equal(keys, stream.SelectMany(chunk => chunk.GetProperty("keys").GetStrings()));
        Assert.Empty(stream[^1].GetProperty("keys").GetStrings());
        Assert.Contains(bucket, (await server.GetAsync("/buckets?buckets=true", AcceptHeader))["buckets"].GetStrings());
        var buckets = (await server.GetAsync("/buckets?buckets=stream", AcceptHeader)).ParseJsonStream();
        Assert.Contains(bucket, buckets.SelectMany(chunk => chunk.GetProperty("buckets").GetStrings()));
    }

    [Fact]
    public async Task Bucket_properties_can_be_read_set_and_reset()
    {
        var path = $"/buckets/{server.CreateBucketName()}/props";

        Assert.False((await server.GetAsync(path, AcceptHeader))["props"].GetProperty("allow_mult").GetBoolean());
        Assert.Equal(204, (await server.PutJsonAsync(path, "{\"props\":{\"allow_mult\":true,\"r\":\"one\"}}")).Status);
        var props = (await server.GetAsync(path, AcceptHeader))["props"];
        Assert.Equal((true, "one"), (props.GetProperty("allow_mult").GetBoolean(), props.GetProperty("r").GetString()));
        Assert.Equal(204, (await server.SendAsync(HttpMethod.Delete, path, null, AcceptHeader)).Status);
        Assert.False((await server.GetAsync(path, AcceptHeader))["props"].GetProperty("allow_mult").GetBoolean());
    }

    [Fact]
    public async Task A_typed_bucket_is_a_separate_namespace()
    {
        var bucket = server.CreateBucketName();
        var typed = $"/types/sessions/buckets/{bucket}";
        await server.StoreAsync($"{typed}/keys/k", "typed");
        await server.StoreAsync($"/buckets/{bucket}/keys/k", "plain");

        Assert.Equal("typed", (await server.GetAsync($"{typed}/keys/k", AcceptHeader)).Text);
        Assert.True((await server.GetAsync($"{typed}/props", AcceptHeader))["props"].GetProperty("allow_mult").GetBoolean());
        Assert.Equal([bucket], (await server.GetAsync("/types/sessions/buckets?buckets=true", AcceptHeader))["buckets"].GetStrings());
    }

    [Fact]
    public async Task Buckets_inherit_the_properties_of_their_bucket_type()
    {
        Assert.Equal(204, (await server.PutJsonAsync("/types/strict/props", "{\"props\":{\"pw\":2,\"allow_mult\":false}}")).Status);

        Assert.Equal(2, (await server.GetAsync("/types/strict/props"))["props"].GetProperty("pw").GetInt32());
        var bucket = (await server.GetAsync("/types/strict/buckets/any/props"))["props"];
        Assert.Equal((2, false, "any"), (bucket.GetProperty("pw").GetInt32(), bucket.GetProperty("allow_mult").GetBoolean(), bucket.GetProperty("name").GetString()));
    }

    [Fact]
    public async Task Preflist_endpoint_returns_the_replicas_for_a_key()
    {
        var list = (await server.GetAsync($"/buckets/{server.CreateBucketName()}/keys/k/preflist", AcceptHeader))["preflist"];

        Assert.Equal(3, list.GetArrayLength());
        Assert.All(list.EnumerateArray(), node => Assert.Equal(["partition", "node", "primary"], node.GetPropertyNames()));
    }

    private static StringContent CreateJsonContent(string json) => new(json, Encoding.UTF8, "application/json");
}
