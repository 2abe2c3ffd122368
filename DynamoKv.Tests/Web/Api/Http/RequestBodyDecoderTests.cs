// Tests that the content headers of a request are either honored or rejected.
using System.IO.Compression;
using System.Net.Http.Headers;
using System.Text.Json;

namespace DynamoKv.Tests.Api.Http;

public sealed class RequestBodyDecoderTests(ServerFixture server) : IClassFixture<ServerFixture>
{
    private const string SampleText = "milk, Käse und 牛乳";

    [Theory]
    [InlineData("gzip")]
    [InlineData("x-gzip")]
    [InlineData("GZIP")]
    [InlineData("deflate")]
    [InlineData("br")]
    [InlineData("identity")]
    public async Task Every_write_endpoint_decodes_a_compressed_body(string contentEncoding)
    {
        var run = server.CreateIsolatedRun();
        var json = JsonSerializer.Serialize(new { value = SampleText });
        var line = JsonSerializer.Serialize(new { key = "imported", value = SampleText });

        Assert.Equal(200, (await SendAsync("PUT", run + "/data/raw", SampleText, "text/plain; charset=utf-8", contentEncoding)).Status);
        Assert.Equal(200, (await SendAsync("PUT", run + "/data/json", json, "application/json", contentEncoding)).Status);
        Assert.Equal(200, (await SendAsync("POST", run + "/data:batch", $"{{\"op\":\"put\",\"key\":\"line\",{json[1..]}\n", "application/x-ndjson", contentEncoding)).Status);
        Assert.Equal(200, (await SendAsync("POST", run + "/import", line + "\n", "application/x-ndjson", contentEncoding)).Status);

        foreach (var key in new[] { "raw", "json", "line", "imported" })
        {
            var read = await server.GetAsync($"{run}/data/{key}?raw=true");
            Assert.Equal((key, SampleText, false), (key, read.Text, read.Headers.ContainsKey("Content-Encoding")));
        }
    }

    [Fact]
    public async Task An_unknown_content_encoding_returns_415_with_the_supported_encodings()
    {
        foreach (var (method, path, type) in new[]
        {
            ("PUT", "/api/v1/data/coded", "text/plain"), ("PUT", "/api/v1/data/coded", "application/json"), ("POST", "/api/v1/data:batch", "application/x-ndjson"),
            ("POST", "/api/v1/import", "application/x-ndjson"), ("POST", "/api/v1/runs", "application/json"), ("POST", "/api/v1/cluster/join", "application/json"),
        })
        {
            var reply = (await SendAsync(method, path, "{}", type, "zstd", isCompressed: false)).AssertProblem(415, "Content-Encoding 'zstd'");
            Assert.Equal("gzip, deflate, br", reply.Headers["Accept-Encoding"]);
        }

        Assert.Equal(404, (await server.GetAsync("/api/v1/data/coded")).Status);
    }

    [Theory]
    [InlineData("gzip")]
    [InlineData("deflate")]
    [InlineData("br")]
    public async Task Rejects_a_malformed_or_truncated_compressed_body(string contentEncoding)
    {
        (await SendAsync(
                "PUT", "/api/v1/data/broken", "plain text after all, and more of it", "text/plain", contentEncoding,
                isCompressed: false)).AssertProblem(
            400, $"'{contentEncoding}'");
        var whole = Compress(string.Concat(Enumerable.Range(0, 5_000).Select(number => number.ToString("x8", null))), contentEncoding);
        (await SendAsync("PUT", "/api/v1/data/broken", whole[..(whole.Length / 2)], "text/plain", contentEncoding)).AssertProblem(400, $"'{contentEncoding}'");
        Assert.Equal(404, (await server.GetAsync("/api/v1/data/broken")).Status);
    }

    [Slow]
    [Theory]
    [InlineData("gzip")]
    [InlineData("br")]
    [Limit("Decompressed body")]
    public async Task Rejects_a_decompression_bomb_with_413(string contentEncoding)
    {
        var bomb = Compress(new string(' ', 64 * 1024 * 1024), contentEncoding);

        (await SendAsync("PUT", "/api/v1/data/bomb", bomb, "text/plain", contentEncoding)).AssertProblem(413, "");
        (await SendAsync("PUT", "/api/v1/data/bomb", bomb, "application/json", contentEncoding)).AssertProblem(413, "");
        (await SendAsync("POST", "/api/v1/data:batch", bomb, "application/x-ndjson", contentEncoding)).AssertProblem(413, "200 times");
    }

