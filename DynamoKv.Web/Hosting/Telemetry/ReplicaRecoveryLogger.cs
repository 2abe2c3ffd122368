using DynamoKv.Engine.Hosting.Supervision;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Logs every audit and replica rebuild, however short. The messages contain no keys.</summary>
internal sealed partial class ReplicaRecoveryLogger(ILogger log, NodeSettings settings) : IReplicaRecoveryObserver
{
    private bool _isFirstRebuildOfNewCluster = settings.IsClusterNew;

    public void AuditChanged(bool isActive) => RolledBack(log, settings.Id.Value, isActive
        ? "was started from an old copy of its disk, or has rejoined with its old data. It withholds its data until it "
            + "has checked for deleted values"
        : settings.HostOptions.DeletedKeysMayReturn
            ? "skipped the check of its old data because of --deleted-keys-may-return. Deleted keys may return"
            : "has finished checking its data");

    public void RebuildChanged(bool isActive)
    {
        if (_isFirstRebuildOfNewCluster)
        {
            _isFirstRebuildOfNewCluster = isActive;
            return;
        }

        Filled(log, settings.Id.Value, isActive
            ? "has started"
            : "is complete. The node has synchronized with all members that share its keys");
    }

    public void OrphansRejected(long rows) =>
        Rejected(log, OrphanedRowWarnings.DescribeRejectedRows(settings.Id, rows));

    public void Exported(string path, int keys) => SetAside(log, settings.Id.Value, keys, path, settings.DataFolder);

    public void ExportFailed(Exception error) => NotExported(log, settings.Id.Value, error.Message);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} {State}.")]
    private static partial void RolledBack(ILogger log, string node, string state);

    [LoggerMessage(Level = LogLevel.Information, Message = "Replica rebuild of node {Node} {State}.")]
    private static partial void Filled(ILogger log, string node, string state);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} set aside values that other replicas no longer "
        + "have. Keys: {Keys}. File: {Path}. These values were probably deleted or overwritten. If the disk may have "
        + "held the only copy of a write, stop the node and run 'dynamokv restore --deleted-keys-may-return' with this "
        + "file, the node's --id and --data {Folder}. Otherwise, delete the file.")]
    private static partial void SetAside(ILogger log, string node, int keys, string path, string? folder);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void Rejected(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Error, Message = "Node {Node} could not export the values that it set aside. "
        + "They remain in its database. Fix the cause and restart the node. Cause: {Reason}")]
    private static partial void NotExported(ILogger log, string node, string reason);
}
