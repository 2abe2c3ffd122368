using System.Net.Sockets;
using System.Runtime.InteropServices;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Recognizes and explains the ways in which writing a backup can fail.</summary>
internal static class BackupWriteErrors
{
    private const PosixSignal FileSizeExceeded = (PosixSignal)25; // SIGXFSZ on Linux and macOS.

    // It is never disposed, because the runtime may handle the signal after the command has failed.
    private static readonly Lazy<PosixSignalRegistration?> FileSizeSignal = new(() => OperatingSystem.IsWindows()
        ? null
        : PosixSignalRegistration.Create(FileSizeExceeded, signal => signal.Cancel = true));

    /// <summary>Makes a write beyond the process's file size limit fail instead of killing the process.</summary>
    public static void SurviveFileSizeLimit() => _ = FileSizeSignal.Value;

    public static bool IsWriteFailure(Exception error) => IsTooLarge(error) || error is UnauthorizedAccessException
        or IOException { InnerException: not SocketException } and not (HttpIOException or LineTooLongException);

    public static IOException Explain(string name, Exception error) => new(
        $"Could not write to {name}: " + (IsTooLarge(error)
            ? "The file exceeds the size limit of the file system or the process. Raise the limit"
            : $"{error.Message.TrimEnd('.')}. {(DiskErrors.IsFull(error) ? "Free up space" : "Fix the problem")}")
        + ", or choose a different destination with --out.",
        error);

    // This is how .NET reports EFBIG.
    private static bool IsTooLarge(Exception error) => error is ArgumentOutOfRangeException { ParamName: "value" };
}
