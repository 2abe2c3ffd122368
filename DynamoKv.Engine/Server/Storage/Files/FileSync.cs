using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>Fsyncs an open file. Uses libc on Unix, where .NET's own flush does not report a failed fsync.</summary>
internal static class FileSync
{
    private const int Interrupted = 4, InvalidArgument = 22; // EINTR and EINVAL on all Unix systems.

    private static int NotSupported => OperatingSystem.IsLinux() ? 95 : 45; // ENOTSUP

    /// <summary>Does nothing if the file system does not support fsync. The caller keeps the handle open.</summary>
    /// <exception cref="IOException">The data may not be on the disk. On Unix, the HResult is the errno.</exception>
    public static void Flush(SafeFileHandle handle, string path)
    {
        if (!OperatingSystem.IsWindows() && !OperatingSystem.IsBrowser())
        {
            FlushWithLibc((int)handle.DangerousGetHandle(), path);
        }

        // Unlike the call above, this flushes the drive's cache on macOS, and LD_PRELOAD libraries can observe it.
        RandomAccess.FlushToDisk(handle);
    }

    private static void FlushWithLibc(int descriptor, string path)
    {
        int error;
        do
        {
            error = Fsync(descriptor) == 0 ? 0 : Marshal.GetLastPInvokeError();
        }
        while (error == Interrupted);

        if (error is not (0 or InvalidArgument) && error != NotSupported)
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
}
