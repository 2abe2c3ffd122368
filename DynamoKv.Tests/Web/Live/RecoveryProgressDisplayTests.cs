using DynamoKv.Tests.Hosting.Startup;

namespace DynamoKv.Tests.Live;

/// <summary>Tests that real nodes report a rebuild in the status and in their metrics.</summary>
[Slow]
public sealed class RecoveryProgressDisplayTests : IAsyncDisposable
{
    private readonly NodeServers _nodes = new();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task A_rebuild_that_waits_for_a_stopped_member_is_in_the_status_and_the_metrics()
    {
        await _nodes.StartClusterAsync("a", [0, 1, 2]);
        await _nodes.StopAsync(1, 2);
        await _nodes.StartAsync(1, "empty/node-2", _nodes.Founders(0, 1, 2));
        using var http = new HttpClient();

        await _nodes.SucceedAsync(0, "GET", "status", """{"node":"node-2","kind":"rebuilding",""");
        await _nodes.SucceedAsync(0, "GET", "status", @"\nThe rebuild of node-2 ");
        await Eventually.AssertAsync(HasMetricsAsync, "node-2 exports the metrics of its rebuild");

        async Task<bool> HasMetricsAsync()
        {
            var text = await http.GetStringAsync(
                new Uri(_nodes.Url(1) + "/metrics"), TestContext.Current.CancellationToken);
            return text.Contains("kind=\"rebuilding\"} 1", StringComparison.Ordinal)
                && text.Contains("\ndynamokv_recovery_stalled_seconds", StringComparison.Ordinal);
        }
    }
}
