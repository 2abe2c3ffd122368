// Tests which Host header values the server accepts.
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Configuration;

namespace DynamoKv.Tests.Hosting.Security;

public sealed class HostHeaderFilterTests(SharedServer server)
{
    [Theory]
    [InlineData("localhost")]
    [InlineData("localhost:8080")]
    [InlineData("LOCALHOST")]
    [InlineData("127.0.0.1:80")]
    [InlineData("[::1]:8080")]
    public async Task Accepts_loopback_host_names(string host) =>
        Assert.Equal(200, (await server.GetAsync("/health/live", ("Host", host))).Status);

    [Theory]
    [InlineData("evil.example")]
    [InlineData("evil.example:8080")]
    [InlineData("localhost.evil.example")]
    [InlineData("10.0.0.1")]
    public async Task Rejects_an_unknown_host_and_names_the_setting_to_change(string host) =>
        (await server.GetAsync("/api/v1/status", ("Host", host))).AssertProblem(400, "DynamoKv:Hosts");

    [Theory]
    [InlineData("/health/live")]
    [InlineData("/health/ready")]
    [InlineData("/ping")]
    public async Task Health_probes_accept_any_host(string path)
    {
        Assert.Equal(200, (await server.GetAsync(path, ("Host", "10.1.2.3:8080"))).Status);
        Assert.Equal(200, (await server.SendAsync(HttpMethod.Head, path, null, ("Host", "dynamokv.default.svc.cluster.local"))).Status);
    }

    [Fact]
    public async Task Metrics_endpoint_accepts_IP_addresses_but_rejects_unknown_host_names()
    {
        Assert.Equal(200, (await server.GetAsync("/metrics", ("Host", "10.1.2.3:8080"))).Status);
        Assert.Equal(200, (await server.GetAsync("/metrics", ("Host", "[fd00::3]:8080"))).Status);
        (await server.GetAsync("/metrics", ("Host", "evil.example"))).AssertProblem(400, "DynamoKv:Hosts");
    }

    [Slow]
    [Fact]
    public async Task Wildcard_host_matches_only_subdomains()
    {
        await using var wildcardServer = new WildcardHostServer();

        Assert.Equal(200, (await wildcardServer.GetAsync("/api/v1/info", ("Host", "dynamokv.default.svc.cluster.local:8080"))).Status);
        foreach (var other in new[] { "svc.cluster.local", ".svc.cluster.local", "evilsvc.cluster.local", "a.svc.cluster.local.evil.example", "10.0.0.1" })
        {
            (await wildcardServer.GetAsync("/api/v1/info", ("Host", other))).AssertProblem(400, "DynamoKv:Hosts");
        }
    }

    [Fact]
    public void Allowed_hosts_come_from_the_setting_and_the_listen_URLs()
    {
        var configuration = new ConfigurationBuilder().AddInMemoryCollection(new Dictionary<string, string?>
        {
            ["urls"] = "http://cluster.example:8080;http://*:80;http://0.0.0.0:81",
            ["DynamoKv:Hosts"] = "one.example; two.example",
        }).Build();

        Assert.Equal(["one.example", "two.example", "cluster.example"], OptionsReader.Read(configuration).AllowedHosts);
    }

    private sealed class WildcardHostServer : ServerFixture
    {
        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Hosts", "one.example;*.svc.cluster.local");
        }
    }
}
