namespace DynamoKv.Engine.Storage.Files;

/// <summary>Creates files that only their owner can read. On Windows, they inherit their folder's permissions.</summary>
internal static class PrivateFile
{
    /// <summary>Opens a file exclusively for writing. An existing file keeps its permissions.</summary>
    public static FileStream Open(string path, FileMode mode)
    {
        var options = new FileStreamOptions { Mode = mode, Access = FileAccess.ReadWrite, Share = FileShare.None };
        if (OperatingSystem.IsWindows())
        {
            options.Share = FileShare.Delete; // As on Unix, an interrupted command can delete the open file.
        }
        else
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        return new FileStream(path, options);
    }
}
