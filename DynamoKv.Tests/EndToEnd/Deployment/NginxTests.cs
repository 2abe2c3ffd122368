using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting;

namespace DynamoKv.Tests.Deployment;

/// <summary>Tests the server behind a real nginx, with the shipped example and with nginx's defaults.</summary>
public sealed partial class NginxTests
{
    internal const string Token = "token-for-the-nginx-tests";

    /// <summary>The settings that make the server require <see cref="Token"/>.</summary>
    internal static readonly string[] TokenSettings =
    [
        $"--DynamoKv:Security:Tokens:0:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Token)))}",
        "--DynamoKv:Security:Tokens:0:Scopes=read,write,admin",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_16_MB_batch_returns_every_result(bool usesExample)
    {
        var keys = Enumerable.Range(0, 8_000).Select(number => $"key-{number}").ToList();

        // Puts without a value are rejected line by line, so the test does not wait for 8,000 simulated writes.
        var results = await PostLinesAsync(usesExample, "data:batch", keys.Select(key =>
            $"{{\"op\":\"put\",\"key\":\"{key}\"{(key == keys[^1] ? ",\"value\":\"last\"" : "")}"));

        Assert.Equal(keys, results.Select(result => (string?)result["key"]));
        Assert.Equal(200, (int)results[^1]["status"]!);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_16_MB_import_with_errors_is_read_to_the_end(bool usesExample)
    {
        var lines = Enumerable.Repeat("{\"key\":\"no-value\"", 7_999).Append("{\"key\":\"last\",\"value\":\"v\"");

        var summary = (await PostLinesAsync(usesExample, "import", lines))[^1];

        Assert.Equal((1, 7_999), ((int)summary["imported"]!, (int)summary["failed"]!));
    }

    [Fact]
    public async Task Sign_in_works_with_the_default_Host_header()
    {
        await using var server = await RealServer.StartAsync(TokenSettings);
        await using var proxy = await NginxProxy.StartPlainAsync(server.Address);
        using var client = proxy.CreateClient();
        client.DefaultRequestHeaders.Add("Sec-Fetch-Site", "same-origin");

        Assert.Equal(303, (await SignInAsync(client, proxy, "/sign-in")).Status);
    }

    [Fact]
    public async Task The_example_admits_a_POST_from_its_own_origin_only()
    {
        await using var server = await RealServer.StartAsync(NginxProxy.ExampleSettings);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        using var client = proxy.CreateClient();

        Assert.Equal(HttpStatusCode.Created, await PostAsync());
        Assert.Equal(HttpStatusCode.Created, await PostAsync(("Origin", proxy.Origin)));
        Assert.Equal(HttpStatusCode.Created, await PostAsync(("Origin", proxy.Origin), ("Sec-Fetch-Site", "same-origin")));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(("Origin", "https://example.com")));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(("Sec-Fetch-Site", "cross-site")));

        async Task<HttpStatusCode> PostAsync(params (string Name, string Value)[] headers)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/kv/api/v1/runs");
            Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
            using var response = await client.SendAsync(request, Cancellation);
            return response.StatusCode;
        }
    }

    [Fact]
    public async Task The_example_sets_a_secure_cookie_and_serves_every_asset_under_the_prefix()
    {
        await using var server = await RealServer.StartAsync([.. NginxProxy.ExampleSettings, .. TokenSettings]);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        using var client = proxy.CreateClient();

        var signIn = await SignInAsync(client, proxy, "/kv/sign-in");
        var page = await client.GetStringAsync("/kv/", Cancellation);

        Assert.Equal((303, "/kv/"), (signIn.Status, signIn.Headers["Location"]));
        Assert.Contains("; path=/kv; secure;", signIn.Headers["Set-Cookie"], StringComparison.Ordinal);
        Assert.Contains("<base href=\"/kv/\"", page, StringComparison.Ordinal);
        Assert.NotEmpty(AssetRegex().Matches(page));
        foreach (Match asset in AssetRegex().Matches(page))
        {
            var url = new Uri(new Uri(proxy.Origin + "/kv/"), asset.Groups[1].Value);
            using var response = await client.GetAsync(url, Cancellation);
            Assert.Equal((url, HttpStatusCode.OK), (url, response.StatusCode));
        }
    }

    [Fact]
    public async Task The_example_does_not_change_keys()
    {
        await using var server = await RealServer.StartAsync(NginxProxy.ExampleSettings);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        using var client = proxy.CreateClient();
        using var value = ServerFixture.CreateTextContent("milk", "text/plain");

        using var response = await client.PutAsync("/kv/api/v1/data/a//b%2F%2541", value, Cancellation);

        Assert.Equal("a//b/%41", (await BufferedResponse.ReadAsync(response))["key"].GetString());
    }

    [Theory]
    [InlineData("/kv/api/v1/data/a//b")]
    [InlineData("/kv/api/v1/data/k?timeout_ms=5000")]
    [InlineData("/kv/api/v1/runs/main/data/k")]
    [InlineData("/kv/buckets/b/keys/k")]
    public async Task The_example_keeps_ETags_strong(string path)
    {
        await using var server = await RealServer.StartAsync(NginxProxy.ExampleSettings);
        await using var proxy = await NginxProxy.StartExampleAsync(server.Address);
        using var client = proxy.CreateClient();
        client.DefaultRequestHeaders.Add("Accept-Encoding", "gzip");
        using var value = ServerFixture.CreateTextContent("milk", "text/plain");
        using var put = await client.PutAsync(path, value, Cancellation);

        using var read = await client.GetAsync(path, Cancellation);

        Assert.False(read.EnsureSuccessStatusCode().Headers.ETag!.IsWeak);
    }

    [Fact]
    public async Task The_example_repeats_a_read_that_a_frozen_node_ignores_and_then_avoids_the_node()
    {
        using var frozen = new TcpListener(IPAddress.Loopback, 0);
        frozen.Start();
        await using var server = await RealServer.StartAsync(NginxProxy.ExampleSettings);
        await using var proxy = await NginxProxy.StartExampleAsync($"http://{frozen.LocalEndpoint}", server.Address);
        using var client = proxy.CreateClient();

        for (var read = 0; read < 3; read++)
        {
            using var response = await client.GetAsync("/kv/api/v1/data/a//b", Cancellation);
            Assert.Equal("a//b", (await BufferedResponse.ReadAsync(response))["key"].GetString());
        }

        Assert.True(frozen.Pending());
        using var first = await frozen.AcceptSocketAsync(Cancellation);
        Assert.False(frozen.Pending());
    }

    private static async Task<BufferedResponse> SignInAsync(HttpClient client, NginxProxy proxy, string path)
    {
        using var form = new FormUrlEncodedContent([KeyValuePair.Create("token", Token)]);
        client.DefaultRequestHeaders.Add("Origin", proxy.Origin);
        using var response = await client.PostAsync(path, form, Cancellation);
        return await BufferedResponse.ReadAsync(response);
    }

    /// <summary>Pads each unterminated JSON object to 2,000 bytes, closes it, and posts the lines.</summary>
    private static async Task<JsonNode[]> PostLinesAsync(bool usesExample, string route, IEnumerable<string> objects)
    {
        await using var server = await RealServer.StartAsync(usesExample ? NginxProxy.ExampleSettings : []);
        await using var proxy = await (usesExample
            ? NginxProxy.StartExampleAsync(server.Address)
            : NginxProxy.StartPlainAsync(server.Address));
        using var client = proxy.CreateClient();
        using var body = ServerFixture.CreateTextContent(
            string.Concat(objects.Select(line => line.PadRight(1_999) + "}\n")), "application/x-ndjson");

        using var response = await client.PostAsync($"{(usesExample ? "/kv" : "")}/api/v1/{route}", body, Cancellation);

        var text = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
        return [.. text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonNode.Parse(line)!)];
    }

    [GeneratedRegex("(?:href|src)=\"([^\"]+[.](?:css|js|svg))\"")]
    private static partial Regex AssetRegex();
}
