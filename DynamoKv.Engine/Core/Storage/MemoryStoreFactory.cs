namespace DynamoKv.Engine.Storage;

/// <summary>
/// Keeps a disk a node in memory. A disk outlives its store, as a file would, and is gone with the factory.
/// </summary>
public sealed class MemoryStoreFactory : IStoreFactory
{
    private readonly Dictionary<NodeId, MemoryDisk> _disks = [];

    /// <summary>
    /// Whether rows are kept as bytes, and made again for who reads them. A simulated run is quicker without; a real node
    /// stands still for its collections, and those move each object that stays.
    /// </summary>
    public bool KeepsBytes { get; init; }

    /// <summary>
    /// Whether a read throws when its caller takes a key for missing that has a row: a database would believe him.
    /// </summary>
    internal bool ChecksCallers { get; init; }

    /// <inheritdoc />
    public IReplicaStore Open(NodeId node)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            _disks.Add(node, disk = new MemoryDisk { KeepsBytes = KeepsBytes });
        }

        RefuseIfOpen(node, disk);
        return disk.OpenStore = new MemoryReplicaStore(node, disk) { ChecksCallers = ChecksCallers };
    }

    /// <inheritdoc />
    public void Erase(NodeId node)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            return;
        }

        RefuseIfOpen(node, disk);
        _disks.Remove(node);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var disk in _disks.Values)
        {
            disk.OpenStore?.Dispose();
        }

        _disks.Clear();
    }

    private static void RefuseIfOpen(NodeId node, MemoryDisk disk)
    {
        if (disk.OpenStore is not null)
        {
            throw new StoreRefusedException($"The store for node '{node}' is already open. Close it first.");
        }
    }
}
