namespace DynamoKv.Engine.Hosting.Supervision;

/// <summary>Receives a real node's rollbacks and rebuilds, on its event loop. Methods must not throw.</summary>
internal interface IReplicaRecoveryObserver
{
    void AuditChanged(bool isActive);

    void RebuildChanged(bool isActive);

    /// <summary>Reports the orphaned rows that a leaving node keeps, before its leave can finish.</summary>
    void OrphansRejected(long rows);

    void Exported(string path, int keys);

    void ExportFailed(Exception error);
}
