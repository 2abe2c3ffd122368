namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Decides whether a rolling procedure may stop the next member, in a simulated or real cluster.</summary>
/// <remarks>No condition depends on equal replicas or empty queues, which continuous writes would prevent.</remarks>
internal static class StopSafety
{
    // A busy cluster always has a few new hints, which must not block a procedure forever.
    private static readonly TimeSpan MaxHintAge = TimeSpan.FromSeconds(2);

    /// <summary>Returns each node's cached status, or null for a node that is not responding.</summary>
    public static Dictionary<NodeId, NodeSnapshot?> GetStatuses(IClusterMembers session, ClusterSnapshot cluster) =>
        cluster.Nodes.Values.ToDictionary(
            node => node.Id, node => node.Condition == NodeCondition.Up ? session.GetNodeStatus(node.Id) : null);

    /// <summary>Returns each member's most serious condition, sorted by ID.</summary>
    /// <remarks>A stop is safe only if there is none, and the <see cref="StopForecast"/> allows it.</remarks>
    /// <param name="nodes">Each known node's own status, or null if the node is not responding.</param>
    /// <param name="stopping">The members that will be stopped, if they are known. They block nothing.</param>
    /// <param name="slowLinks">The slow links that the responding members report.</param>
    public static IReadOnlyList<StopBlocker> FindBlockers(
        IReadOnlyDictionary<NodeId, NodeSnapshot?> nodes, Instant now, ImmutableSortedSet<NodeId>? stopping = null,
        IReadOnlyList<SlowLink>? slowLinks = null)
    {
        var newest = FindNewestPlacement(nodes);
        var members = newest?.Current.Members.Concat(newest.Next?.Members ?? []).Select(member => member.Id);
        SortedSet<NodeId> ids = [.. members ?? nodes.Keys];
        var responding = ids.Where(id => nodes.GetValueOrDefault(id) is not null).ToHashSet();
        stopping ??= [];
        var (staying, stopped) = (responding.Except(stopping).ToHashSet(), stopping.Except(responding));
        var slow = (slowLinks ?? []).Where(link => responding.Contains(link.Sender)).GroupBy(link => link.Sender)
            .Where(sent => !stopping.Contains(sent.Key) || !IsSlowItself(sent, staying))
            .SelectMany(sent => sent).ToList();
        return [.. ids.Except(stopping).SelectMany(id => List(id).OfType<StopBlocker>().Where(Blocks).Take(1))];

        StopBlocker?[] List(NodeId id) => nodes.GetValueOrDefault(id) is { } member
            ?
            [
                FindError(member), StopBlocker.FromAudit(member), FindRebuild(member), StopBlocker.FromCatchUp(member),
                FindTransfer(member, newest?.Epoch), FindSlowLinks(id, slow), FindBrokenLinks(member, staying, slow),
                FindPendingHints(id, nodes.Values, now),
            ]
            : [FindSlowLinks(id, slow), new(id, StopBlockerKind.NotResponding, [], $"{id} is not responding.")];

        // A member that needs data from a running node must get it first, but a stopped node can supply nothing more.
        bool Blocks(StopBlocker blocker) =>
            blocker.WaitingFor.IsDefaultOrEmpty || !blocker.WaitingFor.All(stopped.Contains);
    }

    /// <summary>Returns the peers that a member bypasses, because they missed heartbeats or a request.</summary>
    public static IEnumerable<NodeId> GetAvoidedPeers(NodeSnapshot member) => member.Membership.Members
        .Where(peer => peer.Status == PeerStatus.Down).Select(peer => peer.Record.Id).Union(member.Suspects);

    public static Placement? FindNewestPlacement(IReadOnlyDictionary<NodeId, NodeSnapshot?> nodes) =>
        nodes.Values.Select(node => node?.Placement).OfType<Placement>().MaxBy(known => known.Epoch);

    private static StopBlocker? FindError(NodeSnapshot member) =>
        (member.HostError ?? (member.Placement is null ? "It has not joined a cluster." : null)) is { } error
            ? new(member.Self, StopBlockerKind.NotOperational, [], $"{member.Self} is not operational. {error}")
            : null;

    private static StopBlocker? FindRebuild(NodeSnapshot member) => member.IsRebuilding
        ? new(member.Self, StopBlockerKind.Rebuilding, member.AntiEntropy?.FilledFrom ?? [],
            $"{member.Self} is rebuilding its replicas.")
        : null;

    private static StopBlocker? FindTransfer(NodeSnapshot member, long? newestEpoch)
    {
        var isChanging = member.Placement?.Next is not null || member.Membership.Numbers is { IsChanging: true };
        return isChanging || member.Placement?.Epoch != newestEpoch
            ? new(member.Self, StopBlockerKind.Transferring, member.Membership.WaitingFor,
                $"{member.Self} is waiting for a membership change to finish.")
            : null;
    }

    // A node whose links to all the others are slow is the slow one. They form quorums without it, so it may stop.
    private static bool IsSlowItself(IEnumerable<SlowLink> sent, HashSet<NodeId> staying) =>
        staying.Count > 1 && staying.IsSubsetOf(sent.Select(link => link.Receiver));

    // After a stop, quorums may need the receiver, and its requests would time out behind the backlog.
    private static StopBlocker? FindSlowLinks(NodeId receiver, List<SlowLink> slow)
    {
        var links = slow.FindAll(link => link.Receiver == receiver);
        return SlowLink.Describe(links) is { } message
            ? new(receiver, StopBlockerKind.SlowLink, [.. links.Select(link => link.Sender).Order()], message)
            : null;
    }

    private static StopBlocker? FindBrokenLinks(NodeSnapshot member, HashSet<NodeId> responding, List<SlowLink> slow)
    {
        var avoided = GetAvoidedPeers(member).Except(SlowLink.GetPeers(slow, member.Self));
        ImmutableArray<NodeId> peers = [.. avoided.Where(responding.Contains).Order()];
        return peers.IsEmpty ? null : new(member.Self, StopBlockerKind.Disconnected, peers,
            $"{member.Self} cannot reach {string.Join(", ", peers)}.");
    }

    // A member that was frozen or cut off has not restarted, so only the hints for it show that it is behind.
    private static StopBlocker? FindPendingHints(NodeId member, IEnumerable<NodeSnapshot?> nodes, Instant now)
    {
        ImmutableArray<NodeId> holders =
        [
            .. from node in nodes.OfType<NodeSnapshot>()
               where node.Handoff.Targets.Any(hints => hints.Target == member && now - hints.Oldest >= MaxHintAge)
               orderby node.Self
               select node.Self,
        ];
        return holders.IsEmpty ? null : new(member, StopBlockerKind.CatchingUp, holders,
            $"{member} is catching up with hints from {string.Join(", ", holders)}.");
    }
}
