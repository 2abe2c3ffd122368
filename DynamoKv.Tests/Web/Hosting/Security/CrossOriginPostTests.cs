using DynamoKv.Tests.Api;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Api.Riak;
using Microsoft.AspNetCore.Hosting;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>Tests that a page from another origin cannot change a server without tokens.</summary>
public sealed class CrossOriginPostTests(CrossOriginPostTests.OpenServer server)
    : IClassFixture<CrossOriginPostTests.OpenServer>
{
    private const string Listed = "https://shop.example.com";
    private const string Foreign = "https://other.example.com";
    private const string Own = "http://localhost";

    // These routes apply the same check, but respond with a page. SignInTests covers them.
    private static readonly string[] SignInRoutes = ["/sign-in", "/sign-out"];

    [Fact]
    public async Task Every_route_of_the_simulator_refuses_a_foreign_page()
    {
        var (all, admitted) = await CrossOriginPosts.SendToEveryRouteAsync(server.Services, server.Client, Foreign);

        Assert.Superset(new HashSet<string> { "/api/v1/runs", "/api/v1/cluster/commit", "/riak/b" }, all.ToHashSet());
        Assert.Equal(SignInRoutes, admitted);
    }

    [Slow]
    [Fact]
    public async Task Every_route_of_a_real_node_refuses_a_foreign_page()
    {
        await using var nodes = new NodeServers();
        await nodes.StartAsync(0, "a/node-1", "--DynamoKv:Quorum:N=1", "--enable-chaos");
        using var client = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
        client.BaseAddress = new Uri(nodes.Url(0));

        var (all, admitted) = await CrossOriginPosts.SendToEveryRouteAsync(nodes.Get<IServiceProvider>(0), client, Foreign);

        Assert.Contains("/api/v1/faults", all);
        Assert.Equal(SignInRoutes, admitted);
    }

    [Fact]
    public async Task A_listed_origin_is_exempt_only_on_the_data_and_Riak_routes()
    {
        var (all, admitted) = await CrossOriginPosts.SendToEveryRouteAsync(server.Services, server.Client, Listed);

        string[] expected =
        [
            "/api/v1/data:batch", "/api/v1/runs/main/data:batch", .. SignInRoutes,
            .. all.Where(path => RiakPathParser.IsRiakPath(path)),
        ];
        Assert.Equal(expected.Order(StringComparer.Ordinal), admitted);
    }

    [Theory]
    [InlineData(null, null, false)]
    [InlineData(null, Own, false)]
    [InlineData("none", null, false)]
    [InlineData("same-origin", Foreign, false)] // A proxy has replaced the Host header.
    [InlineData(null, Foreign, true)]
    [InlineData(null, "null", true)]
    [InlineData(null, Own + ":3000", true)]
    [InlineData("none", Foreign, false)] // The user started the request, for example in a browser extension.
    [InlineData("same-site", Own, true)]
    [InlineData("cross-site", null, true)]
    public async Task Sec_Fetch_Site_decides_before_Origin(string? site, string? origin, bool isRefused) =>
        Assert.Equal(isRefused, await IsRefusedAsync(("Sec-Fetch-Site", site), ("Origin", origin)));

    [Theory]
    [InlineData("Content-Type", "Text/Plain ; charset=utf-8", true)]
    [InlineData("Content-Type", "text/plain; type=application/json", true)]
    [InlineData("Content-Type", "text/plain;,application/json", true)]
    [InlineData("Content-Type", "application/x-www-form-urlencoded", true)]
    [InlineData("Content-Type", "multipart/form-data; boundary=x", true)]
    [InlineData("Content-Type", "text/ping", true)]
    [InlineData("Content-Type", "application/csp-report", true)]
    [InlineData("Authorization", "Basic YTpi", true)]
    [InlineData("X-Forwarded-For", "127.0.0.1", true)]
    [InlineData("X-Requested-With", "com.example.app", true)]
    [InlineData("Content-Type", "application/json", false)]
    [InlineData("Authorization", "Bearer any", false)]
    [InlineData("X-Requested-With", "XMLHttpRequest", false)]
    [InlineData("X-Riak-Meta-Owner", "ann", false)]
    public async Task Only_a_request_without_a_preflight_is_refused(string header, string value, bool isRefused) =>
        Assert.Equal(isRefused, await IsRefusedAsync(("Origin", Foreign), (header, value)));

    [Theory]
    [InlineData("cross-site", Foreign, true)]
    [InlineData("same-site", Foreign, true)]
    [InlineData("cross-site", Listed, false)]
    public async Task A_Bearer_token_does_not_exempt_another_site(string site, string origin, bool isRefused) => Assert.Equal(
        isRefused, await IsRefusedAsync(("Sec-Fetch-Site", site), ("Origin", origin), ("Authorization", "Bearer any")));

    [Slow]
    [Theory]
    [InlineData("bücher.example", "xn--bcher-kva.example", "xn--bcher-kva.example", 204)]
    [InlineData("xn--bcher-kva.example", "xn--bcher-kva.example:81", "xn--bcher-kva.example:81", 204)]
    [InlineData("*.XN--P1AI", "shop.xn--p1ai:81", "shop.xn--p1ai:81", 204)]
    [InlineData("bücher.example", "xn--bcher-kva.example", "bucher.example", 403)]
    [InlineData("bücher.example", "xn--bcher-kva.example", "xn--bcher-kva.example:81", 403)]
    [InlineData("bücher.example", "xn--bcher-kva.example", "xn--0.example", 403)]
    public async Task A_host_name_with_non_ASCII_letters_matches_its_punycode_form(
        string setting, string host, string origin, int status)
    {
        await using var configured = server.WithWebHostBuilder(builder => builder.UseSetting("DynamoKv:Hosts", setting));
        using var client = configured.CreateClient();
        using var post = new HttpRequestMessage(HttpMethod.Post, "/buckets/b/keys/k") { Content = new StringContent("v") };
        post.Headers.Host = host;
        post.Headers.Add("Origin", $"http://{origin}");

        using var response = await client.SendAsync(post, TestContext.Current.CancellationToken);

        Assert.Equal(status, (int)response.StatusCode);
    }

    [Fact]
    public async Task The_error_explains_a_replaced_Host_header() =>
        (await server.SendAsync(HttpMethod.Post, "/api/v1/runs", null, ("Origin", Foreign)))
            .AssertProblem(403, "DynamoKv:Security:AllowedOrigins", "pass the original Host header");

    /// <summary>Posts a Riak object, and checks that it exists unless the request was refused.</summary>
    private async Task<bool> IsRefusedAsync(params (string Name, string? Value)[] headers)
    {
        var path = $"/buckets/b/keys/{Guid.NewGuid():N}";
        using var body = new ByteArrayContent("theirs"u8.ToArray());
        body.Headers.TryAddWithoutValidation(
            "Content-Type", headers.FirstOrDefault(header => header.Name == "Content-Type").Value ?? "text/plain");

        var response = await server.SendAsync(HttpMethod.Post, path, body,
            [.. headers.Where(header => header.Value is not null).Select(header => (header.Name, header.Value!))]);

        Assert.Equal(response.Status == 403 ? 404 : 200, (await server.GetAsync(path)).Status);
        return response.Status == 403;
    }

    /// <summary>A server without tokens that lists one origin.</summary>
    public sealed class OpenServer : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Security:AllowedOrigins", Listed);
        }
    }
}
