// Tests injecting faults into one real node from another node's web UI.
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Chaos;

public sealed class RemoteFaultInjectionTests
{
    private static readonly Latency SmallLatency = Latency.Constant(TimeSpan.FromMilliseconds(1));

    [Fact]
    public async Task Fault_from_the_web_UI_is_applied_and_logged_by_the_target_member()
    {
        await using var first = await ChaosTestNode.StartAsync(Node1, "--enable-chaos");
        await using var second = await ChaosTestNode.StartAsync(Node2, "--enable-chaos", "--seeds=" + first.Address);
        var session = first.Services.GetRequiredService<IRunRegistry>().Main;
        await WaitUntilAsync(
            async () =>
            {
                await session.RefreshAsync(CancellationToken.None);
                return session.GetNodeStatus(Node2) is not null;
            },
            "node-1 can inspect node-2");

        await InjectAsync(new SlowDiskAction("slow-disk", Node2, SmallLatency));
        await InjectAsync(new LinkAction("slow-network", null, null, SmallLatency, 0, 0));
        Assert.Equal(["slow-disk", "slow-network"], session.Current.Head.Faults.Keys);
        var injected = Assert.Single(second.SecurityLog, line => line.StartsWith("Fault slow-disk was injected", StringComparison.Ordinal));
        Assert.Matches("by tester, .* node-1 .*00:00:30", injected);
        Assert.Equal(
            [("slow-network", LinkDirections.Outgoing)],
            second.Services.GetRequiredService<PeerTransport>().Faults.Active.Select(
                one => ("slow-network", one.Fault.Directions)));

        await WithTimeout(session.Faults!.HealAsync("slow-network", "tester", CancellationToken.None));
        await WithTimeout(session.Faults!.HealAsync("slow-disk", "tester", CancellationToken.None));
        Assert.Empty(second.Services.GetRequiredService<PeerTransport>().Faults.Active);
        Assert.Empty(session.Current.Head.Faults);

        Task InjectAsync(FaultAction fault) => WithTimeout(session.Faults!.InjectAsync(fault, TimeSpan.FromSeconds(30), "tester", CancellationToken.None));
    }
}
