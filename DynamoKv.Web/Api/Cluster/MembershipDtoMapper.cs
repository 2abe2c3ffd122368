using DynamoKv.Engine.Node.Gossiping;
using DynamoKv.Engine.Node.Transfers;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Builds the membership and transfer DTOs from node snapshots.</summary>
internal static class MembershipDtoMapper
{
    /// <summary>Returns the snapshots of all running nodes, ordered by name.</summary>
    public static List<NodeSnapshot> GetNodeSnapshots(IClusterMembers session) =>
        [.. session.Current.Head.Nodes.Keys.Select(session.GetNodeStatus).OfType<NodeSnapshot>()];

    public static PendingMembers BuildPendingMembers(NodeSnapshot? viewer) => new(
        GetMemberNames(viewer, MemberPhase.Joining), GetMemberNames(viewer, MemberPhase.Leaving));

    /// <summary>Lists transfers and rebuilds once each, preferring the target node's report if it is up.</summary>
    public static List<TransferInfo> BuildTransferInfos(IReadOnlyList<NodeSnapshot> snapshots) =>
    [
        .. snapshots.SelectMany(snapshot => snapshot.Transfers.Transfers.Select(transfer => (snapshot.Self, Transfer: transfer)))
            .GroupBy(seen => (seen.Transfer.Source, seen.Transfer.InsteadOf, seen.Transfer.Target))
            .Select(seen => ToTransferInfo(seen.OrderByDescending(one => one.Self == one.Transfer.Target).First().Transfer))
            .Select(transfer => snapshots.Any(snapshot => snapshot.IsRebuilding && snapshot.Self.Value == transfer.From)
                ? transfer with { Error = $"the source node {transfer.From} is still rebuilding its own replicas" }
                : transfer),
        .. snapshots.SelectMany(snapshot => (snapshot.AntiEntropy?.FilledFrom ?? []).Select(source => BuildRebuildInfo(snapshot, source))),
    ];

    public static PlanInfo? BuildPlanInfo(
        IReadOnlyCluster session, NodeId planner, MembershipPlan? plan, PlanConsent givesUp)
    {
        if (plan is null)
        {
            return null;
        }

        var keys = session.KeyCount;
        var known = session.GetNodeStatus(planner)?.Membership.Members.Select(member => member.Record) ?? [];
        var records = plan.Staged.Concat(known).ToList();
        var shares = plan.Shares.Select(share => new ShareInfo(
            share.Node.Value, share.CopiesBefore, share.CopiesAfter, records.Find(one => one.Id == share.Node)?.Rack));
        var moves = plan.Moves.GroupBy(move => (move.From, move.To))
            .Select(group => (group.Key, Share: group.Sum(move => move.RingShare)))
            .Select(move => new MoveInfo(move.Key.From.Value, move.Key.To.Value, move.Share, (long)Math.Round(move.Share * keys))).ToList();
        return new PlanInfo(
            planner.Value, ApiDtoMapper.ToNodeNames(plan.Joining), ApiDtoMapper.ToNodeNames(plan.Leaving),
            [.. shares], moves,
            (long)Math.Round(plan.Moves.Sum(move => move.RingShare) * keys), plan.Quorum is { } quorum ? QuorumEndpoints.ToDto(quorum) : null,
            plan.Id, ApiDtoMapper.ToNodeNames(givesUp.Members));
    }

    public static DiskEstimateInfo BuildDiskInfo(DiskEstimate disk) =>
        new(disk.Node.Value, disk.Usage?.FreeBytes, disk.IncomingBytes, disk.FreeBytesAfter, disk.CouldFill);

    public static PeerInfo BuildPeerInfo(IClusterMembers session, MemberView member)
    {
        var build = session.GetBuildInfo(member.Record.Id);
        return new PeerInfo(
            member.Record.Id.Value, GetAddress(session, member.Record), FormatStatus(member.Status),
            member.LastHeard is { } lastHeard ? ApiDtoMapper.ToSeconds(lastHeard) : null, member.Heartbeat, member.Life, member.Phi, FormatPhase(member.Record.Phase),
            build?.Version, build?.Commit, member.Record.Rack);
    }

    // In a real cluster, the recorded address may be stale because a member can move after joining.
    private static string GetAddress(IClusterMembers session, MemberRecord record) =>
        session.Mode == SessionMode.Live || record.Address.Length == 0 ? session.GetAddress(record.Id) : record.Address;

    public static string FormatStatus(PeerStatus status) => status switch
    {
        PeerStatus.Up => "alive",
        PeerStatus.Suspect => "suspected",
        PeerStatus.Down => "dead",
        _ => "unknown",
    };

    public static string FormatPhase(MemberPhase phase) => phase.ToString().ToLowerInvariant();

    private static List<string> GetMemberNames(NodeSnapshot? viewer, MemberPhase phase) =>
        [.. viewer?.Membership.Members.Where(member => member.Record.Phase == phase).Select(member => member.Record.Id.Value) ?? []];

    // The counts cover the whole rebuild, and the rate belongs to the source that the node is exchanging keys with.
    private static TransferInfo BuildRebuildInfo(NodeSnapshot snapshot, NodeId source)
    {
        var (progress, isRunning) = (snapshot.AntiEntropy!.Recovery, snapshot.AntiEntropy.ExchangingWith == source);
        var copied = progress?.CopiedKeys ?? snapshot.Store.Keys;
        return new(
            source.Value, snapshot.Self.Value, "all shared ranges", "replica rebuild", copied,
            copied + progress?.RemainingKeys, isRunning ? (long)(progress?.BytesPerSecond ?? 0) : 0,
            isRunning ? "running" : "waiting", Error: null);
    }

    private static TransferInfo ToTransferInfo(TransferView transfer) => new(
        transfer.Source.Value, transfer.Target.Value, transfer.Ranges == 1 ? "1 range" : $"{transfer.Ranges} ranges",
        transfer.Reason, transfer.KeysDone,
        transfer.KeysTotal, (long)transfer.BytesPerSecond, transfer.State.ToString().ToLowerInvariant(), transfer.Problem);
}
