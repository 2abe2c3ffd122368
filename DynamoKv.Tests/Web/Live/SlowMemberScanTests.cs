using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests how long listings and exports wait for members that gossip reports as up.</summary>
public sealed class SlowMemberScanTests
{
    // A test that waited for the whole scan timeout would fail.
    private static readonly LiveOptions Patient = FastLiveOptions with
    {
        RequestTimeout = TimeSpan.FromMilliseconds(150),
        ScanTimeout = TimeSpan.FromHours(1),
        CommandTimeout = TimeSpan.FromHours(1),
    };

    private static readonly LiveOptions Impatient = Patient with { ScanTimeout = TimeSpan.FromMilliseconds(300) };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_listing_waits_for_a_slow_member_that_it_needs_but_not_for_a_frozen_one(bool missedPoll)
    {
        await using var cluster = new LiveClusterHarness(Patient);
        var head = await WaitForMembersAsync(cluster);
        Slow(cluster, N2);
        Freeze(cluster, N3);
        head = missedPoll ? await WaitForSilenceAsync(cluster) : head;

        var page = await ListAsync(cluster, head);

        Assert.True(page.IsComplete);
        Assert.Equal([N3], page.UnresponsiveNodes.ToArray());
    }

    [Fact]
    public async Task A_listing_asks_again_after_a_connection_timed_out()
    {
        await using var cluster = new LiveClusterHarness(Patient);
        var head = await WaitForMembersAsync(cluster);
        cluster.Network.Isolate(N3);
        cluster.Network.DelayRpcs(N2, async () =>
        {
            await OutlastUsualTimeoutAsync();
            cluster.Network.DelayRpcs(N2, () => Task.CompletedTask);
            throw new PeerSilentException(N2, "The handshake timed out.");
        });

        Assert.True((await ListAsync(cluster, head)).IsComplete);
    }

    [Fact]
    public async Task An_export_waits_for_the_rows_and_the_last_status_of_a_slow_member()
    {
        await using var cluster = new LiveClusterHarness(Patient);
        var head = await WaitForMembersAsync(cluster);
        Slow(cluster, N2);
        Freeze(cluster, N3);

        var http = await ExportAsync(cluster, head);

        Assert.Equal("true", http.Response.Headers[ExportStreamResult.CompleteHeader]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_listing_tells_a_timeout_from_a_member_that_refuses_connections(bool missedPoll)
    {
        await using var cluster = new LiveClusterHarness(Impatient);
        var head = await WaitForMembersAsync(cluster);
        Freeze(cluster, N2);
        cluster.Network.Isolate(N3);
        head = missedPoll ? await WaitForSilenceAsync(cluster) : head;

        var page = await ListAsync(cluster, head);

        Assert.False(page.IsComplete);
        Assert.Equal([N2, N3], page.UnresponsiveNodes.ToArray());
        Assert.Equal([N2], page.TimedOutNodes.ToArray());
    }

    [Fact]
    public async Task An_export_reports_a_timeout()
    {
        await using var cluster = new LiveClusterHarness(Impatient);
        var head = await WaitForMembersAsync(cluster);
        Freeze(cluster, N2);
        Freeze(cluster, N3);

        var error = await Assert.ThrowsAsync<NodeUnresponsiveException>(() => ExportAsync(cluster, head));

        Assert.Matches("timed out.*: n2, n3", error.Message);
        Assert.DoesNotContain("when they are up", error.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task A_listing_stops_waiting_when_gossip_marks_the_members_as_down()
    {
        var gossip = DefaultNodeOptions.Gossip! with { DownAfter = TimeSpan.FromMilliseconds(500) };
        await using var cluster = new LiveClusterHarness(DefaultNodeOptions with { Gossip = gossip }, Patient);
        var head = await WaitForMembersAsync(cluster);
        Freeze(cluster, N2);
        Freeze(cluster, N3);
        cluster.Network.Isolate(N1);

        var page = await ListAsync(cluster, head);

        Assert.False(page.IsComplete);
        Assert.Empty(page.TimedOutNodes);
    }

    private static void Freeze(LiveClusterHarness cluster, NodeId node) =>
        cluster.Network.DelayRpcs(node, () => new TaskCompletionSource().Task);

    private static void Slow(LiveClusterHarness cluster, NodeId node) =>
        cluster.Network.DelayRpcs(node, OutlastUsualTimeoutAsync);

    private static async Task OutlastUsualTimeoutAsync()
    {
        using var latency = new PeriodicTimer(Patient.RequestTimeout * 2);
        await latency.WaitForNextTickAsync(CancellationToken.None);
    }

    private static Task<KeyListPage> ListAsync(LiveClusterHarness cluster, ClusterSnapshot head) =>
        WithTimeout(KeyListing.ListAsync(cluster[N1], head, "", null, null, 10, ListingBudget.Unlimited, Token));

    private static async Task<HttpContext> ExportAsync(LiveClusterHarness cluster, ClusterSnapshot head)
    {
        var http = new DefaultHttpContext { RequestServices = new ServiceCollection().BuildServiceProvider() };
        var scan = await ClusterScan.StartAsync(cluster[N1], head, Token);
        await WithTimeout(new ExportStreamResult(cluster[N1], scan).ExecuteAsync(http));
        return http;
    }

    private static async Task<ClusterSnapshot> WaitForMembersAsync(LiveClusterHarness cluster) =>
        (await cluster.WaitUntilAsync(N1, tick =>
            tick.Head.Nodes.Keys.Count(node => cluster[N1].GetNodeStatus(node) is { IsRebuilding: false }) == 3
            && cluster[N1].GetNodeStatus(N1)?.Membership.Members.All(one => one.Status == PeerStatus.Up) == true)).Head;

    private static async Task<ClusterSnapshot> WaitForSilenceAsync(LiveClusterHarness cluster) =>
        (await cluster.WaitUntilAsync(
            N1, tick => tick.Head.Nodes.Values.Count(node => node.Condition == NodeCondition.Silent) == 2)).Head;
}
