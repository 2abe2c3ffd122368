using DynamoKv.Engine.Storage.Sqlite.Reserve;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Warns while the node's disk is nearly full or full, and logs each change.</summary>
/// <remarks>Its checks also release and recreate the ballast file of a node that receives no writes.</remarks>
internal sealed partial class DiskSpaceMonitor(NodeId node, DiskReserve reserve, ILogger<DiskSpaceMonitor> log)
    : BackgroundService, IResourceMonitor
{
    private const string Advice = "Delete keys, add members with larger disks, or free up space on the volume.";

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private DiskLevel _loggedLevel;
    private volatile string? _warning;

    /// <inheritdoc/>
    public IEnumerable<string> GetWarnings() => _warning is { } warning ? [warning] : [];

    internal void Check()
    {
        var (budget, level) = (reserve.Refresh().GetValueOrDefault(), reserve.Level);
        var mebibytes = Math.Max(0, reserve.IsEnabled ? budget.RoomBytes : budget.Volume.AvailableBytes) >> 20;
        _warning = level switch
        {
            DiskLevel.Full => $"The disk of {node} is full, so the node stores no new values. {Advice}",
            DiskLevel.NearlyFull => string.Create(
                CultureInfo.InvariantCulture,
                $"The disk of {node} is nearly full, with {mebibytes:N0} MiB left for new values. {Advice}"),
            _ => null,
        };
        if (level == _loggedLevel)
        {
            return;
        }

        _loggedLevel = level;
        if (_warning is { } warning)
        {
            LogWarning(log, warning);
        }
        else
        {
            LogRecovery(log, node.Value);
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(CheckInterval, reserve.Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            Check();
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Information, Message = "The disk of {Node} has enough free space again")]
    private static partial void LogRecovery(ILogger log, string node);
}
