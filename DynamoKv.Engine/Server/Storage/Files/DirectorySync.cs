using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>
/// Fsyncs a directory, so that new and renamed files survive a power failure. Uses libc because .NET cannot open
/// directories. Not needed in a browser or on Windows, which journals directory changes.
/// </summary>
internal static class DirectorySync
{
    private const int ReadOnlyFlag = 0; // O_RDONLY on all Unix systems.
    private const int InputOutputError = 5; // EIO on all Unix systems.

    /// <summary>Creates a directory, and fsyncs all its ancestors, because any of them may be new.</summary>
    public static DirectoryInfo Create(string folder)
    {
        var created = Directory.CreateDirectory(folder);
        for (var parent = created.Parent; parent is not null; parent = parent.Parent)
        {
            Flush(parent.FullName);
        }

        return created;
    }

    /// <summary>Fsyncs a directory, or does nothing if the platform or file system does not support it.</summary>
    /// <exception cref="IOException">The disk failed or is full.</exception>
    public static void Flush(string folder)
    {
        if (OperatingSystem.IsWindows() || OperatingSystem.IsBrowser())
        {
            return;
        }

        var descriptor = Open(Encoding.UTF8.GetBytes(folder + '\0'), ReadOnlyFlag);
        if (descriptor < 0)
        {
            return;
        }

        using var handle = new SafeFileHandle(descriptor, ownsHandle: true);
        try
        {
            FileSync.Flush(handle, folder);
        }
        catch (Exception error) when (error is IOException { HResult: not InputOutputError } or UnauthorizedAccessException
            && !DiskErrors.IsFull(error))
        {
            // Some network file systems cannot sync a directory.
        }
    }

    [DllImport("libc", EntryPoint = "open")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Open(byte[] path, int flags);
}
