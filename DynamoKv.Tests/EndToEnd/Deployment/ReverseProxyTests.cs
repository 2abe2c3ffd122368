using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Deployment;

/// <summary>Tests the base path and the forwarded headers, with the test's client acting as the proxy.</summary>
public sealed class ReverseProxyTests(ReverseProxyTests.ProxiedServer server)
    : IClassFixture<ReverseProxyTests.ProxiedServer>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("/kv/", "", "/kv/")]
    [InlineData("/kv", "", "/kv/")]
    [InlineData("/kv/no-such-page", "", "/kv/")]
    [InlineData("/", "", "/")]
    [InlineData("/", "/tools/store/", "/tools/store/")]
    [InlineData("/kv/", "/kv", "/kv/")]
    public async Task Pages_declare_the_base_path(string path, string forwardedPrefix, string expected) =>
        Assert.Contains(
            $"<base href=\"{expected}\"", (await SendAsync("GET", path, ("X-Forwarded-Prefix", forwardedPrefix))).Text,
            StringComparison.Ordinal);

    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("kv/a%2Fb%2541", "kv/a/b%41")]
    [InlineData("../../../../up", "../../../../up")]
    public async Task A_key_is_the_same_with_and_without_the_base_path(string encoded, string key)
    {
        using var http = new RawHttpClient(server.ClientOptions.BaseAddress);

        Assert.Equal(200, (await http.SendAsync("PUT", "/kv/api/v1/data/" + encoded, "milk")).Status);

        var read = await http.SendAsync("GET", "/api/v1/data/" + encoded);
        Assert.Equal((key, "milk"), (read["key"].GetString(), read["value"].GetString()));
    }

    [Theory]
    [InlineData("GET", "/kv/lab?v=ring", "/kv/lab/main?v=ring")]
    [InlineData("GET", "/kv/sign-in", "/kv/")]
    [InlineData("POST", "/kv/sign-out", "/kv/sign-in")]
    [InlineData("POST", "/kv/api/v1/runs", "/kv/api/v1/runs/run-")]
    [InlineData("POST", "/kv/buckets/b/keys", "/kv/buckets/b/keys/")]
    public async Task Location_headers_include_the_base_path(string method, string path, string expected) =>
        Assert.StartsWith(expected, (await SendAsync(method, path)).Headers["Location"], StringComparison.Ordinal);

    [Theory]
    [InlineData("/kv/api/v1/info")]
    [InlineData("/kv/api/v1/resources")]
    [InlineData("/kv/api/v1/runs")]
    [InlineData("/kv/api/v1/runs/main")]
    [InlineData("/kv/api/v1/compare?b=main")]
    public async Task Every_path_in_a_response_includes_the_base_path(string path)
    {
        var text = (await SendAsync("GET", path)).Text;

        Assert.Contains("\"/kv/", text, StringComparison.Ordinal);
        Assert.DoesNotMatch("\"/(?!kv/)", text);
    }

    [Fact]
    public async Task The_OpenAPI_document_names_a_server_only_under_a_base_path()
    {
        var servers = (await SendAsync("GET", "/kv/openapi/v1.json"))["servers"];

        Assert.Equal("/kv", Assert.Single(servers.EnumerateArray()).GetProperty("url").GetString());
        Assert.Equal("/", (await SendAsync("GET", "/openapi/v1.json"))["servers"][0].GetProperty("url").GetString());
    }

    [Theory]
    [InlineData("localhost", "kv.example", 200)]
    [InlineData("localhost", "unknown.example", 400)]
    [InlineData("unknown.example", "localhost", 400)]
    public async Task The_original_and_the_forwarded_host_must_both_be_known(string host, string forwarded, int status)
    {
        var reply = await SendAsync("GET", "/kv/api/v1/info", ("Host", host), ("X-Forwarded-Host", forwarded));

        Assert.Equal(status, reply.Status);
    }

    [Theory]
    [InlineData("--DynamoKv:Proxy:TrustedAddresses=::1; 127.0.0.0/8", "/kv/keys", "path=/kv; secure; samesite")]
    [InlineData("--FORWARDEDHEADERS_ENABLED=true", "/kv/keys", "path=/kv; secure; samesite")]
    [InlineData("--DynamoKv:Proxy:TrustedAddresses=192.0.2.1", "/keys", "path=/; samesite")]
    [InlineData("--DynamoKv:Proxy:BasePath=/", "/keys", "path=/; samesite")]
    public async Task Sign_in_uses_forwarded_headers_only_from_a_trusted_proxy(
        string setting, string returnUrl, string cookieAttributes)
    {
        await using var own = await RealServer.StartAsync([setting, .. NginxTests.TokenSettings]);
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        client.DefaultRequestHeaders.Add("X-Forwarded-Proto", "https");
        client.DefaultRequestHeaders.Add("X-Forwarded-Prefix", "/kv");
        client.DefaultRequestHeaders.Add("Accept", "text/html");
        using var form = new FormUrlEncodedContent([new("token", NginxTests.Token), new("return", returnUrl)]);

        using var challenge = await client.GetAsync(own.Address + "/keys", Cancellation);
        using var signIn = await client.PostAsync(own.Address + "/sign-in", form, Cancellation);

        Assert.Equal(
            $"{returnUrl[..^"keys".Length]}sign-in?return={Uri.EscapeDataString(returnUrl)}",
            challenge.Headers.Location?.OriginalString);
        Assert.Equal(returnUrl, signIn.Headers.Location?.OriginalString);
        Assert.Contains(cookieAttributes, signIn.Headers.GetValues("Set-Cookie").Single(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("BasePath", "kv")]
    [InlineData("BasePath", "https://kv.example/kv")]
    [InlineData("BasePath", "//kv")]
    [InlineData("BasePath", "/kv/..")]
    [InlineData("BasePath", "/api")]
    [InlineData("TrustedAddresses", "proxy.example")]
    [InlineData("TrustedAddresses", "10.1")]
    [InlineData("TrustedAddresses", "10.0.0.0/33")]
    public void Rejects_an_invalid_proxy_setting(string name, string value)
    {
        var settings = new ConfigurationBuilder().AddInMemoryCollection([new($"DynamoKv:Proxy:{name}", value)]).Build();

        var error = Assert.Throws<SettingException>(() => OptionsReader.Read(settings));

        Assert.Contains($"'{value}' for the setting DynamoKv:Proxy:{name}.", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("https://kv.example/kv/", "https://kv.example/kv")]
    [InlineData("https://kv.example/", "https://kv.example")]
    [InlineData("https://kv.example/api/v1", "https://kv.example")]
    [InlineData("https://kv.example/lab/main?e=4", "https://kv.example")]
    public void Commands_keep_the_base_path_of_the_server_URL(string url, string expected)
    {
        using var client = new AdminClient(url, token: null);

        Assert.Equal(expected, client.Url);
    }

    private async Task<BufferedResponse> SendAsync(
        string method, string path, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), path);
        request.Content = method == "POST" ? JsonContent.Create(new { }) : null;
        foreach (var (name, value) in headers.Where(header => header.Value.Length > 0))
        {
            request.Headers.Add(name, value);
        }

        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false });
        client.BaseAddress = server.ClientOptions.BaseAddress;
        using var response = await client.SendAsync(request, Cancellation);
        return await BufferedResponse.ReadAsync(response);
    }

    /// <summary>A server with the base path /kv that trusts a proxy on loopback.</summary>
    public sealed class ProxiedServer : ListeningServer
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Hosts", "kv.example");
            builder.UseSetting("DynamoKv:Proxy:BasePath", "/kv/");
            builder.UseSetting("DynamoKv:Proxy:TrustedAddresses", "127.0.0.1;::1");
        }
    }
}
