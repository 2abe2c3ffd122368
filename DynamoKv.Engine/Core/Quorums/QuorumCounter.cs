using System.Numerics;

namespace DynamoKv.Engine.Quorums;

/// <summary>Counts an operation's responses toward its quorum. Only a node's first response counts.</summary>
public sealed class QuorumCounter
{
    /// <summary>The maximum number of nodes per operation, because each node is one bit in a 64-bit mask.</summary>
    public const int MaxAsked = 64;

    private readonly int _currentGroupQuorum;
    private readonly int _nextGroupQuorum;
    private readonly int _primariesNeeded;
    private AskedReplicas _replicas;
    private ulong _primariesMask;
    private ulong _currentGroupMask;
    private ulong _nextGroupMask;
    private ulong _succeededMask;
    private ulong _failedMask;
    private ulong _notFoundMask;

    /// <summary>Creates a tally with no responses.</summary>
    /// <param name="asked">The distinct nodes to contact, primaries first, at most <see cref="MaxAsked"/>.</param>
    /// <param name="needed">The number of successful responses required, which can be 0.</param>
    /// <param name="primaries">The key's primary replicas, whether contacted or not.</param>
    /// <param name="primariesNeeded">How many successful responses must be from primary replicas.</param>
    /// <exception cref="ArgumentException">There are too many nodes, or a node is listed twice.</exception>
    /// <exception cref="ArgumentOutOfRangeException">A count is negative.</exception>
    public QuorumCounter(ImmutableArray<NodeId> asked, int needed, ImmutableArray<NodeId> primaries, int primariesNeeded)
        : this(new AskedReplicas(asked, primaries, primaries, []), needed, primariesNeeded)
    {
    }

    /// <summary>Creates a tally that requires the same quorum in both replica groups of a moving key.</summary>
    public QuorumCounter(AskedReplicas replicas, int needed, int primariesNeeded)
        : this(replicas, needed, needed, primariesNeeded)
    {
    }

