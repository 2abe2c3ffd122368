using System.Security.Cryptography;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.TestClusters;

/// <summary>Tests that a request under a test cluster's address passes the guards and never reaches the main run.</summary>
public sealed class TestClusterAddressTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    private const string ReadToken = "read-token-0123456789abcdef0123456789";
    private const string WriteToken = "write-token-0123456789abcdef0123456789";

    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("a%2F..", "a/..")]
    [InlineData("..", "..")]
    [InlineData("../../../../../api/v1/data/k", "../../../../../api/v1/data/k")]
    [InlineData("%252F", "%2F")]
    public async Task A_key_is_stored_in_the_test_cluster_only(string escaped, string key)
    {
        using var cluster = Create(server.Runs);
        using var client = new RawHttpClient(server.Client.BaseAddress!);

        var response = await client.SendAsync("PUT", $"/test/{cluster.Name}/api/v1/data/{escaped}", "v");

        Assert.Equal((200, key), (response.Status, response["key"].GetString()));
        Assert.Equal(1, cluster.KeyCount);
        Assert.Null(server.Runs.Main.Controls!.LatestRequest);
    }

    [Theory]
    [InlineData("/test/main/api/v1/data/k", 410)]
    [InlineData("/test/run-9999/api/v1/data/k", 410)]
    [InlineData("/test/{0}//api/v1/data/k", 400)]
    [InlineData("/test/{0}/../../api/v1/data/k", 400)]
    [InlineData("/test/{0}/buckets/b/keys/k", 400)]
    [InlineData("/test/{0}/as/api/v1/data/k", 400)]
    [InlineData("/test/{0}/as//api/v1/data/k", 400)]
    [InlineData("/test/{0}/as/a%0Ab/api/v1/data/k", 400)]
    [InlineData("/test/{0}/as/client/api/v1/data/k", 400)]
    [InlineData("/test/{0}/as/ann/as/bob/api/v1/data/k", 400)]
    [InlineData("/test/{0}/api/v1/runs/main/data/k", 404)]
    [InlineData("/test/{0}/api/v1/../main/data/k", 404)]
    public async Task Another_path_reaches_no_run(string target, int status)
    {
        using var cluster = Create(server.Runs);
        using var client = new RawHttpClient(server.Client.BaseAddress!);

        var response = await client.SendAsync("PUT", target.Replace("{0}", cluster.Name, StringComparison.Ordinal), "v");

        response.AssertProblem(status);
        Assert.Equal(0, cluster.KeyCount);
        Assert.Null(server.Runs.Main.Controls!.LatestRequest);
    }

    [Slow]
    [Fact]
    public async Task Tokens_and_a_base_path_apply_and_the_cluster_is_not_archived()
    {
        await using var guarded = await RealServer.StartAsync(
            ["--DynamoKv:Proxy:BasePath=/kv", .. Grant(0, ReadToken, "read"), .. Grant(1, WriteToken, "write")]);
        var runs = (RunRegistry)guarded.Services.GetRequiredService<IRunRegistry>();
        using var cluster = Create(runs);
        using var client = new RawHttpClient(new Uri(guarded.Address));
        var target = $"/kv/test/{cluster.Name}/api/v1/data/a%2F..";

        Assert.Equal(401, await client.GetStatusAsync("PUT", target));
        Assert.Equal(403, await client.GetStatusAsync("PUT", target, $"Authorization: Bearer {ReadToken}"));
        Assert.Equal(200, await client.GetStatusAsync("PUT", target, $"Authorization: Bearer {WriteToken}"));

        runs.SaveAll();
        Assert.Equal(1, cluster.KeyCount);
        Assert.Null(runs.Main.Controls!.LatestRequest);
        Assert.Equal(new(null, null), cluster.ArchiveStatus);
    }

    [Slow]
    [Fact]
    public async Task During_a_class_students_can_neither_read_nor_write_keys()
    {
        using var folder = new Storage.TemporaryFolder();
        await using var app = Web.Hosting.DynamoKvServer.Build(
            ["--class", "127.0.0.1:0", "--data", folder.Path, "--applicationName=DynamoKv.Web"], TextWriter.Null);
        await app.StartAsync(TestContext.Current.CancellationToken);
        using var cluster = Create(app.Services.GetRequiredService<IRunRegistry>());
        using var client = new RawHttpClient(new Uri(app.Urls.Single()));

        Assert.Equal(403, await client.GetStatusAsync("PUT", $"/test/{cluster.Name}/api/v1/data/a%2F.."));
        Assert.Equal(403, await client.GetStatusAsync("GET", $"/test/{cluster.Name}/api/v1/data/k"));
        await app.StopAsync(TestContext.Current.CancellationToken);
    }

    private static string[] Grant(int index, string token, string scope) =>
    [
        $"--DynamoKv:Security:Tokens:{index}:Sha256={Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(token)))}",
        $"--DynamoKv:Security:Tokens:{index}:Scopes={scope}",
    ];

    private static SimulationSession Create(IRunRegistry runs) =>
        runs.CreateTestCluster(new WorldCase(TestClusterScenario.Parse(null), []));
}
