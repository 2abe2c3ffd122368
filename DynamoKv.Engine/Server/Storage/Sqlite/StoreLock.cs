using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>
/// An exclusive file lock that the operating system releases when the process exits, so it never goes stale. SQLite's
/// own locking is not enough, because it lets two writers alternate.
/// </summary>
internal sealed class StoreLock : IDisposable
{
    private readonly FileStream _file;

    private StoreLock(FileStream file) => _file = file;

    /// <summary>Acquires the lock for a store.</summary>
    /// <exception cref="StoreRefusedException">The store is already open.</exception>
    /// <exception cref="IOException">The disk is full or read-only.</exception>
    public static StoreLock Acquire(StoreFiles files)
    {
        try
        {
            return new StoreLock(PrivateFile.Open(files.LockFile, FileMode.OpenOrCreate));
        }
        catch (IOException inUse) when (!DiskErrors.IsFull(inUse) && !DiskErrors.IsReadOnly(inUse))
        {
            throw new StoreRefusedException(
                $"The database of node '{files.Node}' in '{files.Folder}' is already open. Stop the process that is using this " +
                "folder first.",
                inUse);
        }
    }

    public void Dispose() => _file.Dispose();
}