    /// <summary>
    /// Creates a tally that requires <paramref name="needed"/> successes from the current primary replicas and their
    /// fallback nodes, and <paramref name="neededNext"/> from the replicas after the membership change.
    /// </summary>
    public QuorumCounter(AskedReplicas replicas, int needed, int neededNext, int primariesNeeded)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(needed);
        ArgumentOutOfRangeException.ThrowIfNegative(neededNext);
        ArgumentOutOfRangeException.ThrowIfNegative(primariesNeeded);
        (_currentGroupQuorum, _nextGroupQuorum, _primariesNeeded) = (needed, neededNext, primariesNeeded);
        _replicas = replicas;
        Ask(replicas);
    }

    public AskedReplicas Replicas => _replicas;

    /// <summary>The contacted nodes in preference order, followed by any fallback nodes added later.</summary>
    public ImmutableArray<NodeId> Asked => _replicas.Nodes;

    /// <summary>The successes required: the larger of the old and new quorums while the key is moving.</summary>
    public int Needed => Math.Max(_currentGroupQuorum, _nextGroupQuorum);

    /// <summary>The number of failures after which the operation fails early, or null for no limit.</summary>
    public int? FailuresThatEnd { get; init; }

    /// <summary>True if a replica and its fallback nodes count as one, because their copies end on one disk.</summary>
    internal bool CountsEachReplicaOnce { get; init; }

    /// <summary>The quorum state, which becomes Missed as soon as the quorum can no longer be reached.</summary>
    public QuorumState State =>
        SatisfiesQuorum(_succeededMask) ? QuorumState.Reached
        : SatisfiesQuorum(AllNodesMask & ~_failedMask) && !(BitOperations.PopCount(_failedMask) >= FailuresThatEnd) ? QuorumState.Pending
        : QuorumState.Missed;

    /// <summary>True if at least one node failed and every failure was a "key not found" response.</summary>
    public bool FailedByAbsence => _failedMask != 0 && _failedMask == _notFoundMask;

    public int SucceededCount => BitOperations.PopCount(_succeededMask);

    /// <summary>True if every contacted node has succeeded or failed.</summary>
    public bool IsComplete => (_succeededMask | _failedMask) == AllNodesMask;

    /// <summary>The nodes that succeeded, in the order they were contacted.</summary>
    public ImmutableArray<NodeId> Succeeded => NodeBitmask.ToNodes(Asked, _succeededMask);

    /// <summary>The nodes that failed, in the order they were contacted.</summary>
    public ImmutableArray<NodeId> Failed => NodeBitmask.ToNodes(Asked, _failedMask);

    /// <summary>The nodes that have not responded, in the order they were contacted.</summary>
    public ImmutableArray<NodeId> Silent => NodeBitmask.ToNodes(Asked, AllNodesMask & ~(_succeededMask | _failedMask));

    internal (ulong Succeeded, ulong Failed) ResponseMasks => (_succeededMask, _failedMask);

    private ulong AllNodesMask => NodeBitmask.GetFullMask(Asked);

    /// <summary>Records a success. Returns false if the node already responded or was not contacted.</summary>
    public bool Succeed(NodeId node) => RecordResponse(node, ref _succeededMask);

    /// <summary>Records a failure. Returns false if the node already responded or was not contacted.</summary>
    public bool Fail(NodeId node) => RecordResponse(node, ref _failedMask);

    /// <summary>Records a "key not found" response as a failure. Returns false if the response is ignored.</summary>
    public bool FailAsAbsent(NodeId node)
    {
        var before = _failedMask;
        var isCounted = RecordResponse(node, ref _failedMask);
        _notFoundMask |= _failedMask & ~before;
        return isCounted;
    }

    /// <summary>Adds a fallback node in place of an unresponsive primary replica.</summary>
    /// <exception cref="ArgumentException">There are too many nodes, or the node was already contacted.</exception>
    public void Ask(FallbackReplica standIn) => Ask(_replicas.With(standIn));

    /// <summary>Returns true if the quorum would be reached when all pending nodes in the mask succeed.</summary>
    public bool CanBeReachedWith(ulong willing) => SatisfiesQuorum((willing & ~_failedMask) | _succeededMask);

    /// <summary>Asserts that an operation reported as successful has at least R or W successful responses.</summary>
    internal void AssertQuorum() => CoreInvariant.Assert(
        SucceededCount >= Needed, "a successful operation must have a quorum", (SucceededCount, Needed));

    private void Ask(AskedReplicas replicas)
    {
        var asked = replicas.Nodes;
        if (asked.Length > MaxAsked)
        {
            throw new ArgumentException($"An operation can contact at most {MaxAsked} nodes, but {asked.Length} were specified.");
        }

        for (var i = 0; i < asked.Length; i++)
        {
            if (NodeBitmask.GetMask(asked, asked[i]) != 1UL << i)
            {
                throw new ArgumentException($"Node {asked[i]} is listed twice. An operation can contact each node only once.");
            }
        }

        _replicas = replicas;
        _primariesMask = NodeBitmask.GetMask(asked, replicas.Primaries);
        _currentGroupMask = replicas.GetCountingMask(replicas.Primaries)
            | NodeBitmask.GetMask(asked, replicas.SubstituteOwners);
        _nextGroupMask = replicas.GetCountingMask(replicas.Next);
        CoreInvariant.Assert(
            (_succeededMask | _failedMask) <= AllNodesMask, "only contacted replicas may be counted", _succeededMask | _failedMask);
    }

    private bool RecordResponse(NodeId node, ref ulong responses)
    {
        var bit = NodeBitmask.GetMask(Asked, node) & ~(_succeededMask | _failedMask);
        responses |= bit;
        CoreInvariant.Assert((_succeededMask & _failedMask) == 0, "a replica must be counted only once", _succeededMask & _failedMask);
        return bit != 0;
    }

    private bool SatisfiesQuorum(ulong nodes) =>
        CountCopies(nodes & _currentGroupMask) >= _currentGroupQuorum
        && CountCopies(nodes & _nextGroupMask) >= _nextGroupQuorum
        && BitOperations.PopCount(nodes & _primariesMask) >= _primariesNeeded;

    private int CountCopies(ulong nodes) => CountsEachReplicaOnce && !_replicas.StandIns.IsEmpty
        ? NodeBitmask.ToNodes(Asked, nodes).Select(node => _replicas.IntendedOf(node) ?? node).Distinct().Count()
        : BitOperations.PopCount(nodes);
}
