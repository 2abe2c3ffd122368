using System.Runtime.InteropServices;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Deletes temporary files when it is disposed, or when a signal is about to stop the process.</summary>
internal sealed class TemporaryFileGuard : IDisposable
{
    private static readonly PosixSignal[] Signals =
        [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];

    private readonly string[] _paths;
    private readonly PosixSignalRegistration[] _registrations;

    /// <param name="paths">The files, which need not exist yet.</param>
    public TemporaryFileGuard(params string[] paths)
    {
        _paths = paths;
        _registrations = Array.ConvertAll(Signals, signal => PosixSignalRegistration.Create(signal, _ => Delete()));
    }

    public void Dispose()
    {
        Delete();
        Array.ForEach(_registrations, registration => registration.Dispose());
    }

    private void Delete()
    {
        foreach (var path in _paths)
        {
            try
            {
                File.Delete(path);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                // A failed cleanup must not hide the command's result.
            }
        }
    }
}
