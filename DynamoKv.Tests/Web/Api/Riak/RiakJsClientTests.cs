using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Api.Riak;

/// <summary>
/// Replays the requests of mostlyserious/riak-js 1.1.0 (commit 5356ed0), which uses the legacy /riak paths. The paths,
/// parameters, headers and response parsing come from lib/http-client.js, http-meta.js and http-request.js.
/// </summary>
[Collection(RiakCollection.Name)]
public sealed partial class RiakJsClientTests(RiakServer server)
{
    private static readonly (string, string) AcceptHeader = ("accept", RiakServer.RiakJsAcceptHeader);

    [Fact]
    public async Task An_object_supports_put_head_and_delete_on_the_legacy_path()
    {
        var path = $"/riak/{server.CreateBucketName()}/airport";
        var stored = await server.SendAsync(
            HttpMethod.Put, path + "?returnbody=true", RiakServer.CreateJsonBody("{\"name\":\"EZE\"}"), AcceptHeader,
            ("Link", "</riak/cities/bue>; riaktag=\"in\", </riak/states/ar>; riaktag=\"_\""));

        Assert.Equal((200, "{\"name\":\"EZE\"}"), (stored.Status, stored.Text));
        Assert.Equal(2, ObjectLinkRegex().Count(stored.Headers["Link"]));
        Assert.Contains("</riak/bucket", stored.Headers["Link"], StringComparison.Ordinal);
        Assert.Equal((200, 0), (await HeadAsync(path)) is var head ? (head.Status, head.Body.Length) : default);
        Assert.Equal(204, (await server.DeleteAsync(path, AcceptHeader)).Status);
        Assert.Equal(404, (await HeadAsync(path)).Status);
    }

    [Fact]
    public async Task A_posted_object_is_readable_at_its_location_header()
    {
        var bucket = server.CreateBucketName();
        var stored = await server.SendAsync(HttpMethod.Post, $"/riak/{bucket}", RiakServer.CreateJsonBody("1"), AcceptHeader);

        Assert.Equal(201, stored.Status);
        var location = LocationRegex().Match(stored.Headers["Location"]);
        Assert.Equal(("riak", bucket), (location.Groups[1].Value, location.Groups[2].Value));
        Assert.Equal("1", (await server.GetAsync(stored.Headers["Location"], AcceptHeader)).Text);
    }

    [Fact]
    public async Task Bucket_properties_are_read_and_written_on_the_bucket_path()
    {
        var path = "/riak/" + server.CreateBucketName();

        Assert.Equal(204, (await server.PutJsonAsync(path, "{\"props\":{\"allow_mult\":true}}")).Status);
        Assert.True((await server.GetAsync(path, AcceptHeader))["props"].GetProperty("allow_mult").GetBoolean());
        Assert.Equal(405, (await server.DeleteAsync(path, AcceptHeader)).Status);
    }

    [Fact]
    public async Task Keys_and_buckets_can_be_listed_on_the_legacy_path()
    {
        var bucket = server.CreateBucketName();
        await server.StoreAsync($"/riak/{bucket}/k?w=3", "v");

        var stream = await server.GetAsync($"/riak/{bucket}?keys=stream&props=false", AcceptHeader);
        Assert.Equal("{}{\"keys\":[\"k\"]}{\"keys\":[]}", stream.Text);
        var both = await server.GetAsync($"/riak/{bucket}?keys=true", AcceptHeader);
        Assert.Equal(["props", "keys"], both.PropertyNames);
        Assert.Contains(bucket, (await server.GetAsync("/riak?buckets=true", AcceptHeader))["buckets"].GetStrings());
    }

    [Fact]
    public async Task Each_sibling_can_be_fetched_by_its_vtag()
    {
        var path = (await server.CreateSiblingsAsync()).Replace("/buckets/", "/riak/", StringComparison.Ordinal).Replace("/keys/", "/", StringComparison.Ordinal);

        var list = await server.GetAsync(path, ("accept", "text/plain"));
        var vtags = list.Text.Split('\n', StringSplitOptions.RemoveEmptyEntries);

        Assert.Equal((300, "Siblings:", 3), (list.Status, vtags[0], vtags.Length));
        var values = new List<string>();
        foreach (var vtag in vtags[1..])
        {
            var one = await server.GetAsync($"{path}?vtag={vtag}", AcceptHeader);
            Assert.Equal((200, vtag), (one.Status, one.GetETag()));
            values.Add(one.Text);
        }

        Assert.Equal(["left", "right"], values.Order());
        Assert.Equal(404, (await server.GetAsync($"{path}?vtag=none", AcceptHeader)).Status);
    }

    private Task<BufferedResponse> HeadAsync(string path) => server.SendAsync(HttpMethod.Head, path, null, AcceptHeader);

    [GeneratedRegex("</([^/]+)/([^/]+)/([^/]+)>;\\sriaktag=\"([^\"]+)\"")]
    private static partial Regex ObjectLinkRegex();

    [GeneratedRegex("^/([^/]+)(?:/([^/]+))?/([^/]+)$")]
    private static partial Regex LocationRegex();
}
