using System.Collections.Frozen;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking;

/// <summary>Decides which peers this node may connect to, and resolves their addresses. Thread-safe.</summary>
internal sealed class PeerDirectory(TransportContext context)
{
    private volatile FrozenDictionary<NodeId, string> _joinAddresses = FrozenDictionary<NodeId, string>.Empty;

    /// <summary>The addresses learned in handshakes.</summary>
    public AddressBook Addresses { get; } = new(context.Options.AllowsRemoteConnections);

    public IncomingPeerSessions Sessions { get; } = new();

    public bool IsAnyMemberConnected => _joinAddresses.Keys.Any(Sessions.IsConnected);

    public void SetMembers(IEnumerable<(NodeId Node, string Address)> members) =>
        _joinAddresses = members.ToFrozenDictionary(member => member.Node, member => member.Address);

    public bool CanConnectTo(NodeId peer) =>
        peer != context.Self && (_joinAddresses.ContainsKey(peer) || Sessions.IsConnected(peer));

    /// <summary>
    /// Returns the address for a connection attempt. Attempts alternate between the peer's advertised address, which
    /// may be wrong, and the address that the peer joined with.
    /// </summary>
    public async Task<string> ResolveAsync(NodeId peer, int attempt, CancellationToken cancellation)
    {
        if (!CanConnectTo(peer))
        {
            throw new HandshakeException($"Cannot connect to {peer} because it is not a cluster member.");
        }

        if (context.Faults.IsBlocked(peer, LinkDirections.Outgoing))
        {
            // An injected fault must look like a network error, not like an authentication failure.
            throw new IOException($"An injected fault is blocking traffic to {peer}.");
        }

        var advertised = Addresses.Find(peer);
        var joined = _joinAddresses.GetValueOrDefault(peer);
        return advertised is not null && (attempt % 2 == 0 || string.IsNullOrEmpty(joined)) ? advertised
            : !string.IsNullOrEmpty(joined) ? await ResolveNodePortAsync(joined, cancellation).ConfigureAwait(false)
            : throw new IOException($"The address of {peer} is unknown. Add it to --seeds or --founders.");
    }

    public async Task<string> ResolveNodePortAsync(string address, CancellationToken cancellation)
    {
        if (!Addresses.TryNormalizeAllowed(address, out var normalized))
        {
            throw new HandshakeException(
                $"Cannot connect to {address}. Either the address is invalid, or it is on another machine and no "
                + "cluster secret is configured.");
        }

        return context.Options.FindNodePort is { } find
            ? await find(normalized, cancellation)
                .WaitAsync(context.Options.ConnectWithin, context.Time, cancellation).ConfigureAwait(false)
            : normalized;
    }
}
