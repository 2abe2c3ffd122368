using System.Collections.Concurrent;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Web.Api.Cluster;
using DynamoKv.Web.Hosting.Chaos;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Serialization;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests expiry, reaping, hints and incarnations on real node hosts whose wall clocks are wrong.</summary>
public sealed class WrongClockTests : IAsyncDisposable
{
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan TwoDays = TimeSpan.FromDays(2);

    private static readonly NodeOptions ReapingPair = FastOptions with
    {
        Quorum = new Quorum(2, 1, 2),
        Reaping = new ReapingOptions { Every = TimeSpan.FromMilliseconds(250), Settle = TimeSpan.FromMilliseconds(10) },
    };

    private readonly MemoryStoreFactory _stores = new();
    private readonly InProcessNetwork _network = new();
    private readonly ChaosTimeProvider _wrongTime = new(TimeProvider.System);
    private readonly List<NodeHost> _hosts = [];

    [Fact]
    public async Task Timestamps_and_expiry_follow_a_jump_and_its_correction()
    {
        var time = new AdjustableTimeProvider();
        var host = await StartAsync(Node1, SingleNodeOptions, time, [Node1]);
        await PutExpiringAsync(host, "before");

        await SetOffsetAsync(8 * Hour);
        Assert.Equal(HostClock.ReadWallClock(time) + Hour, (await PutExpiringAsync(host, "after")).ExpiresAt);
        Assert.Empty(await host.GetValuesAsync("before"));

        await SetOffsetAsync(TimeSpan.Zero);
        Assert.Equal(HostClock.ReadWallClock(time), (await PutExpiringAsync(host, "corrected")).WrittenAt);
        Assert.Equal(["x"], await host.GetValuesAsync("before"));

        Task SetOffsetAsync(TimeSpan offset)
        {
            time.SetWallClockOffset(offset);
            return SnapshotAsync(host); // Ends any batch that read the clock before the jump.
        }
    }

    [Slow]
    [Fact]
    public async Task Node_that_starts_with_a_fast_clock_does_not_reap_a_live_value()
    {
        var correctClock = _wrongTime.AddSkew(TwoDays, 0);
        var (right, wrong) = await StartPairAsync();
        var positions = RingFactory.With(wrong.Ring.Options).Positions;
        var key = Enumerable.Range(0, 100).Select(number => Key.Of($"visit-{number}"))
            .First(key => wrong.Ring.PreferenceList(positions.GetPosition(key), 1)[0] == Node2);
        var votes = new ConcurrentQueue<bool>();
        _network.Interceptor = message =>
        {
            (message as Message.ReapAnswered)?.Agreed.ToList().ForEach(votes.Enqueue);
            return false;
        };

        await PutExpiringAsync(right, key.Text);
        await WaitUntilAsync(() => votes.Count >= 2, "the node with the fast clock has proposed the key twice");
        Assert.DoesNotContain(true, votes);

        correctClock();
        await WaitUntilAsync(
            async () => (await SnapshotAsync(wrong)).Clocks is { IsReapingSuspended: false }, "reaping resumes");
        Assert.False(await WithTimeout(wrong.LookAsync(node => node.Disk.Read(key).IsEmpty, CancellationToken.None)));
    }

    [Fact]
    public async Task Skew_is_reported_to_other_members_with_the_peer_and_the_direction()
    {
        _wrongTime.AddSkew(TwoDays, 0);
        var (right, _) = await StartPairAsync();
        await WaitUntilAsync(
            async () => (await SnapshotAsync(right)).Clocks is { IsReapingSuspended: true }, "skew is measured");

        var report = LiveJson.Serialize(MemberReport.FromSnapshot(await SnapshotAsync(right), Instant.Zero, null));
        var received = LiveJson.Deserialize<MemberReport>(report).ToSnapshot(new RingCache());

        Assert.Contains("node-2 is 2 days ahead", ClockWarnings.DescribeSkew(received), StringComparison.Ordinal);
        Assert.Equal(2, ClockInfo.From(received.Clocks)!.OffsetSeconds["node-2"]!.Value / 86_400, precision: 2);
    }

