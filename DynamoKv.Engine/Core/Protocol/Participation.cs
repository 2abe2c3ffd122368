namespace DynamoKv.Engine.Protocol;

/// <summary>Records which replicas had succeeded, failed or not responded when an operation completed.</summary>
/// <remarks>
/// Every response includes this record, so it stores bit masks and builds lists on demand. All lists are in preference
/// order.
/// </remarks>
public sealed record Participation
{
    private readonly ulong _succeeded;
    private readonly ulong _failed;
    private readonly ulong _silent;

    /// <summary>Creates a participation record from node lists.</summary>
    /// <param name="asked">The key's replicas in preference order. The other lists are subsets.</param>
    /// <param name="succeeded">The replicas that responded successfully in time.</param>
    /// <param name="failed">The replicas that returned an error.</param>
    /// <param name="silent">The replicas that did not respond or were unreachable.</param>
    /// <param name="required">The required number of successes (R or W).</param>
    public Participation(
        ImmutableArray<NodeId> asked, ImmutableArray<NodeId> succeeded, ImmutableArray<NodeId> failed, ImmutableArray<NodeId> silent, int required)
        : this(asked, NodeBitmask.GetMask(asked, succeeded), NodeBitmask.GetMask(asked, failed), NodeBitmask.GetMask(asked, silent), required)
    {
    }

    internal Participation(ImmutableArray<NodeId> asked, ulong succeeded, ulong failed, ulong silent, int required)
    {
        Asked = asked;
        _succeeded = succeeded;
        _failed = failed;
        _silent = silent;
        Required = required;
    }

    /// <summary>
    /// The fallback nodes that responded in place of primary replicas. They store writes as hints (Dynamo paper,
    /// section 4.6).
    /// </summary>
    public ImmutableArray<FallbackReplica> Hinted { get; internal init; } = [];

    public static Participation None { get; } = new([], 0, 0, 0, 0);

    /// <summary>The replicas selected for the operation.</summary>
    public ImmutableArray<NodeId> Asked { get; }

    /// <summary>The required number of successes (R or W).</summary>
    public int Required { get; }

    /// <summary>The replicas that responded successfully in time.</summary>
    public ImmutableArray<NodeId> Succeeded => NodeBitmask.ToNodes(Asked, _succeeded);

    public ImmutableArray<NodeId> Failed => NodeBitmask.ToNodes(Asked, _failed);

    /// <summary>The replicas that had not responded when the operation completed.</summary>
    public ImmutableArray<NodeId> Silent => NodeBitmask.ToNodes(Asked, _silent);

    /// <summary>The selected replicas, except those that a hedged read did not need.</summary>
    internal ImmutableArray<NodeId> Contacted => NodeBitmask.ToNodes(Asked, _succeeded | _failed | _silent);

    /// <summary>
    /// True if enough nodes responded, but some were fallback nodes. If the operation still failed, too few primary
    /// replicas responded.
    /// </summary>
    public bool LacksOwn => Required > 0 && Succeeded.Length >= Required && !Hinted.IsEmpty;

    /// <summary>The succeeded, failed and unresponsive replicas, as bit masks over <see cref="Asked"/>.</summary>
    internal (ulong Succeeded, ulong Failed, ulong Silent) ResultMasks => (_succeeded, _failed, _silent);

    public static Participation Of(QuorumCounter tally) => Of(tally, unasked: []);

    /// <summary>Describes an operation that did not contact every replica. Those replicas are not silent.</summary>
    internal static Participation Of(QuorumCounter tally, ImmutableArray<NodeId> unasked)
    {
        var (succeeded, failed) = tally.ResponseMasks;
        var contacted = NodeBitmask.GetFullMask(tally.Asked) & ~NodeBitmask.GetMask(tally.Asked, unasked);
        return new Participation(tally.Asked, succeeded, failed, contacted & ~(succeeded | failed), tally.Needed)
        {
            Hinted = tally.Replicas.StandIns.IsEmpty ? [] : GetSuccessfulFallbacks(tally.Replicas, succeeded),
        };
    }

    private static ImmutableArray<FallbackReplica> GetSuccessfulFallbacks(AskedReplicas replicas, ulong succeeded) =>
        replicas.StandIns.RemoveAll(standIn => (NodeBitmask.GetMask(replicas.Nodes, standIn.Holder) & succeeded) == 0);

    public static Participation NotAsked(ImmutableArray<NodeId> replicas, int required) =>
        new(replicas, 0, 0, 0, required);

    public Participation WithHinted(ImmutableArray<FallbackReplica> hinted) => this with { Hinted = hinted };
}
