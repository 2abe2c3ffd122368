namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Receives a notification when a node backup completes.</summary>
public interface IBackupObserver
{
    /// <summary>Called when the client confirms a backup, or has received one that it will not confirm.</summary>
    void OnBackupCompleted(DateTimeOffset now);
}
