using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests that the status keeps naming the full disk of a member that has stopped.</summary>
public sealed class StoppedFullMemberTests : IAsyncDisposable
{
    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Fact]
    public async Task Full_disk_is_remembered_until_the_member_reports_space()
    {
        _cluster.GetHost(N3).IsFull = true;
        await _cluster.WaitUntilAsync(N1, _ => _cluster[N1].GetNodeStatus(N3)?.IsDiskFull == true);

        _cluster.Network.Isolate(N3);
        await WaitForLineAsync("The disk of n3 was full when it last responded.");

        _cluster.GetHost(N3).IsFull = false;
        _cluster.Network.Reconnect(N3);
        await _cluster.WaitUntilAsync(N1, _ => _cluster[N1].GetNodeStatus(N3) is not null);
        _cluster.Network.Isolate(N3);
        var tick = await _cluster.WaitUntilAsync(N1, _ => _cluster[N1].GetNodeStatus(N3) is null);
        Assert.Empty(NodeHealthSummary.GetResourceWarnings(_cluster[N1], tick.Head));
    }

    [Fact]
    public async Task Process_of_a_stopped_node_reports_its_full_disk()
    {
        _cluster.GetHost(N3).Trouble = "A commit failed.";
        _cluster.GetHost(N3).IsFull = true;
        await WaitForLineAsync("n3 has stopped serving, and its disk is full.");

        _cluster.Network.Isolate(N3);
        await WaitForLineAsync("The disk of n3 was full when it last responded.");
    }

    // The Cluster page shows the resource warnings, so the line must be one of them.
    private async Task WaitForLineAsync(string line)
    {
        var tick = await _cluster.WaitUntilAsync(
            N1, now => NodeHealthSummary.GetResourceWarnings(_cluster[N1], now.Head).Contains(line));
        Assert.Contains(line, ClusterStatusText.GetLines(_cluster[N1], tick.Head, N1));
    }
}
