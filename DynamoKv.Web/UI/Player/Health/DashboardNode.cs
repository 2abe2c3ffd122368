using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Player.Health;

/// <summary>One row of the dashboard's node table.</summary>
internal sealed record DashboardNode(NodeView View, MemberHealth Health, StopBlocker? Blocker)
{
    /// <summary>The rows that fit in a small window. A longer table starts with joins, leaves and problems.</summary>
    public const int VisibleRows = 5;

    /// <summary>The node's own report, or null if it is not responding.</summary>
    public NodeSnapshot? Status { get; init; }

    public bool IsWorking => Status is not null && Health.Level != HealthLevel.Failure;

    /// <summary>The median age of the node's latest heartbeat at its running peers. Null if none has one.</summary>
    public TimeSpan? HeartbeatAge { get; init; }

    /// <summary>The number of keys with a value, or null if a real node is not responding.</summary>
    public long? Keys { get; init; }

    /// <summary>The names of the problems that the node reports, such as corrupt rows, most serious first.</summary>
    public ImmutableArray<string> Warnings { get; init; } = [];

    public bool HasWarnings => !Warnings.IsEmpty;

    /// <summary>The state in a table of nodes, which names the most serious warning of a node that is up.</summary>
    public MemberHealth RowState => HasWarnings && Health.Level == HealthLevel.Good
        ? new(HealthLevel.Warning, Warnings.Length == 1
            ? TextTemplate.Format(HealthText.WithWarning, Health.Words, Warnings[0])
            : TextTemplate.Format(HealthText.WithWarnings, Health.Words, Warnings[0], Warnings.Length - 1))
        : Health;

    public long HintsForIt { get; init; }

    /// <summary>The fraction of all keys, from 0 to 1, for which the node is a replica in the current ring.</summary>
    public double StoredShare { get; init; }

    public static DashboardNode[] List(IReadOnlyCluster session, ClusterSnapshot cluster)
    {
        var statuses = StopSafety.GetStatuses(session, cluster);
        var blockers = StopSafety.FindBlockers(statuses, session.Now, slowLinks: SlowLink.List(session, statuses))
            .ToDictionary(one => one.Node);
        var silent = statuses.Where(node => node.Value is null).Select(node => node.Key).ToHashSet();
        var placement = session.PlacementAt(cluster.EventNumber);
        var shares = RingDisplayData.GetOrCreate(placement.Current).GetStoredShares(placement.Quorum.N);
        var hints = cluster.Nodes.Values.SelectMany(node => node.KeptHints).ToLookup(kept => kept.Target);
        var heartbeats = statuses.Values.OfType<NodeSnapshot>()
            .SelectMany(peer => peer.Membership.Members.Where(seen => seen.Record.Id != peer.Self))
            .Where(seen => seen.LastHeard is not null)
            .ToLookup(seen => seen.Record.Id, seen => session.Now - seen.LastHeard.GetValueOrDefault());
        var rows = cluster.Nodes.Values.Select(CreateRow);
        return [.. cluster.Nodes.Count > VisibleRows
            ? rows.OrderBy(row => (FindChange(placement, row.View.Id) is null, row.Health.Level, !row.HasWarnings))
            : rows];

        DashboardNode CreateRow(NodeView node)
        {
            var blocker = blockers.GetValueOrDefault(node.Id);
            var ages = heartbeats[node.Id].Order().ToArray();
            var isMember = blocker is not null || placement.HasMember(node.Id);
            var health = MemberHealth.Of(node, blocker, isMember);
            if (statuses[node.Id] is { HostError: null } && FindChange(placement, node.Id) is { } change)
            {
                health = new(HealthLevel.Warning, change);
            }

            return new(node, health, blocker)
            {
                Status = statuses[node.Id],
                HeartbeatAge = ages.Length == 0 ? null : ages[(ages.Length - 1) / 2],
                Keys = statuses[node.Id] is { } status ? NodeHealthSummary.GetLiveKeyCount(node, status)
                    : session.Mode == SessionMode.Live ? null
                    : node.KeyCount - node.TombstoneCount,
                Warnings = statuses[node.Id] is { } reported ? NodeWarningNames.List(reported, silent) : [],
                HintsForIt = hints[node.Id].Sum(kept => kept.Count),
                StoredShare = shares.GetValueOrDefault(node.Id),
            };
        }
    }

    /// <summary>Returns the state of a node that is joining or leaving, or null for any other node.</summary>
    private static string? FindChange(Placement placement, NodeId node) =>
        (placement.Current.HasMember(node), placement.Next?.HasMember(node)) switch
        {
            (false, true) => HealthText.StateJoining,
            (true, false) => HealthText.StateLeaving,
            _ => null,
        };
}
