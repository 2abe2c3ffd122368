using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using DynamoKv.Engine.Simulation.Runtime.Nodes;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Stores the versions, requests and responses that log entries refer to. Each value is serialized once and
/// deserialized on demand. Large or rare values are kept as object references.
/// </summary>
internal sealed partial class InternedValues(NodeTable nodes)
{
    private const int CacheSize = 2048; // Must be a power of two.
    // The distance between nodes' cache slots, based on the golden ratio to spread them evenly.
    private const int NodeSlotStride = 1265;
    private const int HandleSpacingBits = 5; // Distinct values usually have handles at least 2^5 apart.

    // Handles for node names and node lists. A run has only a few.
    private readonly Dictionary<object, long> _nameHandles = new(new InternedNameComparer());
    private readonly Dictionary<Key, long> _keyHandles = [];
    // Allocated on first use, because a run without a log needs no cache.
    private (object? Thing, long Place)[] _writeCache = [];
    private CachedValue?[] _readCache = [];
    private ChunkedList<(object Thing, long Offset)> _objects = [];

    public NodeTable Nodes => nodes;

    public LogBuffer Buffer { get; private set; } = new();

    public LogWriter Writer => field ??= new LogWriter(this);

    /// <summary>Shares another log's values, up to the entry at the given offset.</summary>
    public void ShareFrom(InternedValues source, long offset)
    {
        var objectCount = source._objects.Count;
        while (objectCount > 0 && source._objects[objectCount - 1].Offset > offset)
        {
            objectCount--; // Exclude objects that were added for later entries.
        }

        (Buffer, _objects) = (source.Buffer.ForkAt(offset), source._objects.SharePrefix(objectCount));
        (_writeCache, _readCache) = ([], new CachedValue?[CacheSize]);
        _nameHandles.Clear();
        _keyHandles.Clear();
    }

    public static bool IsObjectReference(long handle) => (handle & 1) != 0;

    /// <summary>Returns the handle of a value, storing the value unless it is in the write cache.</summary>
    public long GetOrAddHandle(object value)
    {
        if (value is TraceEvent or Message)
        {
            return AddReference(value); // These values rarely repeat, so they would only evict others from the cache.
        }

        if (_writeCache.Length == 0)
        {
            (_writeCache, _readCache) = (new (object?, long)[CacheSize], new CachedValue?[CacheSize]);
        }

        ref var known = ref _writeCache[GetCacheSlot(value) & (CacheSize - 1)];
        if (!ReferenceEquals(known.Thing, value))
        {
            known = (value, Write(value));
        }

        return known.Place;
    }

    /// <summary>Returns the handle of a key's text, which is stored only once.</summary>
    public long GetOrAddHandle(Key key)
    {
        ref var handle = ref CollectionsMarshal.GetValueRefOrAddDefault(_keyHandles, key, out var exists);
        return exists ? handle : handle = AddReference(key.Text);
    }

    public object Resolve(long handle)
    {
        if (IsObjectReference(handle))
        {
            return _objects[(int)(handle >> 1)].Thing;
        }

        var cache = _readCache;
        if (cache.Length == 0)
        {
            return Read(handle >> 1);
        }

        ref var slot = ref cache[(handle >> HandleSpacingBits) & (CacheSize - 1)];
        var cached = Volatile.Read(ref slot);
        if (cached?.Handle != handle)
        {
            cached = new CachedValue(handle, Read(handle >> 1));
            Volatile.Write(ref slot, cached);
        }

        return cached.Value;
    }

    // Computing an object's first hash code is slow, so use the value's own sequence number where possible. Consecutive
    // numbers also map to adjacent slots, which improves CPU cache locality.
    private static int GetCacheSlot(object value) => value switch
    {
        SiblingSet { Span: [.., var last] } => GetCacheSlot(last.Dot.Actor.Node, last.Dot.Counter, 0),
        ClientResponse response => GetCacheSlot(response.Operation.Entry, response.Operation.Number, 1),
        ClientRequest request => GetCacheSlot(request.Operation.Entry, request.Operation.Number, 2),
        _ => RuntimeHelpers.GetHashCode(value),
    };

    private static int GetCacheSlot(NodeId node, long number, int kind) => (int)number + (NodeSlotStride * ((3 * (node.Value?[^1] ?? 0)) + kind));

    private long AddReference(object value)
    {
        _objects.Add((value, Buffer.EndOffset));
        return ((_objects.Count - 1L) << 1) | 1;
    }

    private long InternReference(object names)
    {
        ref var handle = ref CollectionsMarshal.GetValueRefOrAddDefault(_nameHandles, names, out var exists);
        return exists ? handle : handle = AddReference(names);
    }

    /// <summary>A recently deserialized value, shared by the readers of neighboring entries.</summary>
    private sealed record CachedValue(long Handle, object Value);
}
