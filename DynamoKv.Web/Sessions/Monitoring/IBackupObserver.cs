namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Receives a notification when a node backup completes.</summary>
public interface IBackupObserver
{
    /// <summary>Called after the entire backup has been sent to the client.</summary>
    void OnBackupCompleted(DateTimeOffset now);
}
