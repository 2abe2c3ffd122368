// Tests invalid requests and unsupported features in the Riak-compatible API.

namespace DynamoKv.Tests.Api.Riak;

[Collection(RiakCollection.Name)]
public sealed class RiakBadInputTests(RiakServer server)
{
    [Theory]
    [InlineData("r=two", "r query parameter must be an integer or one of the following words: 'one', 'quorum' or 'all'")]
    [InlineData("pr=", "pr query parameter must be an integer")]
    [InlineData("r=4", "invalid for bucket n value of 3")]
    [InlineData("r=-1", "invalid for bucket n value of 3")]
    [InlineData("timeout=soon", "Bad timeout value \"soon\"")]
    [InlineData("timeout=0", "Bad timeout value \"0\"")]
    [InlineData("basic_quorum=maybe", "basic_quorum query parameter must be true or false")]
    [InlineData("notfound_ok=1", "notfound_ok query parameter must be true or false")]
    public async Task Get_returns_400_for_an_invalid_query_parameter(string query, string expectedText) =>
        (await server.GetAsync("/buckets/b/keys/k?" + query)).AssertPlainText(400, expectedText);

    [Theory]
    [InlineData("w=x", "w query parameter must be an integer")]
    [InlineData("dw=4", "Specified w/dw/pw values invalid for bucket n value of 3")]
    [InlineData("pw=9", "Specified w/dw/pw values invalid for bucket n value of 3")]
    [InlineData("timeout=-5", "Bad timeout value")]
    public async Task Put_returns_400_for_an_invalid_query_parameter(string query, string expectedText) =>
        (await server.StoreAsync("/buckets/b/keys/k?" + query, "v")).AssertPlainText(400, expectedText);

