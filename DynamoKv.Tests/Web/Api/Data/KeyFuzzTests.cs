// Tests keys with arbitrary characters against a real web server.
using CsCheck;

namespace DynamoKv.Tests.Api.Data;

public sealed class KeyFuzzTests(ListeningServer server) : IClassFixture<ListeningServer>, IDisposable
{
    private readonly RawHttpClient _http = new(server.ClientOptions.BaseAddress);

    [Theory]
    [InlineData("a/b")]
    [InlineData("/")]
    [InlineData("//a//")]
    [InlineData(".")]
    [InlineData("..")]
    [InlineData("../../etc")]
    [InlineData("a/../b")]
    [InlineData("%2F")]
    [InlineData("%25")]
    [InlineData("a b")]
    [InlineData("a?b#c")]
    [InlineData("replicas")]
    [InlineData("a/preference-list")]
    [InlineData("ключ/鍵/🔑")]
    [InlineData("\u0001\u007f")]
    public async Task Keys_with_special_characters_round_trip(string key) => await AssertRoundTripsAsync(key);

    [Slow]
    [Fact]
    public void Any_valid_key_round_trips() =>
        Gen.String[Gen.Char['\u0001', '\uffff'], 1, 40].Where(text => Key.TryCreate(text, out _, out _))
            .ForAll(key => AssertRoundTripsAsync(key).GetAwaiter().GetResult(), iter: 60);

    [Fact]
    public async Task The_web_server_rejects_a_nul_character_in_the_path() =>
        Assert.Equal(400, await _http.GetStatusAsync("GET", "/api/v1/data/a%00b"));

    [Theory]
    [InlineData("/API/v1/data/x")]
    [InlineData("/api/v1/d%61ta/x")]
    public async Task A_route_with_different_casing_or_encoding_returns_404(string target) =>
        (await _http.SendAsync("GET", target)).AssertProblem(404, "lowercase");

    [Fact]
    public async Task A_key_is_decoded_exactly_once()
    {
        await _http.SendAsync("PUT", "/api/v1/data/once%252Fonly", "v");

        Assert.Equal("once%2Fonly", (await _http.SendAsync("GET", "/api/v1/data/once%252Fonly"))["key"].GetString());
        Assert.Equal(404, (await _http.SendAsync("GET", "/api/v1/data/once%2Fonly")).Status);
    }

    [Fact]
    public async Task Encoded_and_literal_slashes_identify_the_same_key()
    {
        await _http.SendAsync("PUT", "/api/v1/data/path/to/it", "v");

        Assert.Equal(200, (await _http.SendAsync("GET", "/api/v1/data/path%2Fto%2fit")).Status);
        Assert.Equal(200, (await _http.SendAsync("GET", "/api/v1/keys/path/to/it/replicas")).Status);
        Assert.Equal("path/to/it", (await _http.SendAsync("GET", "/api/v1/runs/main/keys/path%2Fto/it/preference-list"))["key"].GetString());
    }

    [Theory]
    [InlineData("%")]
    [InlineData("%4")]
    [InlineData("%zz")]
    [InlineData("%ff")]
    [InlineData("%C0%AF")]
    public async Task Rejects_a_key_with_invalid_percent_encoding(string raw) =>
        (await _http.SendAsync("GET", "/api/v1/data/" + raw)).AssertProblem(400, "percent-encoded");

    [Fact]
    public async Task Dot_segments_are_valid_keys_if_the_client_does_not_normalize_the_path()
    {
        using var client = new HttpClient();
        var asWritten = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        var cancellation = TestContext.Current.CancellationToken;
        var data = $"{server.ClientOptions.BaseAddress}api/v1/data/";
        foreach (var key in new[] { ".", ".." })
        {
            var address = new Uri(data + key, asWritten);
            Assert.True((await client.PutAsync(address, new StringContent("dots " + key), cancellation)).IsSuccessStatusCode);
            Assert.Equal("dots " + key, await client.GetStringAsync(new Uri(data + key + "?raw=true", asWritten), cancellation));
        }

        var shortened = await client.GetAsync(new Uri(data + "."), cancellation);
        Assert.Equal(400, (int)shortened.StatusCode);
        Assert.Contains("--path-as-is", await shortened.Content.ReadAsStringAsync(cancellation), StringComparison.Ordinal);
    }

    [Fact]
    [Limit("Key size")]
    public async Task Key_length_must_be_between_1_and_1024_bytes()
    {
        await AssertRoundTripsAsync(new string('k', 1024));
        await AssertRoundTripsAsync(string.Concat(Enumerable.Repeat("鍵", 341)));

        (await _http.SendAsync("GET", "/api/v1/data/" + new string('k', 1025))).AssertProblem(400, "1,024");
        (await _http.SendAsync("GET", "/api/v1/data/")).AssertProblem(400, "empty");
    }

    [Fact]
    [Limit("HTTP request line")]
    [Limit("Request headers")]
    public async Task Rejects_a_request_line_over_14000_bytes_and_headers_over_16_KiB()
    {
        Assert.Equal(200, await _http.GetStatusAsync("GET", "/help?q=" + new string('k', 13_900)));
        Assert.Equal(414, await _http.GetStatusAsync("GET", "/api/v1/data/" + new string('k', 14_000)));
        Assert.Equal(431, await _http.GetStatusAsync("GET", "/api/v1/info", header: "X-Large: " + new string('h', 17_000)));
    }

    [Fact]
    [Limit("Request body or batch line")]
    public async Task Rejects_a_body_over_4_MiB() => Assert.Equal(413, await _http.GetStatusAsync("PUT", "/api/v1/data/k", header: "Content-Length: 5000000"));

    public void Dispose() => _http.Dispose();

    private async Task AssertRoundTripsAsync(string key)
    {
        var path = "/api/v1/data/" + PercentEncode(key);
        Assert.Equal(200, (await _http.SendAsync("PUT", path, "value of " + key)).Status);

        var get = await _http.SendAsync("GET", path);

        Assert.Equal(200, get.Status);
        Assert.Equal(key, get["key"].GetString());
        Assert.Equal("value of " + key, get["value"].GetString());
    }

    private static string PercentEncode(string key) =>
        string.Concat(Encoding.UTF8.GetBytes(key).Select(octet => char.IsAsciiLetterOrDigit((char)octet) ? ((char)octet).ToString() : $"%{octet:X2}"));
}
