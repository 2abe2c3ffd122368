using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Stores the time of the node's last backup in a file so that it survives a restart.</summary>
/// <param name="folder">The database folder, or null to keep the time in memory only.</param>
internal sealed class LastBackupTracker(string? folder) : IBackupObserver
{
    private const string FileName = "last-backup";

    private DateTimeOffset? _lastBackupTime = ReadLastBackupTime(folder);

    /// <summary>The time of the last completed backup, or null if the node has never been backed up.</summary>
    public DateTimeOffset? LastBackupTime => _lastBackupTime;

    /// <inheritdoc/>
    public void OnBackupCompleted(DateTimeOffset now)
    {
        _lastBackupTime = now;
        if (folder is null)
        {
            return;
        }

        try
        {
            AtomicFile.Write(Path.Combine(folder, FileName), now.ToString("O", CultureInfo.InvariantCulture));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Only the timestamp is lost, so after a restart the backup appears older than it is.
        }
    }

    private static DateTimeOffset? ReadLastBackupTime(string? folder) =>
        folder is not null && Path.Combine(folder, FileName) is var file && File.Exists(file)
            && DateTimeOffset.TryParse(File.ReadAllText(file), CultureInfo.InvariantCulture, DateTimeStyles.RoundtripKind, out var last) ? last : null;
}
