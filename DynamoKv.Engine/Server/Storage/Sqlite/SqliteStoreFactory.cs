namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>Creates SQLite stores that keep each node's state in <c>{folder}/{node}/replica.db</c>.</summary>
internal sealed class SqliteStoreFactory(string folder, SqliteStoreOptions? options = null) : IStoreFactory
{
    private readonly SqliteStoreOptions _options = options ?? SqliteStoreOptions.Default;
    private readonly Dictionary<NodeId, SqliteReplicaStore> _openStores = [];

    /// <summary>Receives notifications during recovery from an unclean shutdown. May be null.</summary>
    internal IStoreRecoveryObserver? RecoveryObserver { get; init; }

    /// <inheritdoc />
    /// <exception cref="StoreFailedException">The disk cannot be read or written.</exception>
    /// <exception cref="StoreFullException">The disk is too full to create the database.</exception>
    public IReplicaStore Open(NodeId node)
    {
        try
        {
            return _openStores.GetValueOrDefault(node)?.PermanentFailure is { } reason
                ? throw new StoreRefusedException(reason)
                : _openStores[node] = SqliteStoreOpener.Open(new StoreFiles(folder, node), _options, RecoveryObserver);
        }
        catch (Exception error) when (error is StoreFullException || SqliteErrors.MayLackSpace(error.InnerException))
        {
            _options.Reserve?.OnDiskFull(); // The next attempt can use the ballast's space.
            throw;
        }
    }

    /// <inheritdoc />
    public void Erase(NodeId node)
    {
        var files = new StoreFiles(folder, node);
        if (!Directory.Exists(files.Folder))
        {
            return;
        }

        StoreLock.Acquire(files).Dispose();
        _openStores.Remove(node);
        Directory.Delete(files.Folder, recursive: true);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var store in _openStores.Values)
        {
            store.Dispose();
        }

        _openStores.Clear();
    }
}
