namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// A file lock that lets only one server per data folder run experiments. The operating system releases the lock when
/// the process exits, so another server can take over.
/// </summary>
internal sealed class ExperimentRunnerLock : IDisposable
{
    public const string FileName = "experiments.lock";

    private readonly FileStream? _lockFile;

    private ExperimentRunnerLock(FileStream? lockFile) => _lockFile = lockFile;

    /// <summary>Acquires the lock, or returns null if another server holds it.</summary>
    /// <param name="archivePath">The archive file, or null for an in-memory archive, which needs no lock.</param>
    public static ExperimentRunnerLock? TryAcquire(string? archivePath)
    {
        if (archivePath is null)
        {
            return new ExperimentRunnerLock(null);
        }

        try
        {
            return new ExperimentRunnerLock(new FileStream(Path.Combine(Path.GetDirectoryName(archivePath)!, FileName), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _lockFile?.Dispose();
}
