using DynamoKv.Engine.Node.FailureDetection;
using DynamoKv.Engine.Node.Handoff;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Builds a short, human-readable summary of a node's health.</summary>
public static class NodeHealthSummary
{
    /// <summary>
    /// Describes a node's health. For the local node, also lists the peers that missed the latest poll, even if the
    /// failure detector does not suspect them yet.
    /// </summary>
    /// <param name="reported">The node's self-reported status, or null if the node is not responding.</param>
    public static string Describe(
        IClusterMembers session, ClusterSnapshot cluster, NodeId node, NodeSnapshot? reported, Instant now) =>
        Assess(session, cluster, node, reported, now).ToParagraph()
        + (SlowLink.Describe(SlowLink.List(session, cluster).Where(link => link.Connects(node))) is { } slow
            ? $" {slow}"
            : "");

    /// <param name="reported">The node's self-reported status, or null if the node is not responding.</param>
    /// <param name="unresponsivePeers">The peers that did not respond to the node's latest poll.</param>
    public static string Describe(
        NodeView node, NodeSnapshot? reported, Instant now, params IEnumerable<NodeId> unresponsivePeers) =>
        Assess(node, reported, now, unresponsivePeers, [], []).ToParagraph();

    /// <summary>Returns the parts of a node's description, for a caller that arranges them itself.</summary>
    internal static NodeFindings Assess(
        IClusterMembers session, ClusterSnapshot cluster, NodeId node, NodeSnapshot? reported, Instant now)
    {
        var unresponsive = cluster.Nodes.Values.Where(other => other.Id != node && other.Condition != NodeCondition.Up);
        var shared = GetDuplicateWarnings(session, cluster).Concat(SecretWarnings.Describe(session, cluster));
        var merged = reported is null ? null : reported with { Warnings = [.. reported.Warnings.Union(shared)] };
        NodeId[] slowPeers = [.. SlowLink.GetPeers(SlowLink.List(session, cluster), node)];
        return Assess(
            cluster.Nodes[node], merged, now, session.Self != node ? [] : unresponsive.Select(other => other.Id),
            PeerViews.FindSuspicions(cluster, node).Suspecting.Except(slowPeers), slowPeers);
    }

    private static NodeFindings Assess(
        NodeView node, NodeSnapshot? reported, Instant now, IEnumerable<NodeId> unresponsivePeers,
        IEnumerable<NodeId> suspectedBy, NodeId[] slowPeers) => node.Condition switch
        {
            NodeCondition.Up => AssessRunningNode(node, reported, now, unresponsivePeers, [.. suspectedBy], slowPeers),
            NodeCondition.Paused => new($"{node.Id} is paused and is not processing messages", [], []),
            NodeCondition.Silent =>
                new($"{node.Id} is not responding", ["may be down, paused or cut off by a network partition"], []),
            NodeCondition.Down => new($"{node.Id} is down", [], []),
            _ => new($"No status has been received from {node.Id} yet", [], []),
        };

    /// <summary>Returns the number of live keys. Prefers the node's own count, which excludes tombstones.</summary>
    public static long GetLiveKeyCount(NodeView node, NodeSnapshot? reported) =>
        reported is null ? node.KeyCount : reported.Store.Keys - reported.Store.Tombstones;

    /// <summary>Returns an operator warning if the node is rebuilding its replicas; otherwise, null.</summary>
    public static string? FormatRebuildWarning(NodeSnapshot reported) => reported.IsRebuilding ? FormatRebuildWarning([reported.Self]) : null;

    /// <summary>Returns an operator warning if the node is auditing or catching up; otherwise, null.</summary>
    internal static string? FormatRecoveryWarning(NodeSnapshot reported) =>
        (StopBlocker.FromAudit(reported) ?? StopBlocker.FromCatchUp(reported))?.Message;

    /// <summary>Returns a warning that covers all rebuilding members, if the cluster is real.</summary>
    public static IEnumerable<string> GetRebuildWarnings(IClusterMembers session, ClusterSnapshot cluster) =>
        session.Mode == SessionMode.Live
        && cluster.Nodes.Keys.Where(node => session.GetNodeStatus(node)?.IsRebuilding == true).ToArray() is [_, ..] members
            ? [FormatRebuildWarning(members)]
            : [];

    /// <summary>Collects all members' warnings about duplicate processes, which not every member observes.</summary>
    internal static IEnumerable<string> GetDuplicateWarnings(IClusterMembers session, ClusterSnapshot cluster) =>
        session.Mode == SessionMode.Live
            ? cluster.Nodes.Keys.SelectMany(node => session.GetNodeStatus(node)?.DuplicateWarnings ?? []).Distinct()
            : [];

    /// <summary>Collects the warnings about members that are short of a resource, including stopped ones.</summary>
    internal static IEnumerable<string> GetResourceWarnings(IClusterMembers session, ClusterSnapshot cluster)
    {
        if (session.Mode != SessionMode.Live)
        {
            return [];
        }

        var statuses = cluster.Nodes.Keys.ToDictionary(node => node, node => session.GetNodeStatus(node));
        return new FullDiskText(statuses, session.GetFullDiskOutage, session.Options).GetLines()
            .Concat(ResourceWarningText.Describe([.. statuses.Values.OfType<NodeSnapshot>()], session.GetDiskUsage));
    }

