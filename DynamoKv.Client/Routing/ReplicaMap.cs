using System.Buffers.Binary;
using System.Security.Cryptography;

namespace DynamoKv.Client.Routing;

/// <summary>The client's copy of a node's routing table, which maps keys to names of replicas. Immutable.</summary>
internal sealed class ReplicaMap
{
    private const int MaxStackBytes = 512;

    private readonly uint[] _ends;
    private readonly string[][] _replicas;
    private readonly HashSet<string> _nodes = new(StringComparer.Ordinal);

    /// <param name="version">The version by which nodes offer this table.</param>
    /// <param name="ranges">At least one range, in ascending order, each with at least one replica.</param>
    public ReplicaMap(string version, IReadOnlyList<(uint End, string[] Replicas)> ranges)
    {
        Version = version;
        _ends = [.. ranges.Select(range => range.End)];
        _replicas = [.. ranges.Select(range => Array.ConvertAll(range.Replicas, AddNode))];
    }

    public string Version { get; }

    public bool HasNode(string name) => _nodes.Contains(name);

    /// <summary>Returns the key's primary replicas, in preference order.</summary>
    public ReadOnlySpan<string> FindReplicas(string key)
    {
        var capacity = Encoding.UTF8.GetMaxByteCount(key.Length);
        Span<byte> text = capacity <= MaxStackBytes ? stackalloc byte[MaxStackBytes] : new byte[capacity];
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(text[..Encoding.UTF8.GetBytes(key, text)], hash);
        var index = Array.BinarySearch(_ends, BinaryPrimitives.ReadUInt32BigEndian(hash));
        return _replicas[(index < 0 ? ~index : index) % _ends.Length];
    }

    // All ranges share one string per node.
    private string AddNode(string name)
    {
        _nodes.Add(name);
        return _nodes.TryGetValue(name, out var shared) ? shared : name;
    }
}
