namespace DynamoKv.Engine.Storage;

/// <summary>Creates in-memory stores. Each node's committed data is retained until the factory is disposed.</summary>
public sealed class MemoryStoreFactory : IStoreFactory
{
    private readonly Dictionary<NodeId, MemoryDisk> _disks = [];

    /// <summary>
    /// Whether rows are stored as bytes and decoded on each read. Simulations are faster with objects, but a real node
    /// has shorter GC pauses with bytes because fewer objects survive a collection.
    /// </summary>
    public bool KeepsBytes { get; init; }

    /// <summary>
    /// True to throw if a caller's filter wrongly reports a key as absent. The SQLite store does not check this.
    /// </summary>
    internal bool ValidatesCallerAssumptions { get; init; }

    /// <inheritdoc />
    public IReplicaStore Open(NodeId node) => Open(node, KeepsBytes);

    /// <summary>Opens a store. The row format applies only if the node has no data yet.</summary>
    internal IReplicaStore Open(NodeId node, bool keepsBytes)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            _disks.Add(node, disk = new MemoryDisk { StoresEncodedRows = keepsBytes });
        }

        ThrowIfOpen(node, disk);
        return disk.OpenStore = new MemoryReplicaStore(node, disk) { ValidatesCallerAssumptions = ValidatesCallerAssumptions };
    }

    /// <inheritdoc />
    public void Erase(NodeId node)
    {
        if (!_disks.TryGetValue(node, out var disk))
        {
            return;
        }

        ThrowIfOpen(node, disk);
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

    private static void ThrowIfOpen(NodeId node, MemoryDisk disk)
    {
        if (disk.OpenStore is not null)
        {
            throw new StoreRefusedException($"The store for node '{node}' is already open. Close it first.");
        }
    }
}
