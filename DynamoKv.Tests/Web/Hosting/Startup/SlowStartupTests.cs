using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.Data.Sqlite;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

/// <summary>Tests what clients and probes see while a node checks or opens its database.</summary>
[Slow]
public sealed class SlowStartupTests : IDisposable
{
    private const string CheckMessage = "Checking the integrity";
    private const string CheckReason = "checking the integrity of its database";

    private readonly TemporaryFolder _folder = new();
    private readonly int _port = FreePorts.FindConsecutive(1)[0];

    private string Database => Path.Combine(_folder.Path, "node-1", "replica.db");

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Node_is_live_but_serves_nothing_else_during_the_integrity_check()
    {
        CreateUncleanDatabase();
        await using var node = await StartPausedAsync(CheckMessage);

        Assert.Equal(200, (await node.GetAsync("/health/live")).Status);
        (await node.GetAsync("/health/ready")).AssertProblem(503, CheckReason);
        foreach (var path in new[] { "/api/v1/data/cart", "/api/v1/status", "/metrics" })
        {
            Assert.Equal("1", (await node.GetAsync(path)).AssertProblem(503, CheckReason).Headers["Retry-After"]);
        }

        foreach (var path in new[] { "/", "/ping", "/buckets/shop/keys/cart" })
        {
            var response = await node.GetAsync(path);
            Assert.Equal((503, "text/plain"), (response.Status, response.MediaType));
            Assert.Contains(CheckReason, response.Text, StringComparison.Ordinal);
        }

        Assert.False(node.Started.IsCompleted); // systemd is notified only after the check.
        node.Resume();
        await node.Started;
        Assert.Equal(200, (await node.GetAsync("/health/ready")).Status);
        Assert.Equal(200, (await node.GetAsync("/api/v1/status")).Status);
    }

    [Fact]
    public async Task Node_is_live_during_a_slow_start_without_an_integrity_check()
    {
        await using var node = await StartPausedAsync("Cluster members:");

        Assert.Equal(200, (await node.GetAsync("/health/live")).Status);
        (await node.GetAsync("/health/ready")).AssertProblem(503, "opening its database");
    }

    [Fact]
    public async Task Check_that_fails_while_the_server_listens_ends_the_process_with_code_1()
    {
        CreateUncleanDatabase();
        using (var file = File.OpenWrite(Database))
        {
            // The low byte of SQLite's free page count, which only the integrity check verifies.
            file.Position = 39;
            file.WriteByte(3);
        }

        await using (var node = await StartPausedAsync(CheckMessage))
        {
            node.Resume();
            var error = await Assert.ThrowsAsync<StoreRefusedException>(() => node.Started);
            Assert.Contains("is corrupt", error.Message, StringComparison.Ordinal);
        }

        string[] arguments = ["node", "--id=node-1", "--port=0", "--node-port=0", $"--data={_folder.Path}"];
        var exitCode = DynamoKvServer.RunAsync(arguments);
        Assert.Equal(1, await exitCode.WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken));
    }

    private async Task<PausableNode> StartPausedAsync(string message)
    {
        var node = new PausableNode(Node1, _port, message, $"--data={_folder.Path}");
        await node.Paused;
        await node.WaitForLogAsync("Now listening on");
        return node;
    }

    private void CreateUncleanDatabase()
    {
        using (var stores = new SqliteStoreFactory(_folder.Path))
        {
            stores.Open(Node1);
        }

        using var connection = new SqliteConnection($"Data Source={Database};Pooling=False");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "UPDATE store SET is_clean = 0";
        command.ExecuteNonQuery();
    }
}
