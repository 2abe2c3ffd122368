namespace DynamoKv.Engine.Node.Coordination;

/// <summary>Replaces the unreachable replicas in a sloppy quorum (Dynamo paper, section 4.6).</summary>
internal sealed class FallbackRules(HashRing ring, ProtocolProfile profile, Func<NodeId, bool> isReachable)
{
    /// <summary>Pairs each unreachable replica with a fallback node. Without one, it is tried anyway.</summary>
    public AskedReplicas ReplaceUnreachable(AskedReplicas primaries, RingPosition position)
    {
        var selected = primaries;
        foreach (var replica in primaries.Nodes)
        {
            if (!isReachable(replica) && FindNextFallback(selected, position) is { } fallback)
            {
                selected = selected.With(new FallbackReplica(Holder: fallback, Intended: replica));
                selected = selected with { Nodes = selected.Nodes.Remove(replica) };
            }
        }

        return primaries.IsMoving && profile.AllowsSubstituteOwners ? WithSubstituteOwners(selected) : selected;
    }

    /// <summary>Returns the first healthy, unused node in the preference list, or null if there is none.</summary>
    public NodeId? FindNextFallback(AskedReplicas selected, RingPosition position)
    {
        if (selected.Nodes.Length >= QuorumCounter.MaxAsked)
        {
            return null;
        }

        foreach (var node in ring.PreferenceList(position, ring.Members.Length))
        {
            var isUsed = selected.Nodes.Contains(node) || selected.IsOwner(node);
            if (!isUsed && isReachable(node))
            {
                return node;
            }
        }

        return null;
    }

    // A membership change turns fallback nodes into future replicas. They must still count for the current ring, or
    // removing a lost member would make requests fail that succeeded before.
    private AskedReplicas WithSubstituteOwners(AskedReplicas selected)
    {
        var vacancies = selected.Primaries.Count(replica => !isReachable(replica));
        var futureReplicas = selected.Next.RemoveRange(selected.Primaries).Where(isReachable);
        return selected with { SubstituteOwners = [.. futureReplicas.Take(vacancies)] };
    }
}
