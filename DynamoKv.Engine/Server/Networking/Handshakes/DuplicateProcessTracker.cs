using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>Remembers the node IDs that two running processes have recently claimed. Thread-safe.</summary>
/// <remarks>A rejected process keeps reconnecting, so a conflict ends when the rejections stop.</remarks>
internal sealed class DuplicateProcessTracker(TimeProvider time)
{
    /// <summary>Several times the longest pause between two connection attempts.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly SortedDictionary<NodeId, (string Warning, long SeenAt)> _conflicts = [];

    /// <summary>Names a process by the URL that an operator knows, and by the address that peers use.</summary>
    /// <param name="clientAddress">The URL for clients, or empty if the process does not report one.</param>
    public static string FormatAddress(string clientAddress, ProcessInstance process)
    {
        var nodeAddress = NodeAddress.TryNormalize(process.Address, out var url) ? url : "an unknown address";
        return NodeAddress.TryNormalize(clientAddress, out var clientUrl)
            ? $"{clientUrl} (node-to-node: {nodeAddress})"
            : nodeAddress;
    }

    /// <summary>Records that this node has rejected one of two processes.</summary>
    public void RecordPair(NodeId node, string oneAddress, string otherAddress)
    {
        // Sorting gives every member the same sentence, whichever process it has accepted.
        var addresses = new[] { oneAddress, otherAddress }.Order(StringComparer.Ordinal);
        Record(node, $"Two processes claim to be {node}, at {string.Join(" and ", addresses)}. Stop one of them.");
    }

    /// <summary>Records that a peer has rejected this process.</summary>
    /// <param name="reason">The peer's explanation, which gives the address of the other process.</param>
    public void RecordRejection(NodeId self, string ownAddress, string reason) =>
        Record(self, $"Two processes claim to be {self}, and the one at {ownAddress} is being rejected. {reason}");

    /// <summary>Returns one warning per conflict, with the addresses of both processes.</summary>
    public IReadOnlyList<string> GetWarnings()
    {
        lock (_gate)
        {
            var current = _conflicts.Values.Where(conflict => time.GetElapsedTime(conflict.SeenAt) < Lifetime);
            return [.. current.Select(conflict => conflict.Warning)];
        }
    }

    private void Record(NodeId node, string warning)
    {
        lock (_gate)
        {
            if (_conflicts.Count < AddressBook.MaxEntries || _conflicts.ContainsKey(node))
            {
                _conflicts[node] = (warning, time.GetTimestamp());
            }
        }
    }
}
