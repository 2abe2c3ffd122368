using DynamoKv.Engine.Listings;
using DynamoKv.Web.Sessions.Queries;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests which real nodes a listing reads, and which of them count toward a complete one.</summary>
public sealed class ScanCoverageTests : IAsyncDisposable
{
    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_member_that_has_lost_its_disk_does_not_count_before_it_learns_the_ring()
    {
        await WaitForMembersAsync();
        var placement = _cluster[N1].PlacementAt(long.MaxValue);
        var responding = new[] { N1, N2 }.ToDictionary(node => node, node => _cluster[N1].GetNodeStatus(node));
        Assert.True(KeyListingCoverage.IsComplete(placement, responding));

        responding[N2] = responding[N2]! with { Placement = null };

        Assert.False(KeyListingCoverage.IsComplete(placement, responding));
    }

    [Fact]
    public async Task Members_of_the_ring_are_missing_even_if_the_node_has_not_polled_them_yet()
    {
        var head = (await WaitForMembersAsync()).Head;

        var coverage = new ScanCoverage(_cluster[N1], head with { Nodes = head.Nodes.Remove(N2).Remove(N3) });

        Assert.Equal([N2, N3], coverage.Missing.ToArray());
        Assert.False(coverage.IsComplete);
    }

    [Fact]
    public async Task A_removed_node_does_not_read_its_own_rows()
    {
        await WaitForMembersAsync();
        await _cluster[N1].SendCommandAsync(N1, new NodeCommand.StageLeave(default, N3), CancellationToken.None);
        await _cluster[N1].SendCommandAsync(N1, new NodeCommand.CommitPlan(default), CancellationToken.None);
        var tick = await _cluster.WaitUntilAsync(N3, _ => _cluster[N3].GetNodeStatus(N3) is { IsMember: false });

        var coverage = new ScanCoverage(_cluster[N3], tick.Head);

        Assert.Equal([N1, N2], coverage.Sources.Order());
        Assert.True(coverage.IsComplete);
    }

    private Task<SessionTick> WaitForMembersAsync() => _cluster.WaitUntilAsync(N1, tick =>
        tick.Head.Nodes.Keys.Count(node => _cluster[N1].GetNodeStatus(node) is { IsRebuilding: false }) == 3);
}
