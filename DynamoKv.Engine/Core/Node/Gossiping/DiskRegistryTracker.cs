using DynamoKv.Engine.Node.AntiEntropy;
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Node.Rollback;

namespace DynamoKv.Engine.Node.Gossiping;

/// <summary>Maintains a node's <see cref="DiskRegistry"/> and creates the cluster's identity.</summary>
/// <remarks>The registry changes only after it is stored, so peers never remember more than the disk holds.</remarks>
internal sealed class DiskRegistryTracker(NodeScope scope, LocalReplica local)
{
    public const string StorageKey = "history";

    private const int RoundsBeforeStandaloneIdentity = 10;

    // Until every member has gossiped, the revision advances by 1, so that it cannot pass what an absent member
    // remembers. After a rollback it jumps, so that a slightly later memory does not reveal the same rollback again.
    private const long ConfirmedStep = 1 << 20, RecoveryStep = 1 << 30;

    // The membership digest in each peer's latest gossip. Never enumerated.
    private readonly Dictionary<NodeId, ulong> _reportedDigests = [];
    private readonly NewDiskExemption _newDisk = new(scope, local.Store);
    private long? _reportedChangeCount;
    private bool _isConfirmed; // True once every member has had the chance to reveal a rollback.
    private bool _hadValuesAtStart;
    private int _roundCount;

    /// <summary>Null unless gossip and <see cref="ProtocolFeatures.ReplicaRebuild"/> are enabled.</summary>
    public DiskRegistry? Current { get; private set; }

    public ReapHorizonTracker Horizon { get; } = new(scope, local);

    /// <summary>True unless this node or a peer knows that the node may have had another disk.</summary>
    public bool MayBeFirstDisk => Current?.Find(scope.Self).FirstDisk is not (null or DiskRecord.MaybeReplaced);

    private long ChangeCount => local.ChangeCount + Horizon.VoteCount;

    /// <summary>Returns true if a peer's registry has been merged and stored since this node started.</summary>
    public bool HasHeardFrom(NodeId peer) => _reportedDigests.ContainsKey(peer);

    /// <inheritdoc cref="NewDiskExemption.BeganAfter"/>
    public bool IsDiskNewerThan(Instant time) => _newDisk.BeganAfter(time);

    public bool HasRecordOf(NodeId peer) => Current?.Disks.Any(disk => disk.Node == peer) == true;

    /// <param name="previousIncarnation">The last incarnation on this disk, or zero if there was none.</param>
    public void OnStarted(MembershipView view, long previousIncarnation)
    {
        if (!scope.RebuildsReplicas)
        {
            return;
        }

        var stored = local.Store.ReadMetadata(StorageKey);
        Current = stored is null ? DiskRegistry.Empty : DiskRegistry.Decode(stored);
        var initial = stored is null ? CreateDiskRegistry(view, previousIncarnation) : Current;

        // A backup shows that this member has had another disk.
        initial = scope.HasRestoredRows ? initial.Merge([DiskRegistry.Empty.Find(scope.Self)]) : initial;
        TrySave(initial);
        Current = initial;
        if (initial.ClusterId == 0 && initial.Find(scope.Self).Revision == 0)
        {
            _newDisk.Begin();
        }

        _hadValuesAtStart = local.Statistics.Keys > local.Statistics.Tombstones;
        Horizon.OnStarted(previousIncarnation);
    }

    public bool IsFromOtherCluster(Message.OfMembership gossip) =>
        Current is not null && gossip.DiskRegistry?.IsFromOtherCluster(Current.ClusterId) == true;

