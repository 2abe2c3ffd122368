using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Live;
using DynamoKv.Web.UI.Cluster;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.UI.Cluster;

/// <summary>Tests what the dashboard's charts call a real member whose status requests fail for a while.</summary>
public sealed class SlowMemberChartTests : IAsyncDisposable
{
    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Theory]
    [InlineData(false, "slow to respond")]
    [InlineData(true, "unreachable")]
    public async Task A_member_was_only_slow_if_the_same_process_responds_again(bool restarts, string state)
    {
        await WaitForAsync(NodeCondition.Up);
        _cluster.Network.DelayRpcs(N3, () => Task.FromCanceled(new CancellationToken(canceled: true)));
        await WaitForAsync(NodeCondition.Silent);
        if (restarts)
        {
            await _cluster.WipeAndRestartAsync(N3);
        }

        _cluster.Network.DelayRpcs(N3, () => Task.CompletedTask);
        var model = new DashboardModel(_cluster[N1]);
        model.Update(await WaitForAsync(NodeCondition.Up));

        Assert.Equal(state, Assert.Single(model.Outages).State);
    }

    [Fact]
    public async Task A_member_that_stays_silent_after_its_link_was_slow_gets_a_second_period()
    {
        await WaitForAsync(NodeCondition.Up);
        _cluster.Network.Isolate(N3);
        var tick = await WaitForAsync(NodeCondition.Silent);
        var model = new DashboardModel(_cluster[N1]);
        model.Update(tick);

        model.Journal.ClassifySilence(N3, isOnSlowLink: true, _cluster[N1].Now);
        model.Update(tick);

        Assert.Equal(["on a slow link", "unreachable"], model.Outages.Select(outage => outage.State));
    }

    private Task<SessionTick> WaitForAsync(NodeCondition condition) =>
        _cluster.WaitUntilAsync(N1, tick => tick.Head.Nodes.GetValueOrDefault(N3)?.Condition == condition);
}
