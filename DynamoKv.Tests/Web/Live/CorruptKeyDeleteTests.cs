using System.Net;
using Dapper;
using DynamoKv.Client;
using DynamoKv.Tests.Cli.Data;
using DynamoKv.Tests.Hosting.Startup;
using DynamoKv.Web.Live;
using Microsoft.Data.Sqlite;

namespace DynamoKv.Tests.Live;

/// <summary>Tests deletes of keys whose rows are corrupt, on two real nodes.</summary>
[Slow]
public sealed class CorruptKeyDeleteTests : IAsyncDisposable
{
    private const string TwoReplicas = "--DynamoKv:Quorum:N=2";

    private readonly NodeServers _nodes = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task Every_kind_of_delete_removes_a_key_without_an_intact_replica()
    {
        string[] keys = ["http", "via", "batch", "client", "command", "page"];
        var riakObject = new Uri($"{_nodes.Url(0)}/buckets/b/keys/k");
        using var http = new HttpClient();
        using var client = new DynamoKvClient(new Uri(_nodes.Url(0)));
        using var value = new StringContent("milk");
        await StartWithKeysAsync(keys);
        (await http.PutAsync(riakObject, value, Token)).EnsureSuccessStatusCode();
        await RestartWithCorruptRowsAsync(0, 1);
        await _nodes.SucceedAsync(0, "PUT", "data/probe");
        await _nodes.SucceedAsync(1, "PUT", "data/probe");
        await AssertReadsAsync(keys, 503);

        Assert.Equal(200, (await _nodes.SendAsync(0, "DELETE", "data/http")).Status);
        Assert.Equal(200, (await _nodes.SendAsync(0, "DELETE", "data/via?via=node-2")).Status);
        await client.BatchAsync([new BatchOperation.Delete(KeyContext.Blind("batch"))], Token);
        await client.DeleteAsync(KeyContext.Blind("client"), null, Token);
        Assert.Equal(0, (await DataCommandResult.RunAsync(["delete", "command", "--url", _nodes.Url(0)])).Code);
        await _nodes.Get<LiveSession>(0).SubmitAsync(null, LiveClusterHarness.Delete("page"), null, Token);
        Assert.Equal(HttpStatusCode.NoContent, (await http.DeleteAsync(riakObject, Token)).StatusCode);

        await AssertReadsAsync(keys, 404);
        Assert.Equal(HttpStatusCode.NotFound, (await http.GetAsync(riakObject, Token)).StatusCode);
    }

    [Fact]
    public async Task A_delete_fails_while_an_unreachable_replica_may_be_intact()
    {
        await StartWithKeysAsync(["cart"]);
        await RestartWithCorruptRowsAsync(0);

        Assert.InRange((await _nodes.SendAsync(0, "DELETE", "data/cart?w=1")).Status, 503, 504);
        Assert.True(await _nodes.InspectAsync(0, node => node.Disk.IsCorrupt(Key.Of("cart"))));
    }

    private async Task StartWithKeysAsync(string[] keys)
    {
        await _nodes.StartClusterAsync("a", [0, 1], TwoReplicas);
        foreach (var key in keys)
        {
            await _nodes.SucceedAsync(0, "PUT", $"data/{key}");
        }
    }

    private async Task RestartWithCorruptRowsAsync(params int[] slots)
    {
        await _nodes.StopAsync(0, 1);
        foreach (var slot in slots)
        {
            var disk = $"a/node-{slot + 1}";
            using (var database = new SqliteConnection($"Data Source={_nodes.Folder(disk)}/replica.db;Pooling=False"))
            {
                await database.ExecuteAsync("UPDATE log SET checksum = 1; UPDATE rows SET checksum = 1");
            }

            await _nodes.StartAsync(slot, disk, _nodes.Founders(0, 1), TwoReplicas);
        }
    }

    private async Task AssertReadsAsync(string[] keys, int status)
    {
        foreach (var key in keys)
        {
            Assert.Equal((key, status), (key, (await _nodes.SendAsync(0, "GET", $"data/{key}")).Status));
        }
    }
}
