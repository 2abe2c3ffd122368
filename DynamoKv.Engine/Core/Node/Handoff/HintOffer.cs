namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Collects the replicas that confirm a hint's versions, and decides whether it may be dropped.</summary>
/// <param name="digest">The digest of the offered versions. A confirmation applies to no others.</param>
internal sealed class HintOffer(ulong digest, HintLoss reason)
{
    public ulong Digest => digest;

    /// <summary>Why the node wants to drop the hint.</summary>
    public HintLoss Reason => reason;

    /// <summary>The replicas that have not responded yet.</summary>
    public List<NodeId> Awaited { get; } = [];

    /// <summary>The replicas that have stored the versions, or newer ones.</summary>
    public List<NodeId> Confirmed { get; } = [];

    /// <summary>Returns true if the given nodes include W of a key's primary replicas.</summary>
    /// <remarks>
    /// During a change, the larger W applies to the replicas both before and after it. Members that are being removed
    /// may be lost, so they are never required.
    /// </remarks>
    public static bool IsWriteQuorum(IReadOnlyList<NodeId> nodes, ReplicaGroup replicas, Placement placement)
    {
        var quorum = Math.Max(placement.Quorum.W, placement.NextQuorum.W);
        var staying = replicas.Primaries.Count((placement.Next ?? placement.Current).HasMember);
        return replicas.Primaries.Count(nodes.Contains) >= Math.Min(quorum, staying)
            && replicas.Next.Count(nodes.Contains) >= Math.Min(quorum, replicas.Next.Length);
    }
}
