namespace DynamoKv.Web.Api;

/// <summary>The temporary files of all <see cref="SpooledBody"/> of a server, and the bytes that they may hold together.</summary>
internal sealed class SpoolSpace(string folder, long maxBytes)
{
    private long _bytes;

    /// <summary>So much of the disk is left to others, above all to a node's database.</summary>
    public long ReserveBytes { get; init; } = 128 << 20;

    /// <summary>Whether more than that is free.</summary>
    public bool HasReserve => new DriveInfo(Path.GetFullPath(folder)).AvailableFreeSpace > ReserveBytes;

    /// <summary>Takes room; false: there is not so much.</summary>
    public bool TryTake(int bytes)
    {
        if (Interlocked.Add(ref _bytes, bytes) <= maxBytes)
        {
            return true;
        }

        GiveBack(bytes);
        return false;
    }

    public void GiveBack(long bytes) => Interlocked.Add(ref _bytes, -bytes);

    /// <summary>A file that no other user can read, and that is gone when it is closed or the process is killed.</summary>
    public FileStream CreateFile()
    {
        var path = Path.Combine(folder, $"dynamokv-batch-{Guid.NewGuid():N}");
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.ReadWrite, BufferSize = 0 };
        if (OperatingSystem.IsWindows())
        {
            options.Options = FileOptions.DeleteOnClose;
            return new FileStream(path, options);
        }

        options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        var file = new FileStream(path, options);
        File.Delete(path);
        return file;
    }
}
