// Tests injecting faults into a live cluster through one member's session.
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class LiveFaultTests : IAsyncDisposable
{
    private static readonly TimeSpan FaultDuration = TimeSpan.FromMinutes(1);
    private readonly LiveClusterHarness _cluster = new(null, N1, N2);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task A_member_rejects_faults_unless_chaos_is_enabled()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        Assert.Null(_cluster[N3].Faults);
        Assert.Matches("n3 .*--enable-chaos", _cluster[N3].Restrictions.FaultsDisabledReason);
        Assert.Null(_cluster[N1].Restrictions.FaultsDisabledReason);

        var exception = await Assert.ThrowsAsync<FaultRejectedException>(() => InjectAsync(CreateSlowDiskFault(N3)));
        Assert.Matches("n3 .*--enable-chaos", exception.Message);
    }

    [Fact]
    public async Task Fault_on_another_member_appears_in_the_snapshot_until_it_is_healed()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        await InjectAsync(CreateSlowDiskFault(N2));

        var seen = Assert.Single(_cluster[N1].Current.Head.Faults.Values);
        Assert.StartsWith("a slow disk on n2", seen.Description, StringComparison.Ordinal);
        Assert.Contains(", until ", seen.Description, StringComparison.Ordinal);
        Assert.Matches("^tester, .* n1$", Assert.Single(_cluster.Faults[N2].Callers));
        await _cluster.WaitUntilAsync(N3, tick => tick.Head.Faults.ContainsKey("slow"));

        await WithTimeout(_cluster[N1].Faults!.HealAsync("slow", "tester", CancellationToken.None));
        Assert.Empty(_cluster.Faults[N2].ActiveFaults);
        await _cluster.WaitUntilAsync(N3, tick => tick.Head.Faults.IsEmpty);
        await Assert.ThrowsAsync<FaultRejectedException>(() => _cluster[N1].Faults!.HealAsync("slow", "tester", CancellationToken.None));
    }

    [Fact]
    public async Task A_partition_fault_is_applied_locally_and_appears_in_the_snapshot()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        await InjectAsync(new PartitionAction("parted", [[N3], [N1, N2]]));

        Assert.Equal(["parted"], _cluster.Faults[N1].ActiveFaults.Select(fault => fault.Id));
        Assert.Equal(["parted"], _cluster.Faults[N2].ActiveFaults.Select(fault => fault.Id));
        Assert.True(_cluster[N1].Current.Head.IsCut(N1, N3));
        Assert.False(_cluster[N1].Current.Head.IsCut(N1, N2));
    }

    [Fact]
    public async Task A_fault_is_not_applied_anywhere_if_one_member_rejects_it()
    {
        await _cluster[N1].RefreshAsync(CancellationToken.None);
        var everywhere = new LinkAction("slow-network", null, null, Latency.Constant(TimeSpan.FromMilliseconds(5)), 0, 0);

        await Assert.ThrowsAsync<FaultRejectedException>(() => InjectAsync(everywhere));

        Assert.Empty(_cluster.Faults[N1].ActiveFaults);
        Assert.Empty(_cluster.Faults[N2].ActiveFaults);
        Assert.Empty(_cluster[N1].Current.Head.Faults);
    }

    [Fact]
    public async Task Rejects_full_disk_and_packet_loss_faults()
    {
        await Assert.ThrowsAsync<FaultRejectedException>(() => InjectAsync(new FullDiskAction("full", N1)));
        await Assert.ThrowsAsync<FaultRejectedException>(() => InjectAsync(new LinkAction("lossy", null, null, Latency.Constant(TimeSpan.Zero), 0.5, 0)));
    }

    private Task InjectAsync(FaultAction fault) => WithTimeout(_cluster[N1].Faults!.InjectAsync(fault, FaultDuration, "tester", CancellationToken.None));

    private static SlowDiskAction CreateSlowDiskFault(NodeId node) => new("slow", node, Latency.Constant(TimeSpan.FromMilliseconds(5)));
}
