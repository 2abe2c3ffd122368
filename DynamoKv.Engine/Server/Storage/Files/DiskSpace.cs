// Measures volumes and files.
using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>The size of a volume, and the part of it that this process can still use.</summary>
internal readonly record struct VolumeSpace(long TotalBytes, long AvailableBytes);

/// <summary>Measures the free space on the disk that holds a folder.</summary>
internal static class DiskSpace
{
    // In a 64-bit Linux process, struct statvfs starts with five 8-byte fields in both glibc and musl: f_bsize,
    // f_frsize, f_blocks, f_bfree and f_bavail. The buffer is more than twice the size of the whole struct.
    private const int FragmentSizeIndex = 1, BlocksIndex = 2, AvailableBlocksIndex = 4, StatusLength = 32;

    /// <summary>Returns null if the free space is unknown.</summary>
    public static long? GetAvailableBytes(string folder) => Measure(folder)?.AvailableBytes;

    /// <summary>Returns null if the space is unknown.</summary>
    public static VolumeSpace? Measure(string folder)
    {
        try
        {
            var path = Path.GetFullPath(folder);
            var space = OperatingSystem.IsWindows() ? MeasureOnWindows(path)
                : OperatingSystem.IsLinux() && Environment.Is64BitProcess ? MeasureOnLinux(path)
                : null;
            return space ?? MeasureDrive(new DriveInfo(path));
        }
        catch (Exception error) when (error is ArgumentException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns 0 if the file does not exist.</summary>
    public static long GetFileBytes(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;

    private static VolumeSpace MeasureDrive(DriveInfo drive) => new(drive.TotalSize, drive.AvailableFreeSpace);

    // DriveInfo measures the drive letter, even if another volume is mounted in the folder. A share needs the slash.
    private static VolumeSpace? MeasureOnWindows(string path) =>
        GetDiskFreeSpace(path.TrimEnd('\\') + '\\', out var available, out var total, out _) != 0
            ? new VolumeSpace(total, available)
            : null;

    // Blocks are counted in units of f_frsize. DriveInfo multiplies by f_bsize, which is far larger on virtiofs.
    private static VolumeSpace? MeasureOnLinux(string path)
    {
        var status = new long[StatusLength];
        var unit = StatVfs(Encoding.UTF8.GetBytes(path + '\0'), status) == 0 ? status[FragmentSizeIndex] : 0;
        return unit > 0
            ? new VolumeSpace(status[BlocksIndex] * unit, status[AvailableBlocksIndex] * unit)
            : null;
    }

    [DllImport("libc", EntryPoint = "statvfs")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int StatVfs(byte[] path, [Out] long[] status);

    [DllImport("kernel32", EntryPoint = "GetDiskFreeSpaceExW", CharSet = CharSet.Unicode, ExactSpelling = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int GetDiskFreeSpace(string folder, out long available, out long total, out long free);
}
