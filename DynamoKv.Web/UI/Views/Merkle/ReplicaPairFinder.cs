namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>Decides which two replicas the Merkle view compares at the current cursor and selection.</summary>
internal sealed class ReplicaPairFinder(ViewContext context)
{
    private const int MaxKeysSearchedPerNode = 100;

    /// <summary>The first key that any node stores, or null if the cluster is empty.</summary>
    public Key? FirstStoredKey =>
        context.Snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys).Cast<Key?>().FirstOrDefault();

    /// <summary>The ring position of the selected key, the first stored key, or an arbitrary key.</summary>
    public RingPosition FocusPosition => RingPosition.OfKey(context.Key ?? FirstStoredKey ?? Key.Of("a"));

    /// <summary>The pair that the user selected, or null unless it consists of two different members.</summary>
    public ReplicaPair? SelectedPair =>
        context.Selection is { Node: { } left, ComparedNode: { } right }
        && left != right && Placement.HasMember(left) && Placement.HasMember(right)
            ? new ReplicaPair(left, right)
            : null;

    /// <summary>The pair that a link names, or null unless both nodes are replicas of the shown key.</summary>
    public ReplicaPair? LinkedPair => context is { Selection.Trees: { } pair, Key: { } key }
        && context.GetPreferenceList(key) is var replicas
        && replicas.Contains(pair.Left) && replicas.Contains(pair.Right) ? pair : null;

    private Placement Placement => context.Session.PlacementAt(context.Cursor);

    /// <summary>
    /// Returns two replicas that differ, or else two replicas of <see cref="FocusPosition"/>, preferring nodes that are
    /// up. Returns null if there are fewer than two replicas.
    /// </summary>
    public ReplicaPair? FindDefault()
    {
        if ((context.IsLive ? FindReportedDifference() : FindDivergent(skipKeysInFlight: false)) is { } divergent)
        {
            return divergent;
        }

        var replicas = OrderUpNodesFirst(Placement.Current.PreferenceList(FocusPosition, context.Options.Quorum.N));
        return replicas is [var left, var right, ..] ? new ReplicaPair(left, right) : null;
    }

    /// <summary>
    /// Returns two replicas that disagree on the selected key (or, if none is selected, on one of the first stored
    /// keys), preferring nodes that are up. Returns null if all agree.
    /// </summary>
    /// <param name="skipKeysInFlight">Whether to skip keys with messages in flight, which will converge soon.</param>
    public ReplicaPair? FindDivergent(bool skipKeysInFlight)
    {
        var keys = context.Key is { } selected
            ? [selected]
            : context.Snapshot.Nodes.Values.SelectMany(node => node.Rows.Keys.Take(MaxKeysSearchedPerNode)).Distinct();
        ReplicaPair? fallback = null;
        foreach (var key in keys)
        {
            var replicas = OrderUpNodesFirst(context.GetPreferenceList(key));
            var differing = replicas.Where(node => GetDigest(node, key) != GetDigest(replicas[0], key));
            foreach (var other in differing.Where(_ => !(skipKeysInFlight && IsInFlight(key))))
            {
                if (IsUp(other))
                {
                    return new ReplicaPair(replicas[0], other);
                }

                fallback ??= new ReplicaPair(replicas[0], other);
            }
        }

        return fallback;
    }

    /// <summary>
    /// Returns two members of a real cluster that report different root hashes, preferably for the range in focus.
    /// Considers only that range if the user selected a key. Returns null if all reports agree.
    /// </summary>
    public ReplicaPair? FindReportedDifference()
    {
        var focus = FocusPosition;
        var reports =
            from node in OrderUpNodesFirst(Placement.Current.Members.Select(member => member.Id).Where(IsUp))
            from tree in LiveTreeComparison.GetTreeSummaries(context.Session, node)
            where context.Selection.Key is null || context.IsOnStage || tree.Range.Contains(focus)
            group (Node: node, tree.Root) by tree.Range;
        return reports.OrderByDescending(range => range.Key.Contains(focus))
            .SelectMany(range => range.Where(report => report.Root != range.First().Root)
                .Select(report => (ReplicaPair?)new ReplicaPair(range.First().Node, report.Node)))
            .FirstOrDefault();
    }

    /// <summary>Returns true if both nodes are replicas of the shown key, and store different versions of it.</summary>
    public bool DisagreeOnKey(ReplicaPair pair) => context.Key is { } key
        && GetDigest(pair.Left, key) != GetDigest(pair.Right, key)
        && context.GetPreferenceList(key) is var replicas && replicas.Contains(pair.Left)
        && replicas.Contains(pair.Right);

    public bool AreBothUp(ReplicaPair pair) => IsUp(pair.Left) && IsUp(pair.Right);

    /// <summary>Returns the replicas of a range whose current trees a real cluster cannot provide.</summary>
    /// <remarks>A real cluster has only its current trees, so this ignores the cursor.</remarks>
    public NodeId[] FindUnreachable(RingRange range) => !context.IsLive ? [] :
    [
        .. from node in context.Session.PlacementAt(long.MaxValue).GroupOf(range.End).Primaries
           where context.Session.Current.Head.Nodes.GetValueOrDefault(node)?.Condition != NodeCondition.Up
           select node,
    ];

    private NodeId[] OrderUpNodesFirst(IEnumerable<NodeId> nodes) =>
        [.. nodes.OrderBy(node => (!IsUp(node), context.IsOnStage || node != context.Selection.Node))];

    private bool IsUp(NodeId node) => context.Snapshot.Nodes.GetValueOrDefault(node)?.Condition == NodeCondition.Up;

    private ulong? GetDigest(NodeId node, Key key) =>
        context.Snapshot.Nodes.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key)?.Digest;

    private bool IsInFlight(Key key) =>
        context.Snapshot.InFlight.Values.Any(message => MessageSubject.Names(message.Message, key));
}
