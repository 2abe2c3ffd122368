// Tests the endpoints that read, compare and synchronize Merkle trees.

namespace DynamoKv.Tests.Api.Diagnostics;

public sealed class MerkleEndpointTests(SharedServer server)
{
    [Fact]
    public async Task Returns_the_merkle_tree_to_the_requested_depth()
    {
        var (run, _) = await StartRunWithTreesAsync();

        var response = await server.GetAsync(run + "/merkle-tree?depth=2");

        Assert.Equal(["merkle_tree", "timestamp", "message"], response.PropertyNames);
        Assert.Equal(["root", "node_id", "key_count", "tree_depth", "range", "state"], response["merkle_tree"].GetPropertyNames());
        Assert.Equal("ready", response["merkle_tree"].GetProperty("state").GetString());
        var root = response["merkle_tree"].GetProperty("root");
        Assert.Equal(["hash", "is_leaf", "level", "position", "range", "key_count", "children"], root.GetPropertyNames());
        Assert.Equal(["start", "end"], root.GetProperty("range").GetPropertyNames());
        Assert.Equal(2, root.GetProperty("children")[0].GetProperty("children")[0].GetProperty("level").GetInt32());
    }

    [Fact]
    public async Task A_sync_repairs_the_missing_key_that_a_dry_run_reports()
    {
        var (run, session) = await StartRunWithTreesAsync();
        var (source, target) = await CreateMissedWriteAsync(run, session);

        var compare = await server.GetAsync($"{run}/merkle-tree/compare/{target}?via={source}");

        Assert.True(compare.Status == 200, compare.Text);
        Assert.Equal(["comparison", "source_tree", "target_tree", "timestamp"], compare.PropertyNames);
        Assert.Equal(
            ["source_node_id", "target_node_id", "is_consistent", "missing_keys", "mismatched_keys", "extra_keys", "hashes_compared", "bytes_exchanged",
             "full_copy_bytes", "truncated", "timestamp"], compare["comparison"].GetPropertyNames());
        Assert.Contains("missed", compare["comparison"].GetProperty("extra_keys").GetStrings());
        var dry = await server.PostAsync($"{run}/merkle-tree/sync?via={source}", new { target_node_id = target, dry_run = true });
        Assert.Equal(["message", "comparison", "actions", "dry_run", "sync_mode", "pull_stats", "push_stats", "timestamp"], dry.PropertyNames);
        Assert.False(session.Current.Head.Nodes[new NodeId(target)].Rows.ContainsKey(Key.Of("missed")));
        var sync = await server.PostAsync($"{run}/merkle-tree/sync?via={source}", new { target_node_id = target, sync_mode = "push" });
        Assert.Equal("push", sync["sync_mode"].GetString());
        Assert.Equal("push", sync["actions"][0].GetProperty("action").GetString());

        // The response arrives shortly before the session snapshot is updated.
        await session.WaitUntilAsync(_ => session.Current.Head.Nodes[new NodeId(target)].Rows.ContainsKey(Key.Of("missed")));
    }

    [Fact]
    public async Task Vector_clock_sync_copies_a_missing_key_to_the_target()
    {
        var (run, session) = await StartRunWithTreesAsync();
        var (source, target) = await CreateMissedWriteAsync(run, session);

        var sync = await server.PostAsync($"{run}/vector-clock/sync?via={source}", new { target_node_id = target });

        Assert.True(sync.Status == 200, sync.Text);
        Assert.Equal(["message", "source_node", "target_node", "dry_run", "exchanged", "timestamp"], sync.PropertyNames);
        Assert.Contains("missed", sync["exchanged"].EnumerateArray().Select(one => one.GetProperty("key").GetString()));
        await session.WaitUntilAsync(_ => session.Current.Head.Nodes[new NodeId(target)].Rows.ContainsKey(Key.Of("missed")));
    }

    [Theory]
    [InlineData("/merkle-tree?depth=11", 400, "from 0 to 10")]
    [InlineData("/merkle-tree?range=x", 400, "'range' must be a ring position")]
    [InlineData("/merkle-tree?level=1", 400, "range, depth, via")]
    [InlineData("/merkle-tree/compare/Z", 404, "Node 'Z'")]
    [InlineData("/merkle-tree/compare/A?via=A", 400, "itself")]
    public async Task Rejects_invalid_merkle_tree_requests(string path, int status, string expectedError) =>
        (await server.GetAsync("/api/v1" + path)).AssertProblem(status, expectedError);

    [Fact]
    public async Task Sync_returns_an_error_for_an_invalid_request_or_an_unreachable_node()
    {
        var (run, session) = await StartRunWithTreesAsync();
        (await server.PostAsync(run + "/merkle-tree/sync", new { dry_run = true })).AssertProblem(400, "'target_node_id'");
        (await server.PostAsync(run + "/merkle-tree/sync?via=A", new { target_node_id = "B", sync_mode = "steal" })).AssertProblem(400, "pull, push or bidirectional");
        (await server.PostAsync(run + "/merkle-tree/sync?via=A", new { target_node_id = "Z" })).AssertProblem(404, "Node 'Z'");
        session.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        (await server.PostAsync(run + "/merkle-tree/sync?via=A", new { target_node_id = "B" })).AssertProblem(503, "cannot reach node B");
        (await server.GetAsync(run + "/merkle-tree/compare/B?via=A")).AssertProblem(503, "cannot reach node B");
        (await server.GetAsync(run + "/merkle-tree?via=B")).AssertProblem(503, "B is down");
    }

    /// <summary>Creates a run with fully built Merkle trees and background anti-entropy paused.</summary>
    private async Task<(string Run, IClusterSession Session)> StartRunWithTreesAsync()
    {
        var run = server.CreateIsolatedRun();
        var session = server.GetSession(run);
        await server.PutAsync(run + "/data/k?w=3", new { value = "v" });
        foreach (var node in session.Current.Head.Nodes.Keys)
        {
            _ = await session.SendCommandAsync(node, new NodeCommand.PauseAntiEntropy(default), CancellationToken.None);
        }

        await session.WaitUntilAsync(_ => session.Current.Head.Nodes.Keys.All(node => session.GetNodeStatus(node)?.AntiEntropy is { IsReady: true }));
        return (run, session);
    }

    /// <summary>
    /// Writes a key while its third primary replica is partitioned. Returns a replica that has the key and the replica
    /// that missed it.
    /// </summary>
    private async Task<(string Source, string Target)> CreateMissedWriteAsync(string run, IClusterSession session)
    {
        var replicas = session.Ring.PreferenceListOf(Key.Of("missed"), 3);
        var others = session.Current.Head.Nodes.Keys.Where(node => node != replicas[2]);
        session.Controls!.Apply(new PartitionAction("p", [[replicas[2]], [.. others]]));
        var put = await server.PutAsync($"{run}/data/missed?sloppy=false&via={replicas[0]}", new { value = "v" });
        Assert.Equal(200, put.Status);
        session.Controls.Apply(new HealAction("p"));
        await session.WaitUntilAsync(_ => session.GetNodeStatus(replicas[0]) is { } source && !source.Suspects.Contains(replicas[2])
            && source.Membership.Members.Any(member => member.Record.Id == replicas[2] && member.Status == DynamoKv.Engine.Membership.PeerStatus.Up));
        return (replicas[0].Value, replicas[2].Value);
    }
}
