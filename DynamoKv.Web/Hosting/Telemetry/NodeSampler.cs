namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Periodically refreshes the node snapshot for pushed metrics and for health logging.</summary>
internal sealed class NodeSampler(
    NodeSnapshotCache snapshots, ClusterHealthLogger healthLogger, UnreachedMemberLogger unreachedLogger,
    PeerHealthMonitor peers, TimeProvider time) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(NodeSnapshotCache.RefreshInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            await snapshots.RefreshAsync(stoppingToken);
            if (snapshots.Latest is { } snapshot)
            {
                healthLogger.Update(snapshot);
                unreachedLogger.Update(snapshot);
                peers.Update();
            }
        }
    }
}
