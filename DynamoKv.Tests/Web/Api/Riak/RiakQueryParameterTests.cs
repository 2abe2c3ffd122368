// Tests that Riak routes apply or reject every query parameter that data depends on.
namespace DynamoKv.Tests.Api.Riak;

[Collection(RiakCollection.Name)]
public sealed class RiakQueryParameterTests(RiakServer server)
{
    [Theory]
    [InlineData("PUT", "/buckets/{}/keys/k")]
    [InlineData("POST", "/buckets/{}/keys")]
    [InlineData("PUT", "/riak/{}/k")]
    [InlineData("POST", "/riak/{}")]
    [InlineData("POST", "/types/default/buckets/{}/keys/k")]
    public async Task Every_store_route_applies_the_ttl(string method, string route)
    {
        var bucket = server.CreateBucketName();
        var path = route.Replace("{}", bucket, StringComparison.Ordinal) + "?ttl_seconds=5000";

        var stored = await server.SendAsync(new HttpMethod(method), path, RiakServer.CreateTextBody("v"));

        var key = stored.Headers.GetValueOrDefault("Location", "k").Split('/')[^1];
        var version = (await server.GetAsync($"/api/v1/data/riak:default/{bucket}/{key}"))["siblings"][0];
        var lifetime = version.GetProperty("expires_at").GetDouble() - version.GetProperty("timestamp").GetDouble();
        Assert.Equal(5_000, lifetime, precision: 0);
    }

    [Theory]
    [InlineData("application/x-www-form-urlencoded", 400, "old")]
    [InlineData("text/plain;charset=UTF-8", 400, "old")]
    [InlineData("text/plain; charset=utf-8", 400, "old")]
    [InlineData("application/octet-stream", 204, "")]
    public async Task An_empty_object_with_a_ttl_needs_a_chosen_content_type(string type, int status, string value)
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        await server.StoreAsync(path + "?w=3", "old");
        using var body = ServerFixture.CreateContentWithExactType("", type);

        var stored = await server.SendAsync(HttpMethod.Put, path + "?ttl_seconds=5000", body);

        Assert.Equal((status, value), (stored.Status, (await server.GetAsync(path)).Text));
    }

    [Theory]
    [InlineData("PUT", "keys/k?ttl_seconds=0", "from 1 to 315360000")]
    [InlineData("PUT", "keys/k?ttl=60", "store the object with ttl_seconds")]
    [InlineData("PUT", "keys/k?TTL_second=60", "store the object with ttl_seconds")]
    [InlineData("PUT", "keys/k?expires=60", "store the object with ttl_seconds")]
    [InlineData("PUT", "keys/k?context=AQ", "X-Riak-Vclock")]
    [InlineData("PUT", "keys/k?if_none_match=true", "If-None-Match: *")]
    [InlineData("PUT", "keys/k?if_not_modified=true", "If-Match")]
    [InlineData("PUT", "keys/k?n_val=1", "bucket property")]
    [InlineData("PUT", "keys/k?node_confirms=2", "Use pw")]
    [InlineData("PUT", "keys/k?asis=true", "'asis'")]
    [InlineData("PUT", "keys/k?slopy=false", "Did you mean 'sloppy'?")]
    [InlineData("PUT", "keys/k?sloppy=no", "true or false")]
    [InlineData("PUT", "keys/k?run=run-2", "main run")]
    [InlineData("PUT", "props?ttl_seconds=60", "'ttl_seconds'")]
    [InlineData("DELETE", "keys/k?ttl_seconds=60", "'ttl_seconds'")]
    [InlineData("DELETE", "keys/k?vtag=abc", "one sibling")]
    [InlineData("GET", "keys/k?via=B", "/api/v1/data/riak:")]
    [InlineData("GET", "keys?keys=true&prefix=a", "/api/v1/keys")]
    [InlineData("GET", "keys?keys=yes", "true, false or stream")]
    public async Task A_parameter_that_cannot_be_applied_is_rejected(string method, string target, string advice)
    {
        var bucket = "/buckets/" + server.CreateBucketName();
        await server.StoreAsync(bucket + "/keys/k?w=3", "old");

        var body = method == "PUT" ? RiakServer.CreateTextBody("new") : null;
        (await server.SendAsync(new HttpMethod(method), $"{bucket}/{target}", body)).AssertPlainText(400, advice);

        Assert.Equal("old", (await server.GetAsync(bucket + "/keys/k")).Text);
    }

    [Theory]
    [InlineData("_=1712345678&throttle=1")]
    [InlineData("r=2&rw=2&keys=false&props=true&chunked=true")]
    [InlineData("n_val=3&sloppy_quorum=true&asis=false&if_none_match=False&node_confirms=0")]
    public async Task Harmless_parameters_are_accepted(string query)
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k?{query}";

        Assert.Equal(204, (await server.StoreAsync(path, "v")).Status);
        Assert.Equal(200, (await server.GetAsync(path)).Status);
        Assert.Equal(204, (await server.DeleteAsync(path)).Status);
    }

    [Fact]
    public async Task True_and_false_are_case_insensitive()
    {
        var bucket = server.CreateBucketName();

        Assert.Equal("v", (await server.StoreAsync($"/riak/{bucket}/k?w=3&returnbody=True", "v")).Text);
        Assert.Equal(["keys"], (await server.GetAsync($"/riak/{bucket}?keys=True&props=False")).PropertyNames);
        Assert.Contains(bucket, (await server.GetAsync("/buckets?buckets=True"))["buckets"].GetStrings());
    }

    [Fact]
    public async Task Advice_to_remove_a_precondition_from_a_property_change_works()
    {
        const string Properties = """{"props":{"allow_mult":true}}""";
        var path = $"/buckets/{server.CreateBucketName()}/props";

        (await server.SendAsync(HttpMethod.Put, path, RiakServer.CreateJsonBody(Properties), ("If-Match", "*")))
            .AssertPlainText(400, "Remove the If-Match");

        Assert.Equal(204, (await server.PutJsonAsync(path, Properties)).Status);
    }
}
