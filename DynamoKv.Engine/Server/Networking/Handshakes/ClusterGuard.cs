using DynamoKv.Engine.Networking.Links;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>
/// Decides during each handshake whether this node and an authenticated peer may exchange data (docs/adr/0068).
/// Thread-safe.
/// </summary>
internal sealed class ClusterGuard(NodeId self)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<NodeId, ImmutableArray<SharedSetting>> _peerSettings = [];
    private DiskRegistry? _diskRegistry;
    private (NodeId Node, string Address)? _rejectedCaller;
    private (MemberClaim Claim, DiskRegistry Registry)? _latestMessageSender;
    private volatile MemberClaim? _claim;

    public ImmutableArray<SharedSetting> Settings { get; init; } = [];

    public string ClientAddress { get; init; } = "";

    /// <summary>True if the node has seeds or founders, so that a caller must not choose its cluster.</summary>
    public bool HasContacts { get; init; }

    /// <summary>The cluster's identity, or 0 if it is not known yet.</summary>
    public ulong ClusterId => Volatile.Read(ref _diskRegistry)?.ClusterId ?? 0;

    /// <summary>The evidence that this node belongs to another cluster. Once set, it remains.</summary>
    public MemberClaim? Claim => _claim;

    public MoveTracker Moves { get; } = new();

    /// <summary>Receives the node's state after a commit has changed it.</summary>
    public void Update(DiskRegistry registry)
    {
        lock (_gate)
        {
            _diskRegistry = registry.ClusterId == 0 ? registry with { ClusterId = ClusterId } : registry;
            DetectClaim(); // The node may have created an identity between a peer's handshake and its first gossip.
        }
    }

    /// <summary>Records an authenticated caller that sends messages, and so expects a member at this address.</summary>
    public void RecordMessageSender(NodeId peer, HandshakeCredentials credentials)
    {
        lock (_gate)
        {
            var claim = new MemberClaim(self, peer, credentials.ClientAddress);
            _latestMessageSender = (claim, credentials.DiskRegistry ?? DiskRegistry.Empty);
            DetectClaim();
        }
    }

    public HandshakeCredentials AddTo(HandshakeCredentials credentials) =>
        credentials with
        {
            DiskRegistry = Volatile.Read(ref _diskRegistry),
            Settings = Settings,
            ClientAddress = ClientAddress,
            Moves = Moves.History,
        };

    /// <summary>Returns and forgets the latest caller that was rejected because this node has no identity.</summary>
    public (NodeId Node, string Address)? TakeRejectedCaller()
    {
        lock (_gate)
        {
            (var caller, _rejectedCaller) = (_rejectedCaller, null);
            return caller;
        }
    }

    /// <summary>Returns the settings from a peer's latest handshake.</summary>
    public ImmutableArray<SharedSetting> GetSettings(NodeId peer)
    {
        lock (_gate)
        {
            return _peerSettings.GetValueOrDefault(peer, []);
        }
    }

    /// <returns>
    /// Null, or the rejection of a caller whose folder predates a move. That caller must first get the Welcome message,
    /// from which it learns about the move.
    /// </returns>
    /// <exception cref="RpcException">The nodes must not exchange data.</exception>
    public RpcException? Admit(NodeId peer, HandshakeCredentials credentials, bool isInbound)
    {
        var theirs = credentials.DiskRegistry ?? DiskRegistry.Empty;
        lock (_gate)
        {
            // The caller must see an outage, because a node that all its peers reject reports that it is not ready.
            if (_claim is not null)
            {
                throw HandshakeResponder.CreateRejection(
                    StatusCode.Unavailable,
                    $"{self} has stopped serving because it has probably lost its disk. Its log says how to recover.");
            }

            if (_diskRegistry is null || (isInbound && HasContacts && ClusterId == 0 && theirs.ClusterId != 0))
            {
                _rejectedCaller = _diskRegistry is null ? null : (peer, credentials.ClientAddress);
                throw HandshakeResponder.CreateRejection(StatusCode.Unavailable, $"{self} is still starting.");
            }

            if (theirs.IsFromOtherCluster(ClusterId))
            {
                throw HandshakeResponder.CreateRejection(
                    StatusCode.PermissionDenied,
                    $"{self} and {peer} belong to clusters that were created separately ({ClusterId:x16} and "
                    + $"{theirs.ClusterId:x16}). Check their addresses and data folders. To move a node to another "
                    + "cluster, export any data that you need, and restart it with an empty data folder and --seeds.");
            }

            MergeMoves(peer, credentials.Moves, isInbound);
            if (Moves.FindLaterMove(credentials.Moves) is { } move)
            {
                return isInbound ? CreateOutdatedFolderRejection(move) : throw CreateOutdatedFolderRejection(move);
            }

            // Gossip stores the identity later. Adopting it now keeps this node from connecting two clusters.
            _diskRegistry = _diskRegistry with { ClusterId = Math.Max(ClusterId, theirs.ClusterId) };
            if (_peerSettings.Count < AddressBook.MaxEntries || _peerSettings.ContainsKey(peer))
            {
                _peerSettings[peer] = credentials.Settings;
            }

            return null;
        }
    }

    private static RpcException CreateOutdatedFolderRejection(MoveRecord move) => HandshakeResponder.CreateRejection(
        StatusCode.FailedPrecondition,
        $"A process of {move.Node} was rejected, because its data folder predates the move to {move.Address}.");

    private void MergeMoves(NodeId peer, MoveHistory? theirs, bool isInbound)
    {
        var hasOwnRecordChanged = Moves.Merge(theirs);
        if (Moves.LaterMove is { } move)
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.Unavailable, $"{self} has moved to {move.Address}, so its old data folder does not serve.");
        }

        // A caller has already sent its record, so the peer closes this connection.
        if (hasOwnRecordChanged && !isInbound)
        {
            throw HandshakeResponder.CreateRejection(
                StatusCode.FailedPrecondition,
                $"{peer} knew a later copy of this data folder. {self} takes the place of that copy, and reconnects.");
        }
    }

    private void DetectClaim()
    {
        if (_latestMessageSender is var (claim, theirs) && _diskRegistry is { } own
            && theirs.RemembersEarlierDisk(self, own))
        {
            _claim ??= claim;
        }
    }
}