    internal static string FormatRebuildWarning(NodeId[] members) => members is [var only]
        ? $"{only} is rebuilding its replicas and may be missing keys. Do not wipe or replace another member's disk until the rebuild finishes."
        : $"{string.Join(", ", members)} are rebuilding their replicas and may be missing keys. Do not wipe or replace any disk until the rebuilds finish.";

    // Also reports peers that suspect this node, which the node itself cannot detect.
    private static NodeFindings AssessRunningNode(
        NodeView node, NodeSnapshot? reported, Instant now, IEnumerable<NodeId> unresponsivePeers, NodeId[] suspectedBy,
        NodeId[] slowPeers)
    {
        var problems = new List<string>();
        AddUnreachablePeers(problems, node, reported, unresponsivePeers, slowPeers);
        if (suspectedBy.Length > 0)
        {
            problems.Add($"is suspected by {JoinNames(suspectedBy)} of being down");
        }

        if (node.HintCount > 0)
        {
            problems.Add($"holds {FormatCount(node.HintCount, "hint")} for other nodes");
        }

        if (reported is { } status)
        {
            AddSelfReportedProblems(problems, status);
        }

        var uptime = node.StartedAt is { } start ? $"uptime {DurationText.Coarse(now - start)}, " : "";
        var state = uptime + FormatCount(GetLiveKeyCount(node, reported), "key");
        string[] recovery = reported is not null && FormatRecoveryWarning(reported) is { } warning ? [warning] : [];
        var warnings = recovery.Union(reported?.Warnings ?? []).Union(reported?.ResourceWarnings ?? []);
        if (RecoveryReport.From(reported) is { } progress)
        {
            warnings = warnings.Append(progress.Describe());
        }

        if (reported is not null && OverdueHintText.Describe(reported) is { } overdue)
        {
            warnings = warnings.Union([overdue]);
        }

        string[] distinctWarnings = [.. warnings];
        var condition = problems.Count + distinctWarnings.Length + slowPeers.Length == 0 ? "healthy" : "up";
        return new($"{node.Id} is {condition} ({state})", problems, distinctWarnings);
    }

    /// <summary>Reports each group of unreachable peers as a problem, ignoring members that have left.</summary>
    private static void AddUnreachablePeers(
        List<string> problems, NodeView node, NodeSnapshot? reported, IEnumerable<NodeId> unresponsivePeers,
        NodeId[] slowPeers)
    {
        var members = reported?.Membership.Members ?? [];
        var former = members.Where(member => member.Record.Phase == MemberPhase.Removed).Select(member => member.Record.Id).ToList();
        var neverContacted = members.Where(member => member.Status == PeerStatus.Unknown)
            .Select(member => member.Record.Id).Except(former).ToList();
        var unreachable = reported is null ? node.Suspects : node.Suspects.Union(UnresponsivePeers.Find(reported));
        var silent = unreachable.Except(former).Except(neverContacted).ToList();
        Add("cannot reach {0}", [.. silent.Except(slowPeers)]);
        Add("has had no contact with {0} yet", neverContacted);
        Add("is waiting for a response from {0}", [.. unresponsivePeers.Except(silent).Except(neverContacted).Except(former)]);

        void Add(string template, List<NodeId> nodes)
        {
            if (nodes.Count > 0)
            {
                problems.Add(string.Format(CultureInfo.InvariantCulture, template, JoinNames(nodes)));
            }
        }
    }

    private static void AddSelfReportedProblems(List<string> problems, NodeSnapshot reported)
    {
        if (reported.Membership.Members.Any(member => member.Record.Id == reported.Self && member.Record.Phase == MemberPhase.Removed))
        {
            problems.Add("has left the cluster or was removed");
        }
        else if (!reported.IsMember)
        {
            problems.Add("owns no keys");
        }

        // A real node's own warning about its disk says more.
        if (reported.IsDiskFull == true && !reported.WarningKinds.HasFlag(NodeWarningKinds.LowDiskSpace))
        {
            problems.Add("has a full disk");
        }

        if (reported.Store.DamagedRows > 0)
        {
            problems.Add($"has found {FormatCount(reported.Store.DamagedRows, "corrupt row")}");
        }

        if (reported.AntiEntropy is { IsReady: false } building)
        {
            problems.Add(string.Create(CultureInfo.InvariantCulture, $"is building its Merkle trees ({building.Progress * 100:0}%)"));
        }

        if (reported.AntiEntropy is { FilledFrom: [_, ..] sources })
        {
            problems.Add($"is rebuilding its replicas from {JoinNames(sources)}");
        }

        if (reported.Transfers.HasRestoredRows)
        {
            problems.Add("was restored from a backup and is handing off the keys that belong on other members");
        }

        AddMembershipChanges(problems, reported, MemberPhase.Joining, "joining");
        AddMembershipChanges(problems, reported, MemberPhase.Leaving, "leaving");
    }

    private static void AddMembershipChanges(List<string> problems, NodeSnapshot reported, MemberPhase phase, string participle)
    {
        var changing = reported.Membership.Members.Where(member => member.Record.Phase == phase).Select(member => member.Record.Id).ToList();
        if (changing.Remove(reported.Self))
        {
            problems.Add($"is {participle}");
        }

        if (changing.Count > 0)
        {
            problems.Add($"reports that {JoinNames(changing)} {(changing.Count == 1 ? "is" : "are")} {participle}");
        }
    }

    private static string JoinNames(IEnumerable<NodeId> nodes) => string.Join(", ", nodes);
}
