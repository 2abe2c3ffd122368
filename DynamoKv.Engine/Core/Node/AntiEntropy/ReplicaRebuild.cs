using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Tracks the rebuild of a replica that started with an empty disk (docs/adr/0052).</summary>
/// <remarks>
/// The replica may lack writes that it acknowledged on an earlier disk until it has synchronized with every peer. A
/// marker on disk preserves this state across restarts. A backup may come from a different ring, so the rebuild also
/// waits until no member holds restored rows that belong elsewhere.
/// </remarks>
internal sealed class ReplicaRebuild(
    NodeScope scope, IReplicaStore store, MerkleForestManager trees, MembershipRole membership)
{
    public const string MarkerName = "filling";

    /// <summary>The interval between exchanges during a rebuild.</summary>
    public static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(250);

    // Cleared on restart and whenever the key placement changes.
    private readonly HashSet<NodeId> _synchronizedPeers = [];

    /// <summary>True while the rebuild marker exists on disk.</summary>
    public bool IsActive { get; private set; }

    /// <summary>The peers that may still hold data that this node lacks, sorted by ID.</summary>
    /// <remarks>A forgotten member is skipped, because its removal waits for transfers that wait for the rebuild.</remarks>
    public IEnumerable<NodeId> RemainingSources => IsActive && scope.Placement is { } placement && placement.Current.HasMember(scope.Self)
        ? trees.Peers.Where(peer => !_synchronizedPeers.Contains(peer) && placement.Current.HasMember(peer) && !scope.Roles.MaySkip(peer))
        : []; // A joining node receives its data through transfers instead.

    /// <summary>The remaining sources and the peers that may still hand off restored rows, sorted by ID.</summary>
    public IEnumerable<NodeId> AwaitedPeers => RemainingSources.Union(RestoringPeers).Order();

    /// <summary>True if the rebuild still needs data, so anti-entropy should run as soon as possible.</summary>
    public bool IsUrgent => IsActive && (scope.Placement is null || IsRestoring || RemainingSources.Any());

    private DiskRegistryTracker DiskRegistry => membership.DiskRegistry;

    private bool IsRestoring => scope.HasRestoredRows || RestoringPeers.Any();

    // A member without a known heartbeat may have been restored too.
    private IEnumerable<NodeId> RestoringPeers => IsActive && scope.Placement is not null
        ? from member in membership.View.Members
          let peer = member.Record.Id
          where peer != scope.Self && member.Record.IsInCurrentRing && !scope.Roles.MaySkip(peer)
              && (member.Pulse.HasRestoredRows
                  || (member.Pulse.Life == 0 && !(DiskRegistry.MayBeFirstDisk && IsMissingFounder(peer))))
          select peer
        : [];

    // Only peers can tell a new cluster from a lost disk. Wait for at least one, and for all that may have run.
    private bool IsFirstDisk => DiskRegistry.MayBeFirstDisk && trees.Peers.Any(DiskRegistry.HasHeardFrom)
        && trees.Peers.All(peer => DiskRegistry.HasHeardFrom(peer) || IsMissingFounder(peer));

    /// <summary>Marks a store that may lack data, before its node starts.</summary>
    public static void Mark(IReplicaStore store) => store.WriteMetadata(MarkerName, new byte[] { 1 });

    public void OnStarted()
    {
        IsActive = scope.RebuildsReplicas && store.ReadMetadata(MarkerName) is not null;
        RequestDiskRegistry();
    }

    /// <summary>Returns true if this node may have lost acknowledged writes of a key.</summary>
    /// <param name="epoch">The reader's membership epoch.</param>
    public bool MayHaveLostWrites(Key key, long epoch) => IsActive && !IsFirstDisk && !IsRebuilt(key, epoch);

    /// <summary>Asks the peers whether they remember another disk, without waiting for a gossip round.</summary>
    public void RequestDiskRegistry()
    {
        foreach (var peer in DiskRegistry.MayBeFirstDisk ? AwaitedPeers : [])
        {
            if (!DiskRegistry.HasHeardFrom(peer))
            {
                scope.Roles.RequestMembership(peer);
            }
        }
    }

    /// <summary>Records that this node has all the data that a peer held when their exchange started.</summary>
    public void MarkSynchronized(NodeId peer)
    {
        if (IsActive)
        {
            _synchronizedPeers.Add(peer);
            FinishIfComplete();
        }
    }

    /// <summary>Restarts the rebuild, because keys may have moved to a peer that was already synchronized.</summary>
    public void OnPlacementChanged()
    {
        _synchronizedPeers.Clear();
        FinishIfComplete();
    }

    /// <summary>
    /// Removes the rebuild marker once all peers are synchronized. A node without peers keeps the marker, because its
    /// cluster may still discover it.
    /// </summary>
    public void FinishIfComplete()
    {
        if (!IsActive || scope.Placement is null or { Current.Members.Length: 1, Next: null } || IsUrgent)
        {
            return;
        }

        if (!DiskRegistry.MayBeFirstDisk && !scope.Placement.Current.HasMember(scope.Self))
        {
            return; // The peers may complete this node's join because of transfers to its earlier disk.
        }

        try
        {
            store.WriteMetadata(MarkerName, null);
            IsActive = false;
        }
        catch (StoreFullException)
        {
            // The next periodic check tries again.
        }
    }

    /// <exception cref="StoreFullException">The marker cannot be stored.</exception>
    public void Restart()
    {
        Mark(store);
        IsActive = true;
        _synchronizedPeers.Clear();
    }

    // A silent peer that has run before may be the only one that remembers this node's earlier disk. A founder that no
    // peer has heard from is skipped, so that a new cluster can serve strict reads. If that presumption is wrong, see
    // "A node has lost data without detecting it" in guarantees.md.
    private bool IsMissingFounder(NodeId peer) =>
        !DiskRegistry.HasRecordOf(peer) && (scope.IsPeerDisconnecting(peer) || scope.IsPresumedLost(peer));

    // A node with an outdated ring does not know which peers hold the key.
    private bool IsRebuilt(Key key, long epoch) => scope.Placement is not null && epoch <= scope.RingEpoch
        && !IsRestoring && !RemainingSources.Intersect(scope.GetPrimaryReplicas(key)).Any();
}
