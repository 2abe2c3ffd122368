using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Engine.Storage.Sqlite.Reserve;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Nodes;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Telemetry;

/// <summary>Tests the disk warnings against a fake volume.</summary>
public sealed class DiskSpaceMonitorTests
{
    [Fact]
    public void Warns_while_space_is_low_and_logs_each_change_once()
    {
        using var folder = new TemporaryFolder();
        using var lines = new RecordingLoggerProvider();
        using var logs = new LoggerFactory([lines]);
        var (node, free) = (new NodeId("node-1"), 0L);
        var reserve = new DiskReserve(
            new StoreFiles(folder.Path, node), new ManualTimeProvider(), _ => new VolumeSpace(1L << 40, free << 20));
        using var monitor = new DiskSpaceMonitor(node, reserve, logs.CreateLogger<DiskSpaceMonitor>());

        Assert.Empty(Check(5_000));
        Assert.Contains("node-1 is nearly full", Assert.Single(Check(500)), StringComparison.Ordinal);
        Assert.Single(Check(400));
        Assert.Contains("node-1 is full", Assert.Single(Check(4)), StringComparison.Ordinal);
        Assert.Equal((0L, true), (monitor.Usage!.FreeBytes, monitor.Usage.IsLow));
        Assert.Empty(Check(5_000));
        Assert.Equal(3, lines.Messages.Length);

        IEnumerable<string> Check(long mebibytes)
        {
            free = mebibytes;
            monitor.Check();
            return monitor.GetWarnings();
        }
    }
}
