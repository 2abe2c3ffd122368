namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>
/// A data folder private to this process, so that two servers never share a database. The folder is deleted on graceful
/// shutdown or, after a crash, by the next server to start.
/// </summary>
public sealed class ServerFolder : IDisposable
{
    private const string Prefix = "server-";
    private const string LockSuffix = ".lock";
    private const string MainLockFileName = "main.lock";
    private readonly FileStream _lock;
    private readonly FileStream? _mainLock;

    private ServerFolder(string path, FileStream folderLock, FileStream? mainLock)
    {
        Path = path;
        _lock = folderLock;
        _mainLock = mainLock;
    }

    /// <summary>True if this server holds the root folder's main lock. Only one server can hold it at a time.</summary>
    public bool HoldsMainLock => _mainLock is not null;

    public string Path { get; }

    /// <summary>Returns the default root folder, "DynamoKv/simulation" in the user's local application data.</summary>
    public static string GetDefaultRoot()
    {
        var local = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        var root = string.IsNullOrEmpty(local) ? System.IO.Path.GetTempPath() : local;
        return System.IO.Path.Combine(root, "DynamoKv", "simulation");
    }

    /// <summary>Deletes the folders of stopped servers, then creates and locks a new folder.</summary>
    /// <exception cref="IOException">The root folder cannot be created or written.</exception>
    public static ServerFolder Acquire(string root)
    {
        Directory.CreateDirectory(root);
        DeleteAbandonedFolders(root);
        var path = System.IO.Path.Combine(root, Prefix + Guid.NewGuid().ToString("N"));
        var folderLock = new FileStream(path + LockSuffix, FileMode.CreateNew, FileAccess.ReadWrite, FileShare.None);
        Directory.CreateDirectory(path);
        return new ServerFolder(path, folderLock, TryLock(System.IO.Path.Combine(root, MainLockFileName)));
    }

    /// <summary>Deletes the folder. A database that is still open is deleted at the next startup instead.</summary>
    public void Dispose()
    {
        TryDeleteFolder(Path);
        _lock.Dispose();
        TryDeleteFile(_lock.Name);
        if (_mainLock is not null)
        {
            TryDeleteFile(_mainLock.Name);
            _mainLock.Dispose();
        }
    }

    private static void DeleteAbandonedFolders(string root)
    {
        foreach (var file in Directory.EnumerateFiles(root, $"{Prefix}*{LockSuffix}"))
        {
            var id = System.IO.Path.GetFileNameWithoutExtension(file)[Prefix.Length..];
            if (Guid.TryParseExact(id, "N", out _) && IsAbandoned(file) && TryDeleteFolder(file[..^LockSuffix.Length]))
            {
                TryDeleteFile(file);
            }
        }
    }

    private static bool IsAbandoned(string lockFile)
    {
        using var free = TryLock(lockFile, FileMode.Open);
        return free is not null;
    }

    // Returns null if a running server holds the lock or the file is not accessible.
    private static FileStream? TryLock(string lockFile, FileMode mode = FileMode.OpenOrCreate)
    {
        try
        {
            return new FileStream(lockFile, mode, FileAccess.ReadWrite, FileShare.None);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private static bool TryDeleteFolder(string folder)
    {
        try
        {
            if (Directory.Exists(folder))
            {
                Directory.Delete(folder, recursive: true);
            }

            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    private static void TryDeleteFile(string file)
    {
        try
        {
            File.Delete(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The next startup retries the deletion.
        }
    }
}