    [Theory]
    [InlineData("one")]
    [InlineData("quorum")]
    [InlineData("all")]
    [InlineData("default")]
    [InlineData("3")]
    public async Task Accepts_named_and_numeric_quorum_values(string quorum)
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        // Otherwise a read with R=1 could miss a write with W=1.
        Assert.Equal(204, (await server.StoreAsync($"{path}?w=all", "v")).Status);
        Assert.Equal(200, (await server.StoreAsync($"{path}?returnbody=true&w={quorum}&dw={quorum}&pw={quorum}", "v")).Status);
        Assert.Equal(200, (await server.GetAsync($"{path}?r={quorum}&pr={quorum}&basic_quorum=true&notfound_ok=default&unknown=1")).Status);
        Assert.Equal(204, (await server.DeleteAsync($"{path}?rw={quorum}&r={quorum}&w={quorum}")).Status);
    }

    [Theory]
    [InlineData("X-Riak-Vclock", "not base64!", "X-Riak-Vclock header is invalid")]
    [InlineData("X-Riak-Vclock", "YWJj", "X-Riak-Vclock header is invalid")]
    [InlineData("X-Riak-Vclock", "", "X-Riak-Vclock header is invalid")]
    [InlineData("Link", "nonsense", "Invalid Link header. Links must be of the form")]
    [InlineData("Link", "</buckets/other>; rel=\"up\"", "Invalid Link header")]
    public async Task Put_returns_400_for_an_invalid_vclock_or_link_header(string name, string value, string expectedText) =>
        (await server.StoreAsync("/buckets/b/keys/k", "v", (name, value))).AssertPlainText(400, expectedText);

    [Fact]
    public async Task Put_accepts_the_link_header_of_an_earlier_response()
    {
        var path = $"/buckets/{server.CreateBucketName()}/keys/k";
        var stored = await server.StoreAsync(path + "?returnbody=true", "v", ("Link", "</buckets/o/keys/k>; riaktag=\"t\""));

        var again = await server.StoreAsync(path + "?returnbody=true", "v", ("Link", stored.Headers["Link"]));

        Assert.Equal((200, stored.Headers["Link"]), (again.Status, again.Headers["Link"]));
    }

    [Fact]
    public async Task Put_rejects_a_missing_or_invalid_content_type()
    {
        using var bytes = new ByteArrayContent([1]);
        (await server.SendAsync(HttpMethod.Put, "/buckets/b/keys/k", bytes)).AssertPlainText(400, "Missing Content-Type request header");

        using var odd = new ByteArrayContent([1]);
        odd.Headers.TryAddWithoutValidation("Content-Type", "nonsense");
        (await server.SendAsync(HttpMethod.Put, "/buckets/b/keys/k", odd)).AssertPlainText(415, "\"nonsense\" is not a valid media type");
    }

    [Fact]
    public async Task Rejects_an_oversized_value_key_or_header()
    {
        (await server.StoreAsync("/buckets/b/keys/k", new string('x', (1024 * 1024) + 1))).AssertPlainText(413, "1 MiB");
        (await server.StoreAsync("/buckets/b/keys/" + new string('k', 1_100), "v")).AssertPlainText(400, "total 1110 bytes");
        Assert.Equal(431, (await server.StoreAsync("/buckets/b/keys/k", "v", ("X-Riak-Meta-Long", new string('m', 17_000)))).Status);
    }

    [Theory]
    [InlineData("not json", "bucket PUT must be a JSON object of the form")]
    [InlineData("{\"allow_mult\":true}", "bucket PUT must be a JSON object of the form")]
    [InlineData("{\"props\":[]}", "bucket PUT must be a JSON object of the form")]
    public async Task Rejects_bucket_properties_without_a_props_object(string body, string expectedText) =>
        (await server.PutJsonAsync("/buckets/b/props", body)).AssertPlainText(400, expectedText);

    [Theory]
    [InlineData("n_val", "5", "between 1 and 3")]
    [InlineData("n_val", "\"3\"", "not_integer")]
    [InlineData("n_val", "0", "not_integer")]
    [InlineData("allow_mult", "1", "not_boolean")]
    [InlineData("r", "\"many\"", "not_valid_quorum")]
    [InlineData("r", "0", "not_valid_quorum")]
    [InlineData("w", "4", "not_valid_quorum")]
    [InlineData("pw", "-1", "not_valid_quorum")]
    [InlineData("notfound_ok", "\"no\"", "not_boolean")]
    [InlineData("basic_quorum", "1", "not_boolean")]
    [InlineData("name", "\"other\"", "cannot be changed")]
    [InlineData("datatype", "\"map\"", "not supported")]
    [InlineData("consistent", "true", "not supported")]
    [InlineData("precommit", "[{\"mod\":\"m\",\"fun\":\"f\"}]", "not supported")]
    public async Task The_error_for_an_invalid_bucket_property_names_the_property(string name, string value, string expectedError)
    {
        var path = $"/buckets/{server.CreateBucketName()}/props";

        var reply = await server.PutJsonAsync(
            path,
            $"{{\"props\":{{\"allow_mult\":true,\"{name}\":{value}}}}}".Replace(
                "\"allow_mult\":true,\"allow_mult\"", "\"allow_mult\"", StringComparison.Ordinal));

        Assert.Equal((400, "application/json"), (reply.Status, reply.MediaType));
        Assert.Contains(expectedError, reply[name].GetString(), StringComparison.Ordinal);
        Assert.False((await server.GetAsync(path))["props"].GetProperty("allow_mult").GetBoolean());
    }

    [Fact]
    public async Task Bucket_properties_can_be_written_back_unchanged()
    {
        var path = $"/buckets/{server.CreateBucketName()}/props";
        var shown = (await server.GetAsync(path)).Text;

        Assert.Equal(204, (await server.PutJsonAsync(path, shown.Replace("\"n_val\":3", "\"n_val\":3,\"precommit\":[],\"search\":false", StringComparison.Ordinal))).Status);
        Assert.Equal(shown, (await server.GetAsync(path)).Text);
    }

    [Theory]
    [InlineData("POST", "/mapred", "MapReduce is not supported")]
    [InlineData("GET", "/riak/b/k/_,_,1", "Link walking is not supported")]
    [InlineData("GET", "/buckets/b/keys/k/_,_,1/_,_,1", "Link walking is not supported")]
    [InlineData("GET", "/types/t/buckets/b/index/age_int/7", "Secondary index queries are not supported")]
    [InlineData("POST", "/buckets/b/counters/k", "Counters are not supported")]
    [InlineData("GET", "/types/t/buckets/b/datatypes/k", "Riak data types are not supported")]
    [InlineData("GET", "/search/query/index?q=x", "Search is not supported")]
    [InlineData("GET", "/solr/index/select", "Search is not supported")]
    public async Task Unsupported_riak_features_return_501_with_an_explanation(string method, string path, string expectedText) =>
        (await server.SendAsync(new HttpMethod(method), path, method == "POST" ? RiakServer.CreateJsonBody("{}") : null)).AssertPlainText(501, expectedText);

    [Theory]
    [InlineData("GET", "/buckets/b/nothing", 404)]
    [InlineData("GET", "/types/t", 404)]
    [InlineData("GET", "/Buckets/b/keys/k", 404)]
    [InlineData("GET", "/riak/b?props=false", 404)]
    [InlineData("DELETE", "/buckets/b/keys", 405)]
    [InlineData("POST", "/ping", 405)]
    [InlineData("GET", "/buckets/%ff/keys/k", 400)]
    public async Task An_invalid_path_or_method_returns_a_plain_text_error(string method, string path, int expected) =>
        (await server.SendAsync(new HttpMethod(method), path)).AssertPlainText(expected, "");

    [Fact]
    public async Task Siblings_return_406_if_the_client_accepts_neither_text_nor_multipart()
    {
        var path = await server.CreateSiblingsAsync();

        Assert.Equal(406, (await server.GetAsync(path, ("Accept", "application/xml"))).Status);
        Assert.Equal(300, (await server.GetAsync(path, ("Accept", "*/*"))).Status);
    }

    [Slow]
    [Fact]
    public async Task Returns_503_with_a_riak_error_message_when_the_quorum_is_unreachable()
    {
        using var own = new RiakServer();
        var path = "/buckets/b/keys/k";
        await own.StoreAsync(path + "?w=3", "v");
        foreach (var node in new[] { "A", "B", "C", "D" })
        {
            own.Runs.Main.Controls!.Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));
        }

        var read = await own.GetAsync(path + "?timeout=500");
        var stored = await own.StoreAsync(path + "?timeout=500", "v");

        Assert.Matches("R-value unsatisfied: [01]/2\n|request timed out\n", read.AssertPlainText(503, "").Text);
        Assert.Matches("Too Many write failures to satisfy W/DW\n|request timed out\n", stored.AssertPlainText(503, "").Text);
        own.Runs.Main.Controls!.Pause();
        (await own.GetAsync(path)).AssertPlainText(503, "paused");
    }

    [Theory]
    [InlineData("application/json", "application/json")]
    [InlineData("text/plain", "text/plain")]
    [InlineData("*/*", "application/json")]
    public async Task Stats_endpoint_returns_json_or_text_depending_on_the_accept_header(string accepted, string expected)
    {
        var stats = await server.GetAsync("/stats", ("Accept", accepted));

        Assert.Equal(expected, stats.MediaType);
        Assert.Contains("ring_members", stats.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Riak_routes_do_not_shadow_pages_or_static_files()
    {
        Assert.Equal("text/html", (await server.GetAsync("/", ("Accept", "text/html"))).MediaType);
        Assert.Equal("text/css", (await server.GetAsync("/app.css")).MediaType);
        Assert.Contains("text/html", (await server.GetAsync("/ring", ("Accept", "text/html"))).MediaType, StringComparison.Ordinal);
    }
}
