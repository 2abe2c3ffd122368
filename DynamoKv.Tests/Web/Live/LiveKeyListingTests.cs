using System.Runtime.CompilerServices;
using DynamoKv.Tests.Hosting.Startup;

namespace DynamoKv.Tests.Live;

/// <summary>Tests key listings on real nodes while members are down.</summary>
[Slow]
public sealed class LiveKeyListingTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_listing_and_an_export_need_two_of_three_replicas()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");

        await _nodes.StopAsync(2);
        await AssertListingAsync("", """["cart"]""", """{"answered":2,"needed":2,"missing":["node-3"]}""");
        await _nodes.SucceedAsync(0, "GET", "export", "cart");

        await _nodes.InspectAsync(1, node =>
        {
            node.Scope.Recovery.BeginAudit();
            return true;
        });
        await AssertListingAsync("", """["cart"]""", """{"answered":1,"needed":3,"missing":["node-2","node-3"]}""");
    }

    [Fact]
    public async Task A_rebuilding_replica_does_not_count()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.StopAsync(1, 2);
        await _nodes.StartAsync(1, "empty/node-2", _nodes.Founders(0, 1, 2));
        await _nodes.WaitAsync(1, node => node.Snapshot().IsRebuilding);

        await AssertListingAsync("", "[]", """{"answered":2,"needed":3,"missing":["node-3"]}""");
        Assert.Equal(503, (await _nodes.SendAsync(0, "GET", "keys")).Status);
    }

    [Fact]
    public async Task Hinted_keys_are_listed_in_order()
    {
        await _nodes.StartClusterAsync(
            "a", [0, 1], "--DynamoKv:Quorum:N=1", "--DynamoKv:Quorum:R=1", "--DynamoKv:Quorum:W=1");
        await _nodes.StopAsync(1);
        string[] keys = [.. Enumerable.Range(0, 10).Select(number => $"k{number}")];
        foreach (var key in keys)
        {
            await _nodes.SucceedAsync(0, "PUT", $"data/{key}");
        }

        Assert.InRange(await _nodes.InspectAsync(0, node => node.Disk.HintKeysAfter(null, 10).Count), 1, 9);
        await AssertListingAsync("", $"[\"{string.Join("\",\"", keys)}\"]", "node-2");
        foreach (var key in keys)
        {
            await AssertListingAsync($"&prefix={key}", $"[\"{key}\"]", "node-2");
        }
    }

    [Fact]
    public async Task A_skipped_tombstone_hides_a_stale_value_and_a_newer_value_beats_it()
    {
        await _nodes.StartClusterAsync(
            "a", [0, 1], "--DynamoKv:Quorum:N=2", "--DynamoKv:Quorum:R=2", "--DynamoKv:Quorum:W=2");
        string[] keys = [.. Enumerable.Range(100, 300).Select(number => $"k{number}")];
        await Task.WhenAll(keys.Select(key => _nodes.SucceedAsync(0, "PUT", $"data/{key}")));
        var stale = await _nodes.InspectAsync(0, node => node.Disk.Read(Key.Of("k200")));
        await Task.WhenAll(keys.Select(key => _nodes.SucceedAsync(0, "DELETE", $"data/{key}")));
        await AssertListingAsync("&limit=1000", "[]", "");
        Assert.Equal(Key.Of("k399"), await _nodes.InspectAsync(1, node => node.Disk.TombstoneRuns!.Find(null)?.Last));

        await _nodes.InspectAsync(0, node =>
        {
            var disk = node.Disk;
            GetStore(ref disk).Write(Key.Of("k200"), stale);
            return true;
        });
        await AssertListingAsync("", "[]", "");

        await _nodes.SucceedAsync(0, "PUT", "data/k300");
        await AssertListingAsync("", """["k300"]""", "");
    }

    [Fact]
    public async Task A_large_page_ignores_the_limit()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.SucceedAsync(0, "PUT", "data/cart");
        await _nodes.SucceedAsync(0, "PUT", "data/list");
        using var http = new HttpClient { DefaultRequestHeaders = { { "X-Dynamo-Large-Pages", "true" } } };

        var body = await http.GetStringAsync(
            new Uri(_nodes.Url(0) + "/api/v1/keys?limit=1"), TestContext.Current.CancellationToken);

        Assert.Contains("""["cart","list"]""", body, StringComparison.Ordinal);
    }

    // A write that bypasses the node is not in its Merkle trees, so anti-entropy cannot repair it during the test.
    [UnsafeAccessor(UnsafeAccessorKind.Field, Name = "_store")]
    private static extern ref IReplicaStore GetStore(ref DiskReader disk);

    private async Task AssertListingAsync(string query, string keys, string coverage)
    {
        await _nodes.SucceedAsync(0, "GET", "keys?partial=true" + query, coverage);
        var (_, body) = await _nodes.SendAsync(0, "GET", "keys?partial=true" + query);
        Assert.Contains($"\"keys\":{keys}", body, StringComparison.Ordinal);
    }
}