    [Slow]
    [Fact]
    public async Task Single_node_reaps_after_a_forward_jump_only_once_the_grace_period_has_passed()
    {
        var time = new AdjustableTimeProvider();
        var host = await StartAsync(Node1, SingleNodeOptions with { Reaping = new ReapingOptions() }, time, [Node1]);
        await PutExpiringAsync(host, "visit");
        time.SetWallClockOffset(TwoDays);

        for (var minute = 0; minute < 30; minute++)
        {
            Assert.Equal(1, (await AdvanceAsync(host, time)).Store.Keys);
        }

        Assert.Contains("jumped forward", ClockWarnings.Describe(await SnapshotAsync(host)), StringComparison.Ordinal);
        await WaitUntilAsync(async () => (await AdvanceAsync(host, time)).Store.Keys == 0, "the value is reaped");
    }

    [Slow]
    [Fact]
    public async Task Forward_jump_does_not_expire_hints()
    {
        var time = new AdjustableTimeProvider();
        var host = await StartAsync(Node1, SingleNodeOptions, time, [Node1, Node2]);
        var versions = SiblingSet.Single(Sibling.Create(
            new Dot(new VersionActor(Node2, 1), 1), VectorClock.Empty, WriteContent.Text("x"), false, Instant.Zero));
        var epoch = (await SnapshotAsync(host)).Placement!.Epoch;
        host.TryReceive(
            Node2, new Message.ReplicaPut(new OperationId(Node2, 1), Key.Of("cart"), versions, epoch, Node2));
        await SnapshotAsync(host);
        time.SetWallClockOffset(TwoDays);

        for (var minute = 0; minute < 30; minute++)
        {
            Assert.Equal(0, Assert.Single((await AdvanceAsync(host, time)).Handoff.Targets).Overdue);
        }

        // Too few replicas can confirm the hint, so it becomes overdue when it expires.
        await WaitUntilAsync(
            async () => (await AdvanceAsync(host, time)).Handoff.Targets is [{ Overdue: 1 }], "the hint expires");
    }

    [Fact]
    public async Task Node_that_lost_its_disk_moves_past_an_incarnation_from_a_fast_clock()
    {
        _wrongTime.AddSkew(TwoDays, 0);
        var (right, wrong) = await StartPairAsync();
        var earlier = (await SnapshotAsync(wrong)).Incarnation;
        await WaitUntilAsync(async () => await GetKnownIncarnationAsync() == earlier, "the peer knows the incarnation");
        await WithTimeout(wrong.StopAsync());

        using var emptyDisk = new MemoryStoreFactory();
        var replacement = await StartAsync(Node2, ReapingPair, TimeProvider.System, [Node1, Node2], emptyDisk);

        await WaitUntilAsync(async () => await GetKnownIncarnationAsync() > earlier, "the peer sees a new incarnation");
        Assert.True((await PutExpiringAsync(replacement, "cart")).Dot.Actor.Incarnation > earlier);
        await WithTimeout(replacement.StopAsync());

        async Task<long> GetKnownIncarnationAsync() =>
            (await SnapshotAsync(right)).Membership.Members.Single(member => member.Record.Id == Node2).Life;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts)
        {
            await WithTimeout(host.StopAsync());
            host.Dispose();
        }

        _stores.Dispose();
    }

    private static Task<NodeSnapshot> SnapshotAsync(NodeHost host) =>
        WithTimeout(host.LookAsync(node => node.Snapshot(), CancellationToken.None));

    private static Task<NodeSnapshot> AdvanceAsync(NodeHost host, AdjustableTimeProvider time)
    {
        time.Advance(TimeSpan.FromMinutes(1));
        return SnapshotAsync(host);
    }

    private static async Task<Sibling> PutExpiringAsync(NodeHost host, string key)
    {
        var content = WriteContent.Text("x") with { TimeToLive = Hour };
        var put = new ClientRequest.Put(default, Key.Of(key), RequestOptions.None, content, null, false);
        var response = await WithTimeout(host.SubmitAsync(put, CancellationToken.None));
        return Assert.Single(Assert.IsType<ClientResponse.Written>(response).Versions.Siblings);
    }

    private async Task<(NodeHost Right, NodeHost Wrong)> StartPairAsync() => (
        await StartAsync(Node1, ReapingPair, TimeProvider.System, [Node1, Node2]),
        await StartAsync(Node2, ReapingPair, _wrongTime, [Node1, Node2]));

    private async Task<NodeHost> StartAsync(
        NodeId id, NodeOptions options, TimeProvider time, NodeId[] founders, IStoreFactory? stores = null)
    {
        var host = CreateHost(stores ?? _stores, options, WithFounders(founders), id, time);
        _hosts.Add(host);
        await WithTimeout(host.StartAsync(_network.Connect(host)));
        return host;
    }
}
