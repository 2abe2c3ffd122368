using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Engine.Storage.Sqlite.Reserve;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Opens each node's SQLite store on a small fake volume, which measures the store's real files.</summary>
/// <remarks>A volume refuses no write. Instead, <see cref="MinAvailableBytes"/> becomes negative.</remarks>
internal sealed class SmallVolumeStores(string root) : IStoreFactory
{
    private const long VolumeBytes = 40 << 20, ReserveBytes = VolumeBytes / 10;

    private readonly ManualTimeProvider _time = new();
    private readonly Dictionary<NodeId, SqliteReplicaStore> _stores = [];
    private readonly Dictionary<NodeId, long> _foreignBytes = [];

    /// <summary>The least free space that any volume has had.</summary>
    public long MinAvailableBytes { get; private set; } = long.MaxValue;

    public IReplicaStore Open(NodeId node)
    {
        var files = new StoreFiles(root, node);
        return _stores[node] = SqliteStoreOpener.Open(files, new()
        {
            Durability = SqliteDurability.Normal,
            Reserve = new DiskReserve(files, _time, _ => new VolumeSpace(VolumeBytes, Math.Max(0, Measure(node)))),
        });
    }

    public void Erase(NodeId node) => Directory.Delete(new StoreFiles(root, node).Folder, recursive: true);

    public ReserveLevel GetLevel(NodeId node) => _stores[node].ReserveLevel;

    /// <summary>Lets another program fill the volume, except for the reserve and the given space.</summary>
    public void LeaveRoom(NodeId node, long bytes)
    {
        var walBytes = DiskSpace.GetFileBytes(new StoreFiles(root, node).WriteAheadLog);
        _foreignBytes[node] = Measure(node) + walBytes - ReserveBytes - bytes;
        _time.Advance(TimeSpan.FromSeconds(1));
    }

    /// <summary>Runs the maintenance that a real host runs on a timer.</summary>
    public void Tidy(IEnumerable<NodeId> nodes)
    {
        _time.Advance(TimeSpan.FromSeconds(1));
        foreach (var node in nodes)
        {
            _stores[node].Tidy();
        }
    }

    public void Dispose()
    {
        foreach (var store in _stores.Values)
        {
            store.Dispose();
        }
    }

    private long Measure(NodeId node)
    {
        var available = VolumeBytes - _foreignBytes.GetValueOrDefault(node)
            - Directory.GetFiles(new StoreFiles(root, node).Folder).Sum(DiskSpace.GetFileBytes);
        MinAvailableBytes = Math.Min(MinAvailableBytes, available);
        return available;
    }
}
