using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Listings;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Web.Live.Members;

/// <summary>
/// Tracks the known members of a live cluster and the clients for contacting them. <see cref="Read{T}"/>,
/// <see cref="GetClient"/> and <see cref="QueryAsync{T}"/> take the session's lock. Callers of the other methods must
/// already hold the lock.
/// </summary>
internal sealed class MemberDirectory
{
    private readonly Lock _gate;
    private readonly Func<NodeId, IMemberClient> _createClient;
    private readonly SortedDictionary<NodeId, LiveMember> _members = [];

    public MemberDirectory(Lock gate, IMemberClient local, Func<NodeId, IMemberClient> connect)
    {
        (_gate, _createClient, Self) = (gate, connect, new LiveMember(local));
        _members.Add(Self.Node, Self);
    }

    public LiveMember Self { get; }

    public IReadOnlyCollection<LiveMember> All => _members.Values;

    public IEnumerable<LiveMember> Others => All.Where(member => member != Self);

    /// <summary>Returns true if the exception indicates an unresponsive member rather than another failure.</summary>
    public static bool IsNoResponseError(Exception error) =>
        error is PeerSilentException or NodeBusyException or NodeStoppedException or OperationCanceledException;

    public LiveMember? Find(NodeId node) => _members.GetValueOrDefault(node);

    public void Add(NodeId node) => _members.Add(node, new LiveMember(_createClient(node)));

    public void Remove(NodeId node) => _members.Remove(node);

    /// <summary>Returns the local node's gossip state for a member, or null if there is none.</summary>
    public MemberView? GetGossipState(NodeId node) =>
        Self.Snapshot?.Membership.Members.FirstOrDefault(member => member.Record.Id == node);

    /// <summary>
    /// Estimates the number of live keys from the members that respond, preferring those that are not rebuilding. If
    /// every member stores every key, the estimate is the largest reported count, because some members may be behind.
    /// </summary>
    public long EstimateKeyCount(int replicationFactor)
    {
        var statuses = All.Select(member => member.Snapshot).OfType<NodeSnapshot>().ToList();
        var sample = statuses.FindAll(KeyListingCoverage.IsIntact) is [_, ..] intact ? intact : statuses;
        long[] counts = [.. sample.Select(status => status.Store.Keys - status.Store.Tombstones)];
        return counts.Length == 0 ? 0
            : _members.Count <= replicationFactor ? counts.Max()
            : (long)Math.Round(counts.Average() * _members.Count / replicationFactor);
    }

    /// <summary>Applies a function to a member under the lock. Returns the default for an unknown member.</summary>
    public T? Read<T>(NodeId node, Func<LiveMember, T?> read)
    {
        lock (_gate)
        {
            return Find(node) is { } member ? read(member) : default;
        }
    }

    /// <exception cref="ArgumentException">The node is not a known member.</exception>
    public IMemberClient GetClient(NodeId node)
    {
        lock (_gate)
        {
            return Find(node)?.Client ?? throw new ArgumentException(
                $"Unknown node '{node}'. The nodes in this cluster are {string.Join(", ", _members.Keys)}.");
        }
    }

    /// <summary>Queries a member. Returns the default if the member is unknown or does not respond.</summary>
    public async Task<T?> QueryAsync<T>(NodeId node, Func<IMemberClient, Task<T>> query, CancellationToken cancellation)
    {
        try
        {
            return Read(node, member => member.Client) is { } client ? await query(client) : default;
        }
        catch (Exception error) when (IsNoResponseError(error) && !cancellation.IsCancellationRequested)
        {
            return default;
        }
    }
}
