using DynamoKv.Engine.Storage.Sqlite.Reserve;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>Measures the node's disk, warns while it is nearly full or full, and logs each change.</summary>
/// <remarks>Its checks also release and recreate the ballast file of a node that receives no writes.</remarks>
internal sealed partial class DiskSpaceMonitor(NodeId node, DiskReserve reserve, ILogger<DiskSpaceMonitor> log)
    : BackgroundService, IResourceMonitor, IDiskMeter
{
    private const string Advice = ResourceWarningText.DiskAdvice;
    private const long MinFreeBytes = 1 << 20;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private DiskLevel _loggedLevel;
    private volatile string? _warning;
    private volatile DiskUsage? _usage;

    /// <inheritdoc/>
    public DiskUsage? Usage => _usage;

    /// <inheritdoc/>
    /// <remarks>Without a reserve, the level is never full, so the free space decides.</remarks>
    public bool IsFull => reserve.Level == DiskLevel.Full || _usage is { IsLow: true, FreeBytes: < MinFreeBytes };

    /// <inheritdoc/>
    public NodeWarningKinds Kind => NodeWarningKinds.LowDiskSpace;

    /// <inheritdoc/>
    public IEnumerable<string> GetWarnings() => _warning is { } warning ? [warning] : [];

    internal void Check()
    {
        var (budget, level) = (reserve.Refresh(), reserve.Level);
        var usage = budget is { } measured ? ToUsage(measured, level) : null;
        var mebibytes = (usage?.FreeBytes ?? 0) >> 20;
        _usage = usage;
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

    private DiskUsage ToUsage(DiskBudget budget, DiskLevel level) => new(
        DataBytes: budget.Usage.PageBytes - budget.Usage.FreePageBytes,
        FreeBytes: Math.Max(0, reserve.IsEnabled ? budget.RoomBytes : budget.Volume.AvailableBytes),
        VolumeBytes: budget.Volume.TotalBytes,
        VolumeUsedBytes: budget.Volume.TotalBytes - budget.Volume.AvailableBytes,
        IsLow: level != DiskLevel.Normal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void LogWarning(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Information, Message = "The disk of {Node} has enough free space again")]
    private static partial void LogRecovery(ILogger log, string node);
}
