// Tests viewing and operating a whole live cluster through one member's session.
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class LiveSessionTests : IAsyncDisposable
{
    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task Value_written_through_one_member_is_readable_through_the_others()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        Assert.IsType<ClientResponse.Written>(await _cluster.SubmitAsync(N1, Put("tea", "green")));

        Assert.Equal(["green"], await _cluster.ReadValuesAsync(N2, "tea"));
        Assert.Equal(["green"], await _cluster.ReadValuesAsync(N1, "tea", via: N3));
    }

    [Fact]
    public async Task Request_sent_via_another_member_gets_its_operation_id_from_that_member()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        var written = await _cluster.SubmitAsync(N1, Put("tea", "green"), via: N2);

        Assert.Equal(N2, written.Operation.Entry);
        Assert.True(written.Operation.Number > 0);
    }

    [Fact]
    public async Task Local_client_is_served_without_polling_the_other_members()
    {
        var client = _cluster[N1].GetClient(null);

        Assert.Equal(_cluster.InitialRing.Tokens, client.Ring.Tokens);
        Assert.IsType<ClientResponse.Written>(await WithTimeout(client.SubmitAsync(Put("tea", "green"), CancellationToken.None)));
        // Any member that had been polled would appear in the snapshot.
        Assert.Equal([N1], _cluster[N1].Current.Head.Nodes.Keys);
    }

    [Fact]
    public async Task A_delete_removes_siblings_written_through_two_members()
    {
        var blank = new CausalContext(VectorClock.Empty, null);
        await _cluster.SubmitAsync(N1, Put("tea", "green", blank));
        await _cluster.SubmitAsync(N2, Put("tea", "black", blank));
        Assert.Equal(["black", "green"], (await _cluster.ReadValuesAsync(N3, "tea")).Order());

        Assert.IsType<ClientResponse.Deleted>(await _cluster.SubmitAsync(N3, Delete("tea")));
        Assert.Empty(await _cluster.ReadValuesAsync(N1, "tea"));
    }

    [Fact]
    public async Task Snapshot_has_the_key_count_incarnation_and_uptime_of_every_member()
    {
        await _cluster.SubmitAsync(N1, Put("tea", "green"));
        var tick = await _cluster.WaitUntilAsync(N2, now => now.Head.Nodes.Count == 3 && now.Head.Nodes.Values.Sum(node => node.KeyCount) == 2);

        Assert.All(tick.Head.Nodes.Values, node => Assert.Equal(NodeCondition.Up, node.Condition));
        Assert.All(tick.Head.Nodes.Values, node => Assert.True(node.Incarnation > 0 && node.StartedAt <= tick.Playback.Now));
        Assert.Equal(_cluster.InitialRing.Tokens, _cluster[N2].Ring.Tokens);
        Assert.Equal(1, _cluster[N2].KeyCount);
        Assert.Contains("(uptime ", NodeHealthSummary.Describe(tick.Head.Nodes[N1], _cluster[N2].GetNodeStatus(N1), tick.Playback.Now), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Row_queries_read_the_local_storage_of_the_requested_member()
    {
        var (first, second, nonReplica) = _cluster.GetPlacement("tea");
        await _cluster.SubmitAsync(nonReplica, Put("tea", "green"));
        await _cluster[nonReplica].RefreshAsync(CancellationToken.None);
        var rows = _cluster[nonReplica].Rows;

        var held = await rows.GetKeyStateAsync(first, Key.Of("tea"), CancellationToken.None);
        var page = await rows.ReadRowsAsync(second, new RowQuery(null, "te", 10), CancellationToken.None);
        var facts = await rows.GetStorageInfoAsync(first, CancellationToken.None);

        Assert.Equal("green", held!.Versions.Siblings[0].ValueAsText());
        Assert.Equal("tea", Assert.Single(page!.Rows).Key.Text);
        Assert.True(page.IsLast);
        Assert.Empty((await rows.GetKeyStateAsync(nonReplica, Key.Of("tea"), CancellationToken.None))!.Versions.Siblings);
        Assert.Equal((1, 0), (facts!.LiveKeys, facts.Tombstones));
        Assert.Equal(held.Versions.Context, facts.Clock);
    }

    [Fact]
    public async Task Row_scan_returns_prefix_matches_in_byte_order()
    {
        foreach (var key in new[] { "a", "b", "b1", "b2", "c" })
        {
            await _cluster.SubmitAsync(N1, Put(key, key));
        }

        await _cluster[N1].RefreshAsync(CancellationToken.None);
        var rules = VersionRules.For(DefaultNodeOptions.VersionMode);
        async Task<string[]> ScanKeysAsync(RowQuery query)
        {
            var merge = new RowMerge([N1, N2, N3], rules, query, ListingBudget.Unlimited);
            return await RowScanner.ScanMergedAsync(
                    _cluster[N1].Rows.ReadRowsAsync, merge, null, CancellationToken.None)
                .Select(row => row.Key.Text).ToArrayAsync(CancellationToken.None);
        }

        Assert.Equal(["a", "b", "b1", "b2", "c"], await ScanKeysAsync(new RowQuery(null, "", 1)));
        Assert.Equal(["b", "b1", "b2"], await ScanKeysAsync(new RowQuery(null, "b", 2)));
        Assert.Equal(["b2"], await ScanKeysAsync(new RowQuery(Key.Of("b1"), "b", 500)));
    }

    [Fact]
    public async Task A_page_cut_short_by_the_size_limit_is_not_marked_as_the_last_page()
    {
        var keys = Enumerable.Range(10, 90).Select(number => Key.Of($"key-{number}"))
            .Where(key => _cluster.InitialRing.PreferenceListOf(key, DefaultNodeOptions.Quorum.N).Contains(N1)).Take(3).ToArray();
        foreach (var key in keys)
        {
            await _cluster.SubmitAsync(N1, Put(key.Text, new string('v', 300 * 1024)));
        }

        async Task<RowPage> ReadPageAsync(Key? key) =>
            (await _cluster[N1].Rows.ReadRowsAsync(N1, new RowQuery(key, "", 10), CancellationToken.None))!;
        var (first, second) = (await ReadPageAsync(null), await ReadPageAsync(keys[1]));

        Assert.Equal((2, false), (first.Rows.Length, first.IsLast));
        Assert.Equal((1, true), (second.Rows.Length, second.IsLast));
    }

    [Fact]
    public async Task Unresponsive_member_is_reported_and_does_not_block_queries()
    {
        for (var number = 0; number < 60; number++)
        {
            await _cluster.SubmitAsync(N1, Put($"key-{number}", "1"));
        }

        await _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3 && tick.Head.Nodes[N3].Condition == NodeCondition.Up && IsUpInGossip(N3));
        _cluster.Network.Isolate(N3);

        var tick = await _cluster.WaitUntilAsync(N1, now => now.Head.Nodes[N3].Condition == NodeCondition.Silent);

        Assert.Null(_cluster[N1].GetNodeStatus(N3));
        Assert.InRange(_cluster[N1].KeyCount, 45, 75); // The key count is extrapolated from the members that respond.
        Assert.Null(await _cluster[N1].Rows.GetStorageInfoAsync(N3, CancellationToken.None));
        Assert.Contains("n3 is not responding", NodeHealthSummary.Describe(tick.Head.Nodes[N3], null, tick.Playback.Now), StringComparison.Ordinal);
        Assert.Contains(
            "waiting for a response from n3",
            NodeHealthSummary.Describe(_cluster[N1], tick.Head, N1, _cluster[N1].GetNodeStatus(N1), tick.Playback.Now),
            StringComparison.Ordinal);
        await Assert.ThrowsAsync<NodeUnresponsiveException>(() => _cluster.SubmitAsync(N1, Get("tea"), via: N3));

        _cluster.Network.Reconnect(N3);
        var back = await _cluster.WaitUntilAsync(N1, now => now.Head.Nodes[N3].Condition == NodeCondition.Up);
        Assert.Contains(
            _cluster[N1].ReadLog(1, int.MaxValue)
                .Select(entry => Narration.Of(entry, _cluster[N1].SnapshotAt(entry.Number - 1))?.Text),
            text => text == "n3 is responding again.");
        Assert.NotNull(back.Head.Nodes[N3].Told);
    }

    private bool IsUpInGossip(NodeId node) =>
        _cluster[N1].GetNodeStatus(N1)?.Membership.Members.Any(member => member.Record.Id == node && member.Status == PeerStatus.Up) == true;

    [Fact]
    public async Task Request_via_an_unknown_member_fails_and_lists_the_valid_members()
    {
        await _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3);
        var exception = await Assert.ThrowsAsync<ArgumentException>(() => _cluster.SubmitAsync(N1, Get("tea"), via: N4));
        Assert.Contains("n1, n2, n3", exception.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_hint_for_an_unreachable_replica_is_visible_from_another_member()
    {
        await _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3);
        var (first, second, holder) = _cluster.GetPlacement("tea");
        _cluster.Network.Isolate(second);

        var written = Assert.IsType<ClientResponse.Written>(await _cluster.SubmitAsync(first, Put("tea", "green")));
        var tick = await _cluster.WaitUntilAsync(first, now => now.Head.Nodes[holder].HintCount == 1);
        var hint = Assert.Single((await _cluster[first].Rows.GetHintsAsync(holder, CancellationToken.None))!);
        var row = await _cluster[first].Rows.GetKeyStateAsync(holder, Key.Of("tea"), CancellationToken.None);

        Assert.Equal(second, Assert.Single(written.Replicas.Hinted).Intended);
        Assert.Equal(second, Assert.Single(tick.Head.Nodes[holder].KeptHints).Target);
        Assert.Equal((second, 1L), (hint.Target, hint.Count));
        Assert.Equal("tea", Assert.Single(hint.Keys).Text);
        Assert.Equal("green", Assert.Single(row!.Hints).Versions.Siblings[0].ValueAsText());
    }

    [Fact]
    public async Task Join_can_be_staged_committed_and_tracked_through_another_member()
    {
        await _cluster.SubmitAsync(N1, Put("tea", "green"));
        await _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3);
        _cluster.StartNode(N4, founders: null);

        await WithTimeout(_cluster[N1].SendCommandAsync(N2, new NodeCommand.StageJoin(default, N4, "http://n4", 8, null), CancellationToken.None));
        var staged = _cluster[N1].GetNodeStatus(N2)!.Membership;
        await WithTimeout(_cluster[N1].SendCommandAsync(N2, new NodeCommand.CommitPlan(default), CancellationToken.None));
        var tick = await _cluster.WaitUntilAsync(N1, _ => _cluster[N1].PlacementAt(long.MaxValue) is { Next: null, Current.Members.Length: 4 });

        Assert.Equal([N4], staged.Plan!.Joining);
        Assert.Equal(_cluster[N1].Ring.Tokens, staged.StagedRing(RingFactory.With(_cluster.InitialRing.Options))!.Tokens);
        Assert.Contains(N4, tick.Head.Nodes.Keys);
        Assert.Equal("http://n4", _cluster[N1].GetAddress(N4));
        Assert.Equal(["green"], await _cluster.ReadValuesAsync(N4, "tea"));
    }

    [Fact]
    public async Task Each_member_reports_its_own_build_or_is_shown_as_unknown()
    {
        var upgraded = new BuildInfo("0.2.0", "abc");
        await using var cluster = new LiveClusterHarness(id => id == N2 ? upgraded : null);
        await cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.Count == 3 && tick.Head.Nodes.Values.All(node => node.Condition == NodeCondition.Up));

        Assert.Equal(upgraded, cluster[N1].GetBuildInfo(N2));
        Assert.Null(cluster[N1].GetBuildInfo(N3));
    }

    [Theory]
    [InlineData("0.13.0", "Members run different versions: 0.12.0 on n1, n3; 0.13.0 on n2.")]
    [InlineData("0.12.0", null)]
    [InlineData(null, null)]
    public async Task The_status_says_when_members_run_different_versions(string? second, string? expected)
    {
        await using var cluster = new LiveClusterHarness(
            id => (id == N2 ? second : "0.12.0") is { } version ? new BuildInfo(version, id.Value) : null);
        await cluster.WaitUntilAsync(
            N1, tick => tick.Head.Nodes.Values.Count(node => node.Condition == NodeCondition.Up) == 3);

        var line = ClusterStatusText.GetLines(cluster[N1], cluster[N1].Current.Head, N1)
            .SingleOrDefault(text => text.Contains("different versions", StringComparison.Ordinal));

        Assert.Equal(expected, line?.Split(" Finish")[0]);
    }

    [Fact]
    public async Task A_third_member_can_compare_two_replicas()
    {
        var (first, second, nonReplica) = _cluster.GetPlacement("tea");
        await _cluster.SubmitAsync(nonReplica, Put("tea", "green"));
        await _cluster.WaitUntilAsync(nonReplica, _ => _cluster[nonReplica].GetNodeStatus(first)?.AntiEntropy is { IsReady: true }
            && _cluster[nonReplica].GetNodeStatus(second)?.AntiEntropy is { IsReady: true });

        var compared = Assert.IsType<CommandAnswer.Compared>(await WithTimeout(_cluster[nonReplica].SendCommandAsync(
            first, new NodeCommand.Compare(default, second), CancellationToken.None)));
        var position = RingPosition.OfKey(Key.Of("tea"));
        var trees = new[] { first, second }.Select(node => _cluster[nonReplica].GetMerkleTreeAsync(node, position, 2, CancellationToken.None).AsTask());
        var roots = await WithTimeout(Task.WhenAll(trees));

        Assert.Equal(0, compared.Comparison.Counts.Differing);
        Assert.Equal(roots[0]!.Hash, roots[1]!.Hash);
        Assert.Equal(1, roots[0]!.KeyCount);
    }
}
