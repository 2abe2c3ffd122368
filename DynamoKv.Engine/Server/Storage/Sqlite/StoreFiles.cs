namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>The file paths for a node's store. Node IDs are always safe to use as folder names.</summary>
internal sealed class StoreFiles(string root, NodeId node)
{
    public NodeId Node { get; } = node;

    public string Folder { get; } = Path.GetFullPath(Path.Combine(root, node.Value));

    public string Database => Path.Combine(Folder, "replica.db");

    /// <summary>The WAL file, which exists while the database is open and after an unclean shutdown.</summary>
    public string WriteAheadLog => Database + "-wal";

    /// <summary>The path where a new database is built before being renamed.</summary>
    public string TemporaryDatabase => Path.Combine(Folder, "replica.new");

    /// <summary>All files that an interrupted database creation may leave behind.</summary>
    public IEnumerable<string> TemporaryFiles => [TemporaryDatabase, TemporaryDatabase + "-journal", TemporaryDatabase + "-wal", TemporaryDatabase + "-shm"];

    /// <summary>A file that holds no data, and that the node deletes when it needs the space.</summary>
    public string Ballast => Path.Combine(Folder, "ballast");

    public string LockFile => Path.Combine(Folder, "replica.lock");
}
