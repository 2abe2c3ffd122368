// Measures volumes and files.
namespace DynamoKv.Engine.Storage.Files;

/// <summary>The size of a volume, and the part of it that this process can still use.</summary>
internal readonly record struct VolumeSpace(long TotalBytes, long AvailableBytes);

/// <summary>Measures the free space on the disk that holds a folder.</summary>
internal static class DiskSpace
{
    /// <summary>Returns null if the free space is unknown, as it is for a Windows network share.</summary>
    public static long? GetAvailableBytes(string folder) => Measure(folder)?.AvailableBytes;

    /// <summary>Returns null if the space is unknown.</summary>
    public static VolumeSpace? Measure(string folder)
    {
        try
        {
            var drive = new DriveInfo(Path.GetFullPath(folder));
            return new(drive.TotalSize, drive.AvailableFreeSpace);
        }
        catch (Exception error) when (error is ArgumentException or IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Returns 0 if the file does not exist.</summary>
    public static long GetFileBytes(string path) => new FileInfo(path) is { Exists: true } file ? file.Length : 0;
}
