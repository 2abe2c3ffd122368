// Tests how the server starts, serves requests and stops in node mode.
using System.Net;
using System.Text.Json;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Serialization;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class NodeServerTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Node_keeps_its_data_across_a_restart()
    {
        for (var attempt = 0; attempt < 2; attempt++)
        {
            await using var app = BuildServer("--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1");
            await WithTimeout(app.StartAsync(Cancellation));
            using var client = CreateClient(app);
            Assert.Equal(HttpStatusCode.OK, (await client.GetAsync(new Uri("/health/live", UriKind.Relative), Cancellation)).StatusCode);
            Assert.Equal(HttpStatusCode.OK, (await client.GetAsync(new Uri("/health/ready", UriKind.Relative), Cancellation)).StatusCode);
            var host = app.Services.GetRequiredService<INodeHost>();
            Assert.Equal(attempt == 0 ? [] : ["milk"], await host.GetValuesAsync("cart"));
            await WithTimeout(host.PutAsync("cart", "milk"));
            await WithTimeout(app.StopAsync(Cancellation));
        }
    }

    [Slow]
    [Fact]
    public async Task Single_node_serves_put_get_and_delete()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = CreateClient(app);
        var key = new Uri("/api/v1/data/user:123", UriKind.Relative);

        using var first = new StringContent("{\"value\":\"x\"}", Encoding.UTF8, "application/json");
        using var second = new StringContent("{\"value\":\"y\"}", Encoding.UTF8, "application/json");
        using var put = await client.PutAsync(key, first, Cancellation);
        using var get = await client.GetAsync(key, Cancellation);
        using var both = await client.PutAsync(new Uri("/api/v1/data/user:123?w=2", UriKind.Relative), second, Cancellation);
        using var delete = await client.DeleteAsync(key, Cancellation);

        Assert.Equal((HttpStatusCode.OK, HttpStatusCode.OK, HttpStatusCode.OK), (put.StatusCode, get.StatusCode, delete.StatusCode));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, both.StatusCode);
        Assert.Contains("\"x\"", await get.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        Assert.Matches("only 1 replica\\b.*requires 3 members", await client.GetStringAsync(new Uri("/api/v1/status", UriKind.Relative), Cancellation));
        Assert.Contains("dynamokv_key_copies{} 1", await client.GetStringAsync(new Uri("/metrics", UriKind.Relative), Cancellation), StringComparison.Ordinal);
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Node_without_a_ring_is_live_but_not_ready()
    {
        await using var app = BuildServer("--seeds=http://127.0.0.1:9", "--no-join");
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = CreateClient(app);

        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync(new Uri("/health/live", UriKind.Relative), Cancellation)).StatusCode);
        var ready = await client.GetAsync(new Uri("/health/ready", UriKind.Relative), Cancellation);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, ready.StatusCode);
        Assert.Contains("not a member of a cluster", await ready.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        using var get = await client.GetAsync(new Uri("/api/v1/data/cart", UriKind.Relative), Cancellation);
        Assert.Equal((HttpStatusCode.ServiceUnavailable, TimeSpan.FromSeconds(1)), (get.StatusCode, get.Headers.RetryAfter?.Delta));
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task Status_endpoints_report_a_replica_rebuild_in_progress()
    {
        await using var app = BuildServer("--founders=node-1=http://127.0.0.1:8,node-2=http://127.0.0.1:9");
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = CreateClient(app);
        async Task<JsonElement> GetAsync(string path) => JsonElement.Parse(await client.GetStringAsync(new Uri(path, UriKind.Relative), Cancellation));
        const string Warning = "node-1 is rebuilding .*missing keys.*Do not wipe";

        Assert.Matches(Warning, (await GetAsync("/health/ready")).GetProperty("message").GetString());
        var status = await GetAsync("/api/v1/status");
        Assert.Matches("rebuilding its replicas from node-2", status.GetProperty("message").GetString());
        Assert.Matches(Warning, status.GetProperty("message").GetString());
        var wait = Assert.Single(status.GetProperty("waiting").EnumerateArray());
        Assert.Equal(("the filling of node-1", "node-2"), (wait.GetProperty("what").GetString(), wait.GetProperty("for")[0].GetString()));
        var transfer = Assert.Single((await GetAsync("/api/v1/cluster")).GetProperty("transfers").EnumerateArray());
        Assert.Equal(("node-2", "node-1"), (transfer.GetProperty("from").GetString(), transfer.GetProperty("to").GetString()));
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Slow]
    [Fact]
    public async Task A_nodes_report_counts_every_request_and_its_latency()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));
        var host = app.Services.GetRequiredService<INodeHost>();

        await WithTimeout(Task.WhenAll(
            Enumerable.Range(0, 20).Select(number => host.PutAsync($"key-{number}", "milk"))));

        var report = await app.Services.GetRequiredService<LocalMemberClient>().GetReportAsync(Cancellation);
        Assert.Equal(new(Gets: 0, Puts: 20, Deletes: 0, Errors: 0), report.Answers);
        Assert.Equal(20, LiveJson.Deserialize<MemberReport>(LiveJson.Serialize(report)).Latencies!.Sum());
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Fact]
    public async Task Streams_find_the_sessions_own_client_in_the_container()
    {
        await using var app = BuildServer();
        await WithTimeout(app.StartAsync(Cancellation));

        Assert.Same(
            app.Services.GetRequiredService<LiveSession>().GetClient(null), app.Services.GetService<LocalNodeClient>());
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Fact]
    public async Task Node_exits_with_code_1_if_its_data_folder_is_in_use()
    {
        using var otherStores = new SqliteStoreFactory(_folder.Path);
        using var first = otherStores.Open(Node1);

        Assert.Equal(1, await WithTimeout(DynamoKvServer.RunAsync(["node", "--id=node-1", "--port=0", $"--data={_folder.Path}"])));
        Assert.Equal(0, first.Statistics.Keys);
    }

    [Fact]
    public async Task Node_exits_with_code_1_and_leaves_a_corrupt_database_unchanged()
    {
        var file = Path.Combine(_folder.Path, "node-1", "replica.db");
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        await File.WriteAllTextAsync(file, string.Concat(Enumerable.Repeat("Dear diary, ", 500)), Cancellation);

        Assert.Equal(1, await WithTimeout(DynamoKvServer.RunAsync(["node", "--id=node-1", "--port=0", $"--data={_folder.Path}"])));
        Assert.StartsWith("Dear diary", await File.ReadAllTextAsync(file, Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Node_exits_with_code_2_if_the_data_folder_cannot_be_created()
    {
        var file = Path.Combine(_folder.Path, "file");
        await File.WriteAllTextAsync(file, "", Cancellation);
        Assert.Equal(2, await WithTimeout(DynamoKvServer.RunAsync(["node", "--id=node-1", "--port=0", $"--data={file}"])));
    }

    [Slow]
    [Fact]
    public async Task Key_history_lists_each_put_exactly_once()
    {
        await using var app = BuildServer("--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1");
        await WithTimeout(app.StartAsync(Cancellation));
        using var client = CreateClient(app);
        var host = app.Services.GetRequiredService<INodeHost>();
        async Task<string[]> GetEventsAsync()
        {
            using var response = JsonDocument.Parse(await client.GetStringAsync(new Uri("/api/v1/events?key=cart", UriKind.Relative), Cancellation));
            return [.. response.RootElement.GetProperty("events").EnumerateArray().Select(item => $"{item.GetProperty("type")} {item.GetProperty("value")}".TrimEnd())];
        }

        await WithTimeout(host.PutAsync("cart", "milk"));
        Assert.Equal(["request_entered milk", "versions_stored milk"], await GetEventsAsync());

        var session = app.Services.GetRequiredService<LiveSession>();
        using var watch = session.KeepAwake();
        await WaitUntilAsync(() => session.ReadLog(1, 100).Any(entry => entry.What is WorldEvent.RowsShown), "the session is tracing the node");
        await WithTimeout(host.PutAsync("cart", "tea"));
        await WaitUntilAsync(async () => (await GetEventsAsync()).Contains("client_answered"), "the log has the put");

        Assert.Equal(
            ["request_entered milk", "versions_stored milk", "request_entered tea", "versions_stored tea"],
            (await GetEventsAsync()).Where(line => line.Contains(' ', StringComparison.Ordinal)));
        await WithTimeout(app.StopAsync(Cancellation));
    }

    [Fact]
    public void Node_uses_the_configured_storage_kind_and_limits()
    {
        using var app = (IDisposable)BuildServer("--DynamoKv:Storage:Kind=memory", "--DynamoKv:Limits:MaxOpenRequests=7");
        var services = ((WebApplication)app).Services;
        Assert.IsType<MemoryStoreFactory>(services.GetRequiredService<IStoreFactory>());
        Assert.Equal(7, services.GetRequiredService<NodeSettings>().HostOptions.MaxOpenRequests);
    }

    private WebApplication BuildServer(params string[] arguments) =>
        DynamoKvServer.Build([.. CommandLine.ParseArguments(["node", "--id=node-1", "--port=0", $"--data={_folder.Path}", .. arguments]).Arguments]);

    private static HttpClient CreateClient(WebApplication app) => new() { BaseAddress = new Uri(app.Urls.First()) };
}
