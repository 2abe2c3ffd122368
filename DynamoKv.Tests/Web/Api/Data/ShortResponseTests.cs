using System.Text.Json;

namespace DynamoKv.Tests.Api.Data;

/// <summary>Tests the responses to requests with "Prefer: return=minimal".</summary>
public sealed class ShortResponseTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private const string Applied = "Preference-Applied";
    private const string Context = "X-Dynamo-Context";
    private const string Root = "/api/v1/data/";

    private static readonly (string, string) Minimal = ("Prefer", "return=minimal");

    [Theory]
    [InlineData(Root + "written")]
    [InlineData("/api/v1/runs/main/data/routed")]
    public async Task A_write_returns_its_fields_in_headers_and_no_body(string path)
    {
        var put = await PutAsync(path + "?w=3", "milk");
        var read = await server.GetAsync(path);
        var delete = await server.SendAsync(
            HttpMethod.Delete, path + "?w=3", null, Minimal, (Context, put.Headers[Context]));

        Assert.All([put, delete], reply =>
        {
            Assert.Equal((200, 0, "return=minimal"), (reply.Status, reply.Body.Length, reply.Headers[Applied]));
            Assert.Equal(read["key"].GetString(), reply.Headers["X-Dynamo-Key"]);
            Assert.True(Dot.TryParse(reply.Headers["X-Dynamo-Dot"], out _));
            Assert.DoesNotContain("X-Dynamo-Warning", reply.Headers);
        });
        Assert.Equal(read["siblings"][0].GetProperty("dot").GetString(), put.Headers["X-Dynamo-Dot"]);
        Assert.Equal(read.Headers["ETag"], put.Headers["ETag"]);
        Assert.Equal(404, (await server.GetAsync(path)).Status);
    }

    [Fact]
    public async Task A_read_returns_the_value_once_and_the_rest_in_headers()
    {
        const string Page = Root + "page%2F%C3%BC";
        await PutAsync(Page + "?w=3&ttl_seconds=31000000", "<b>\"é\"</b>", "text/html");

        var (full, brief) = (await server.GetAsync(Page), await server.GetAsync(Page, Minimal));
        var head = await server.SendAsync(HttpMethod.Head, Page, null, Minimal);

        Assert.Equal(("<b>\"é\"</b>", "text/html"), (brief.Text, brief.MediaType));
        Assert.Equal(("page%2F%C3%BC", full.Headers["ETag"]), (brief.Headers["X-Dynamo-Key"], brief.Headers["ETag"]));
        Assert.Equal(
            (GetTime(full, "timestamp"), GetTime(full, "expires_at")),
            (ParseTime(brief, "X-Dynamo-Timestamp"), ParseTime(brief, "X-Dynamo-Expires-At")));
        Assert.Equal(("Prefer", "Prefer"), (full.Headers["Vary"], brief.Headers["Vary"]));
        Assert.Contains("sandbox", brief.Headers["Content-Security-Policy"], StringComparison.Ordinal);
        Assert.Equal(brief.Headers["X-Dynamo-Expires-At"], head.Headers["X-Dynamo-Expires-At"]);
        Assert.Equal((0, "return=minimal"), (head.Body.Length, head.Headers[Applied]));
    }

    [Theory]
    [InlineData("respond-async, RETURN = \"minimal\"; a=b, wait=5", true)]
    [InlineData("return=minimal, return=representation", true)]
    [InlineData("return=representation, return=minimal", false)]
    [InlineData("note=\"a, return=minimal, b\"", false)]
    [InlineData("return", false)]
    [InlineData("=;,\"", false)]
    public async Task The_first_return_preference_counts(string header, bool isShort)
    {
        var put = await server.SendAsync(HttpMethod.Put, Root + "listed", new StringContent("v"), ("Prefer", header));

        Assert.Equal((200, isShort, isShort), (put.Status, put.Headers.ContainsKey(Applied), put.Body.Length == 0));
    }

    [Fact]
    public async Task Other_statuses_keep_their_responses()
    {
        const string Other = Root + "other";
        var missing = (await server.GetAsync(Other, Minimal)).AssertProblem(404);
        var context = missing.Headers[Context];
        var first = await server.PutAsync(Other + "?w=3", new { value = "a", context });
        var unchanged = await server.GetAsync(Other, Minimal, ("If-None-Match", first.Headers["ETag"]));
        var refused = await server.SendAsync(HttpMethod.Delete, Other, null, Minimal, ("If-Match", "\"old\""));
        await server.PutAsync(Other + "?w=3", new { value = "b", context });

        var siblings = await server.GetAsync(Other, Minimal);

        Assert.Equal((304, 300, 2), (unchanged.Status, siblings.Status, siblings["siblings"].GetArrayLength()));
        Assert.All(
            [missing, unchanged, refused.AssertProblem(412), siblings],
            reply => Assert.DoesNotContain(Applied, reply.Headers));
    }

    [Fact]
    public async Task A_put_that_expires_at_once_has_a_warning() => Assert.StartsWith(
        "The value expired at once",
        (await PutAsync(Root + "expired?expires_at_ms=1", "v")).Headers["X-Dynamo-Warning"],
        StringComparison.Ordinal);

    [Fact]
    public async Task A_value_with_a_content_encoding_is_returned_as_JSON()
    {
        using var content = ServerFixture.CreateTextContent("packed", "text/plain");
        content.Headers.ContentEncoding.Add("gzip");
        await server.SendAsync(HttpMethod.Put, "/types/t/buckets/b/keys/packed?w=3", content);

        var read = await server.GetAsync(Root + "riak:t/b/packed", Minimal);

        Assert.Equal("gzip", read["siblings"][0].GetProperty("content_encoding").GetString());
    }

    [Fact]
    public async Task The_headers_fit_in_4_KiB_or_the_response_is_JSON()
    {
        var fitting = Uri.EscapeDataString(new string('é', 320));
        var tooLong = Uri.EscapeDataString(new string('é', 342));
        using var content = ServerFixture.CreateContentWithExactType("v", "text/" + new string('x', 250));
        await server.SendAsync(
            HttpMethod.Put, $"/types/t/buckets/b/keys/{fitting}?w=3&ttl_seconds=31000000", content,
            ("X-Riak-Meta-Long", new string('m', 12_000)));

        var brief = await server.GetAsync($"{Root}riak:t/b/{fitting}", Minimal);
        var (put, full) = (await PutAsync($"{Root}{tooLong}?w=3", "v"), await server.GetAsync(Root + tooLong, Minimal));

        Assert.Equal("v", brief.Text);
        Assert.InRange(brief.Headers.Sum(header => $"{header.Key}: {header.Value}\r\n".Length), 2_048, 4_096);
        Assert.Equal(("v", "v"), (put["value"].GetString(), full["value"].GetString()));
    }

    [Slow]
    [Theory]
    [InlineData("get", "X-Dynamo-Expires-At")]
    [InlineData("put", "X-Dynamo-Warning")]
    [InlineData("delete", "X-Dynamo-Dot")]
    public async Task The_OpenAPI_document_has_the_headers(string method, string header)
    {
        var operation = (await server.GetAsync("/openapi/v1.json"))["paths"]
            .GetProperty("/api/v1/data/{key}").GetProperty(method);
        var response = operation.GetProperty("responses").GetProperty("200");

        Assert.Contains("Prefer", operation.GetProperty("parameters").EnumerateArray().Select(GetName));
        Assert.Superset(
            new HashSet<string> { Applied, Context, "X-Dynamo-Key", header },
            response.GetProperty("headers").GetPropertyNames().ToHashSet());
    }

    private static string? GetName(JsonElement parameter) => parameter.GetProperty("name").GetString();

    private static double GetTime(BufferedResponse read, string field) =>
        read["siblings"][0].GetProperty(field).GetDouble();

    private static double ParseTime(BufferedResponse read, string header) =>
        double.Parse(read.Headers[header], CultureInfo.InvariantCulture);

    private Task<BufferedResponse> PutAsync(string path, string value, string mediaType = "text/plain") =>
        server.SendAsync(HttpMethod.Put, path, ServerFixture.CreateTextContent(value, mediaType), Minimal);
}
