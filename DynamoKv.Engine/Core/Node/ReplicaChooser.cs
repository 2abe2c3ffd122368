using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Node;

/// <summary>
/// Chooses whom an operation asks. A strict one asks the primaries; a sloppy one the first N healthy nodes of the
/// preference list, each fallback in the place of a primary that can't be reached (Dynamo 4.6).
/// </summary>
internal sealed class ReplicaChooser(NodeScope scope)
{
    private const int Slots = 1024; // a power of two

    private readonly AskedReplicas?[] _known = new AskedReplicas?[Slots];

    /// <summary>
    /// Takes up a request: whom it asks and how many of them it needs, by the membership that this node knows now.
    /// </summary>
    public CoordinatedOperation Begin(ClientRequest request, NodeId entry, Instant startedAt)
    {
        var isSloppy = scope.Options.IsSloppy(request.Options);
        var replicas = Choose(request.Key, isSloppy, request.Options.Replicas);
        var quorum = scope.Quorum.NeededBy(request.Options, scope.Placement!.Current.Members.Length);
        var next = scope.Placement.Next is { } ring ? scope.Placement.NextQuorum.NeededBy(request.Options, ring.Members.Length) : quorum;
        return new CoordinatedOperation(request, entry, replicas, quorum, next, isSloppy, startedAt, scope.RingEpoch);
    }

    /// <summary>Whether this node has heard of a newer membership since it chose the replicas of an operation.</summary>
    public bool IsOutdated(CoordinatedOperation operation) => operation.RingEpoch < scope.RingEpoch;

    /// <summary>The same operation by the membership that this node knows now.</summary>
    public CoordinatedOperation Again(CoordinatedOperation operation) =>
        Begin(operation.Request, operation.Entry, operation.StartedAt);

    // Of the replicas only the first, where the request wants no more.
    private AskedReplicas Choose(Key key, bool isSloppy, int? most)
    {
        var group = First(scope.GroupOf(key), most ?? int.MaxValue);
        if (!group.IsMoving && (!isSloppy || scope.CountReachable(group.Primaries) == group.Primaries.Length))
        {
            return Known(group.Primaries);
        }

        var owners = Owners(group);
        var asked = new AskedReplicas(owners, group.Primaries, group.Next, []);
        return isSloppy ? WithFallbacks(asked, key) : asked;
    }

    // In fair weather the same few lists come again and again.
    private AskedReplicas Known(ImmutableArray<NodeId> primaries)
    {
        ref var slot = ref _known[NodeListComparer.Instance.GetHashCode(ImmutableCollectionsMarshal.AsArray(primaries)!) & (Slots - 1)];
        if (slot is null || !slot.Primaries.AsSpan().SequenceEqual(primaries.AsSpan()))
        {
            slot = new AskedReplicas(primaries, primaries, primaries, []);
        }

        return slot;
    }

    /// <summary>The first healthy node after those that are asked already; null: there is none.</summary>
    public NodeId? NextFallback(AskedReplicas asked, Key key)
    {
        if (asked.Nodes.Length >= Tally.MaxAsked || scope.Placement is not { } placement)
        {
            return null;
        }

        foreach (var node in placement.Current.PreferenceList(scope.PositionOf(key), placement.Current.Members.Length))
        {
            if (!asked.Nodes.Contains(node) && !asked.IsOwner(node) && scope.IsReachable(node))
            {
                return node;
            }
        }

        return null;
    }

    /// <summary>
    /// With buffered writes one of the N writes before it acknowledges: the last that looks up, so that the answer,
    /// which waits for W, need not wait for its disk (Dynamo 6.1); the coordinator itself when nobody else looks up.
    /// Hints are always durable.
    /// </summary>
    public bool IsDurableAt(NodeId replica, AskedReplicas replicas)
    {
        if (scope.Options.BufferedWrites is null || replicas.IntendedOf(replica) is not null)
        {
            return true;
        }

        for (var i = replicas.Nodes.Length - 1; i >= 0; i--)
        {
            var candidate = replicas.Nodes[i];
            if (candidate != scope.Self && replicas.IntendedOf(candidate) is null && scope.IsReachable(candidate))
            {
                return candidate == replica;
            }
        }

        return replica == scope.Self;
    }

    private AskedReplicas WithFallbacks(AskedReplicas asked, Key key)
    {
        foreach (var owner in asked.Nodes)
        {
            if (scope.IsReachable(owner) || NextFallback(asked, key) is not { } fallback)
            {
                continue; // without a fallback the owner is asked all the same: nothing can be lost by it
            }

            asked = asked.With(new StandIn(fallback, owner));
            asked = asked with { Nodes = asked.Nodes.Remove(owner) };
        }

        return asked;
    }

    private static ReplicaGroup First(ReplicaGroup group, int count)
    {
        if (group.Primaries.Length <= count)
        {
            return group;
        }

        var primaries = group.Primaries[..count];
        return new ReplicaGroup(primaries, group.IsMoving ? [.. group.Next.Take(count)] : primaries);
    }

    private static ImmutableArray<NodeId> Owners(ReplicaGroup group)
    {
        var owners = group.Primaries;
        foreach (var node in group.IsMoving ? group.Next : [])
        {
            owners = owners.Contains(node) ? owners : owners.Add(node);
        }

        return owners;
    }
}
