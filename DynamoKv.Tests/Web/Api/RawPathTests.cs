using DynamoKv.Web.Hosting;

namespace DynamoKv.Tests.Api;

/// <summary>Tests that dot segments in a key do not hide a request's route from the middleware.</summary>
public sealed class RawPathTests(ListeningServer server) : IClassFixture<ListeningServer>
{
    [Slow]
    [Fact]
    public async Task The_class_guard_refuses_a_change_whatever_its_key()
    {
        using var folder = new Storage.TemporaryFolder();
        await using var app = DynamoKvServer.Build(
            ["--class", "127.0.0.1:0", "--data", folder.Path, "--applicationName=DynamoKv.Web"], TextWriter.Null);
        await app.StartAsync(TestContext.Current.CancellationToken);
        using var client = new RawHttpClient(new Uri(app.Urls.Single()));
        (string Method, string Target)[] requests =
        [
            ("PUT", "/api/v1/data/../../../x"), ("DELETE", "/api/v1/data/%2e%2e/%2E%2E/../x"),
            ("GET", "/api/v1/runs/main/data/../x"), ("PUT", "/riak/../x"), ("PUT", "/buckets/../keys/.."),
        ];

        foreach (var (method, target) in requests)
        {
            Assert.Equal((target, 403), (target, await client.GetStatusAsync(method, target)));
        }

        await app.StopAsync(TestContext.Current.CancellationToken);
    }

    [Theory]
    [InlineData("/api/v1/data/../../../x?w=abc")]
    [InlineData("/api/v1/runs/main/data/../../../../../x?w=abc")]
    public async Task A_bad_parameter_returns_400_whatever_the_key(string target)
    {
        using var client = new RawHttpClient(server.Client.BaseAddress!);

        Assert.Equal(400, (await client.SendAsync("PUT", target, "v")).Status);
    }
}
