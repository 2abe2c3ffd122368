namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>
/// A member whose disk began empty lacks what it has acknowledged on an earlier one, until it has compared itself with
/// each peer (docs/adr/0052). A note on the disk says so to later lives; only a real node writes it.
/// </summary>
internal sealed class DiskFilling(NodeScope scope, IReplicaStore store, ForestKeeper trees)
{
    /// <summary>The name of the note.</summary>
    public const string Note = "filling";

    /// <summary>How often a comparison may begin meanwhile.</summary>
    public static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<NodeId> _even = []; // in this life and placement; looked up only

    /// <summary>Whether the note is there.</summary>
    public bool IsOn { get; private set; }

    /// <summary>Who may still hold what this node lacks, sorted.</summary>
    public IEnumerable<NodeId> Sources => IsOn && scope.Placement is { } placement && placement.Current.HasMember(scope.Self)
        ? trees.Peers.Where(peer => !_even.Contains(peer) && placement.Current.HasMember(peer) && !IsGivenUp(placement, peer))
        : []; // a newcomer gets its share by transfers, and its join waits for those

    /// <summary>Whether comparisons are due at once, or will be when the cluster is known.</summary>
    public bool IsUrgent => IsOn && (scope.Placement is null || Sources.Any());

    public void OnStarted() => IsOn = store.ReadNote(Note) is not null;

    /// <summary>All that a peer held when a comparison began is here now.</summary>
    public void OnEven(NodeId peer)
    {
        if (IsOn)
        {
            _even.Add(peer);
            EndIfFull();
        }
    }

    /// <summary>Keys may have moved to a peer since it was asked.</summary>
    public void OnPlacementChanged()
    {
        _even.Clear();
        EndIfFull();
    }

    /// <summary>
    /// Removes the note when nobody is left to be asked. Not while the node is alone: it may have been started without its
    /// seeds, and be found by its cluster.
    /// </summary>
    public void EndIfFull()
    {
        if (!IsOn || scope.Placement is null or { Current.Members.Length: 1, Next: null } || Sources.Any())
        {
            return;
        }

        try
        {
            store.WriteNote(Note, null);
            IsOn = false;
        }
        catch (StoreFullException)
        {
            // tried again with the next look
        }
    }

    // The change that lets a lost member go waits for this node's transfers, and those for the end of the filling.
    private bool IsGivenUp(Placement placement, NodeId peer) => placement.Next is { } next && !next.HasMember(peer) && scope.IsSilent(peer);
}