    /// <summary>Merges the registry of a peer in the same cluster.</summary>
    public void Merge(Message.OfMembership gossip, NodeId sender)
    {
        if (Current is null)
        {
            return;
        }

        // If the sender's profile has no registry, its disk is unknown.
        var peer = gossip.DiskRegistry ?? DiskRegistry.Empty with { Disks = [DiskRegistry.Empty.Find(sender)] };
        var remembered = peer.Find(scope.Self).Revision;
        var isBehind = remembered > Current.Find(scope.Self).Revision;
        var isRolledBack = isBehind && !_newDisk.Excuses(remembered);
        var isConfirmed = _isConfirmed || scope.Placement?.Current.Members.All(
            member => member.Id == scope.Self || member.Id == sender || HasHeardFrom(member.Id)) == true;
        var merged = Current.Merge(peer);
        var hasChanged = _reportedChangeCount != ChangeCount || isBehind || isConfirmed != _isConfirmed;
        if (!TrySave(hasChanged ? AddOwnChange(merged, isBehind, isConfirmed) : merged, isRolledBack))
        {
            return;
        }

        if (isConfirmed && !_isConfirmed)
        {
            _newDisk.End();
        }

        (_reportedChangeCount, _isConfirmed) = (ChangeCount, isConfirmed);
        if (gossip.DiskRegistry is not null)
        {
            _reportedDigests[sender] = gossip.View.Digest;
        }
    }

    public void CountGossipRound() => _roundCount = Math.Min(_roundCount + 1, RoundsBeforeStandaloneIdentity);

    /// <summary>
    /// Creates the identity on the first member, once all others have reported the same membership and no identity.
    /// </summary>
    public void CreateIdentityIfAgreed(MembershipView view)
    {
        if (Current is not { ClusterId: 0 } || scope.Placement is not { Next: null } placement)
        {
            return;
        }

        // A node without peers may be a member that lost its disk, so its cluster gets some time to find it.
        var members = placement.Current.Members.Select(member => member.Id).Order().ToList();
        var isAgreed = members.Count > 1
            ? members.Skip(1).All(peer => _reportedDigests.GetValueOrDefault(peer) == view.Digest)
            : scope.Environment.AdvertisedAddress is not null && local.Statistics.Keys > 0
                && (_roundCount == RoundsBeforeStandaloneIdentity || (_hadValuesAtStart && MayBeFirstDisk));
        if (isAgreed && members[0] == scope.Self && TrySave(Current with { ClusterId = CreateId("cluster") }))
        {
            members[1..].ForEach(peer => scope.Outbox.Send(peer, new Message.Gossip(view) { DiskRegistry = Current, Horizon = Horizon.Current }));
        }
    }

    // Only an empty disk can be a first disk. Any other disk shows that the cluster and its members existed before.
    private DiskRegistry CreateDiskRegistry(MembershipView view, long previousIncarnation)
    {
        var isNew = local.Store.ReadMetadata(ReplicaRebuild.MarkerName) is not null;
        var isEmpty = isNew && previousIncarnation == 0;
        var own = new DiskRecord(scope.Self, isEmpty ? CreateId("disk") : DiskRecord.MaybeReplaced, isNew ? 0 : 1);
        var others = isEmpty ? [] : view.Members.Select(member => DiskRegistry.Empty.Find(member.Record.Id));
        return DiskRegistry.Empty.Merge(others.Append(own));
    }

    private DiskRegistry AddOwnChange(DiskRegistry registry, bool isBehind, bool isConfirmed)
    {
        var own = registry.Find(scope.Self);
        var changed = new DiskRecord(
            scope.Self, isBehind ? DiskRecord.MaybeReplaced : own.FirstDisk,
            Math.Max(own.Revision, _newDisk.Boundary) + (isBehind ? RecoveryStep : isConfirmed ? ConfirmedStep : 1));
        return registry.Merge(new DiskRegistry(0, ReapWatermark.Read(local.Store) ?? Instant.Zero, [changed]));
    }

    private ulong CreateId(string purpose) => scope.Random.Stream(purpose).NextUInt64() | 1;

    private bool TrySave(DiskRegistry registry, bool isRolledBack = false)
    {
        CoreInvariant.Assert(
            Current!.Disks.IsEmpty || registry.Find(scope.Self).Revision >= Current.Find(scope.Self).Revision,
            "a disk's revision must never move backward", registry.Find(scope.Self));
        try
        {
            if (isRolledBack)
            {
                scope.Roles.OnRolledBack();
            }

            if (registry != Current)
            {
                local.Store.WriteMetadata(StorageKey, registry.Encode());
                Current = registry;
            }

            return true;
        }
        catch (StoreFullException)
        {
            return false; // The next gossip message repeats the change.
        }
    }
}
