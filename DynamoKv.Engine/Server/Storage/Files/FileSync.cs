using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>Fsyncs an open file. Uses libc on Unix, where .NET's own flush does not report a failed fsync.</summary>
internal static class FileSync
{
    private const int Interrupted = 4, InvalidArgument = 22, NotATerminal = 25; // EINTR, EINVAL and ENOTTY on Unix.
    private const int FullFsyncCommand = 51; // F_FULLFSYNC on macOS.

    private static int NotSupported => OperatingSystem.IsLinux() ? 95 : 45; // ENOTSUP

    /// <summary>Does nothing if the file system does not support fsync. The caller keeps the handle open.</summary>
    /// <exception cref="IOException">The data may not be on the disk. On Unix, the HResult is the errno.</exception>
    public static void Flush(SafeFileHandle handle, string path)
    {
        var descriptor = (int)handle.DangerousGetHandle();
        if (!OperatingSystem.IsWindows() && !OperatingSystem.IsBrowser())
        {
            CallAndCheck(() => Fsync(descriptor), path);
        }

        if (OperatingSystem.IsMacOS())
        {
            // Here, fsync leaves the data in the drive's cache. Some file systems support nothing stronger.
            CallAndCheck(() => Fcntl(descriptor, FullFsyncCommand), path);
        }
        else
        {
            // Unlike the direct call to libc, this also works on Windows, and LD_PRELOAD libraries can observe it.
            RandomAccess.FlushToDisk(handle);
        }
    }

    private static void CallAndCheck(Func<int> flush, string path)
    {
        int error;
        do
        {
            error = flush() == -1 ? Marshal.GetLastPInvokeError() : 0;
        }
        while (error == Interrupted);

        // A file system that lacks the operation reports one of these three errors.
        if (error is not (0 or InvalidArgument or NotATerminal) && error != NotSupported)
        {
            throw new IOException(
                $"Could not flush '{path}' to disk: {Marshal.GetPInvokeErrorMessage(error)}. "
                + "Check the disk and try again.",
                error);
        }
    }

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fsync(int descriptor);

    // Only the two fixed parameters are declared, because Apple silicon passes variadic arguments differently.
    [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Fcntl(int descriptor, int command);
}