    [Slow]
    [Fact]
    public async Task A_truncated_batch_returns_results_for_complete_lines_and_then_an_error()
    {
        var lines = string.Concat(Enumerable.Range(0, 4_000).Select(number => $"{{\"op\":\"get\",\"key\":\"{Guid.NewGuid()}\"}}\n"));
        var whole = Compress(lines, "gzip");

        var reply = await SendAsync("POST", server.CreateIsolatedRun() + "/data:batch", whole[..(whole.Length / 2)], "application/x-ndjson", "gzip");

        var results = reply.JsonLines;
        Assert.InRange(results.Length, 500, 3_999);
        Assert.All(results[..^1], result => Assert.Equal(404, result.GetProperty("status").GetInt32()));
        Assert.Contains("truncated", results[^1].GetProperty("error").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT", "/api/v1/data/part", "text/plain")]
    [InlineData("PUT", "/api/v1/data/part", "application/json")]
    [InlineData("POST", "/api/v1/import", "application/x-ndjson")]
    public async Task Rejects_a_content_range_header(string method, string path, string type)
    {
        var content = new StringContent("{\"value\":\"v\"}", new MediaTypeHeaderValue(type));
        content.Headers.ContentRange = new ContentRangeHeaderValue(0, 12, 100);

        (await server.SendAsync(new HttpMethod(method), path, content)).AssertProblem(400, "Content-Range");
        Assert.Equal(404, (await server.GetAsync("/api/v1/data/part")).Status);
    }

    [Theory]
    [InlineData("iso-8859-1")]
    [InlineData("windows-1252")]
    [InlineData("utf-16")]
    [InlineData("\"utf-8\"")]
    public async Task Decodes_json_using_the_declared_charset(string charset)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(charset.Trim('"')) ?? Encoding.GetEncoding(charset.Trim('"'));
        var body = new ByteArrayContent(encoding.GetBytes("""{"value":"Käse"}"""));
        body.Headers.TryAddWithoutValidation("Content-Type", $"application/json; charset={charset}");

        Assert.Equal(200, (await server.SendAsync(HttpMethod.Put, "/api/v1/data/charset", body)).Status);

        Assert.Equal("Käse", (await server.GetAsync("/api/v1/data/charset"))["value"].GetString());
    }

    [Fact]
    public async Task An_unknown_charset_is_rejected_for_json_but_preserved_for_raw_values()
    {
        (await PutAsync("application/json; charset=klingon")).AssertProblem(415, "'klingon'");
        Assert.Equal(200, (await PutAsync("text/plain; charset=klingon")).Status);
        Assert.Equal("text/plain; charset=klingon", (await server.GetAsync("/api/v1/data/charset?raw=true")).Headers["Content-Type"]);

        Task<BufferedResponse> PutAsync(string type)
        {
            var body = new ByteArrayContent("{\"value\":\"v\"}"u8.ToArray());
            body.Headers.TryAddWithoutValidation("Content-Type", type);
            return server.SendAsync(HttpMethod.Put, "/api/v1/data/charset", body);
        }
    }

    [Fact]
    public async Task A_delete_body_may_contain_only_a_context()
    {
        var path = server.CreateIsolatedRun() + "/data/seen";
        var context = (await server.PutAsync(path + "?w=3", new { value = "one" }))["context"].GetString();
        await server.PutAsync(path + "?w=3", new { value = "two", context });

        (await DeleteAsync("""{"context":"c"}""", "application/json")).AssertProblem(400, "context is malformed");
        (await DeleteAsync("""{"value":"v"}""", "application/json")).AssertProblem(400, "'value'");
        (await DeleteAsync("two", "text/plain")).AssertProblem(400, "application/json", "omit the body");
        Assert.Equal(200, (await DeleteAsync(JsonSerializer.Serialize(new { context }), "application/json")).Status);

        // This value survives because the delete's context did not include it.
        Assert.Contains("two", (await server.GetAsync(path)).Text, StringComparison.Ordinal);

        Task<BufferedResponse> DeleteAsync(string body, string type) => server.SendAsync(HttpMethod.Delete, path, new StringContent(body, new MediaTypeHeaderValue(type)));
    }

    [Fact]
    public async Task Rejects_different_contexts_in_the_header_and_the_body()
    {
        var context = (await server.PutAsync("/api/v1/data/contexts", new { value = "one" }))["context"].GetString()!;
        var body = JsonSerializer.Serialize(new { value = "two", context });

        (await server.SendAsync(HttpMethod.Put, "/api/v1/data/contexts", ServerFixture.CreateTextContent(body, "application/json"), ("X-Dynamo-Context", context[..^2])))
            .AssertProblem(400, "different contexts");
    }

    private Task<BufferedResponse> SendAsync(string method, string path, string text, string type, string contentEncoding, bool isCompressed = true) =>
        SendAsync(method, path, isCompressed ? Compress(text, contentEncoding) : Encoding.UTF8.GetBytes(text), type, contentEncoding);

    private Task<BufferedResponse> SendAsync(string method, string path, byte[] bytes, string type, string contentEncoding)
    {
        var content = new ByteArrayContent(bytes);
        content.Headers.TryAddWithoutValidation("Content-Type", type);
        content.Headers.TryAddWithoutValidation("Content-Encoding", contentEncoding);
        return server.SendAsync(new HttpMethod(method), path, content);
    }

    private static byte[] Compress(string text, string contentEncoding)
    {
        using var bytes = new MemoryStream();
        using (Stream compressor = contentEncoding.ToLowerInvariant() switch
        {
            "deflate" => new ZLibStream(bytes, CompressionLevel.Optimal, leaveOpen: true),
            "br" => new BrotliStream(bytes, CompressionLevel.Optimal, leaveOpen: true),
            "identity" => new BufferedStream(bytes),
            _ => new GZipStream(bytes, CompressionLevel.Optimal, leaveOpen: true),
        })
        {
            compressor.Write(Encoding.UTF8.GetBytes(text));
            compressor.Flush();
            return contentEncoding == "identity" ? bytes.ToArray() : FinishCompression(compressor, bytes);
        }
    }

    private static byte[] FinishCompression(Stream compressor, MemoryStream bytes)
    {
        compressor.Dispose();
        return bytes.ToArray();
    }
}
