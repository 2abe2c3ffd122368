using DynamoKv.Engine.Node.Handoff;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Live;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Hosting.Telemetry;

/// <summary>Logs when a peer outage, a replica rebuild, a clock problem or a blocked task starts and ends.</summary>
internal sealed partial class ClusterHealthLogger(
    ILogger<ClusterHealthLogger> log, TimeProvider time, ServerOptions? options = null)
{
    /// <summary>Shorter waits are not logged, so that a normal restart causes no warning.</summary>
    private static readonly TimeSpan MinLoggedWait = TimeSpan.FromSeconds(30);

    private readonly SortedDictionary<string, string> _loggedWaits = new(StringComparer.Ordinal);
    private readonly SortedSet<NodeId> _downPeers = [];
    private bool _wasRebuilding = options?.Node is { IsClusterNew: true }; // A new cluster has no keys to miss.
    private bool _hadCorruptRows, _hadOverdueHints;
    private string? _loggedClockProblem;

    /// <summary>Returns the display name for a <see cref="PendingClusterTask.What"/> value.</summary>
    public static string GetTaskName(string what) => what switch
    {
        PendingClusterTask.MembershipChange => "Membership change",
        PendingClusterTask.HintDelivery => "Hinted handoff",
        PendingClusterTask.TombstoneReaping => "Tombstone reaping",
        _ => what.Replace("the filling of", "Replica rebuild of", StringComparison.Ordinal)
            .Replace("the audit of", "Rollback audit of", StringComparison.Ordinal)
            .Replace("the catch-up of", "Catch-up of", StringComparison.Ordinal),
    };

    public void Update(NodeSnapshot snapshot)
    {
        LogPeerChanges(snapshot);
        LogReplicaRebuild(snapshot);
        LogClockProblem(snapshot);
        LogOverdueHints(snapshot);
        if (!_hadCorruptRows && CorruptRowText.Describe(snapshot.Self, snapshot.CorruptRows) is { } damage)
        {
            CorruptRows(log, damage);
        }

        _hadCorruptRows = snapshot.CorruptRows > 0;
        // Waits on a running member, such as a joining node that is receiving keys, need no operator action.
        var upMembers = snapshot.Membership.Members.Where(member => member.Status == PeerStatus.Up).Select(member => member.Record.Id).ToHashSet();
        var waits = PendingClusterTask.FromSnapshot(snapshot).Where(one => LiveTime.Now(time) - one.Since >= MinLoggedWait)
            .SelectMany(one => one.WaitingFor.Except(upMembers).Select(node => (one.What, Node: node)))
            .GroupBy(one => one.What, one => one.Node).ToDictionary(group => group.Key, group => string.Join(", ", group.Distinct().Order()));
        foreach (var (what, nodes) in waits.Where(one => _loggedWaits.GetValueOrDefault(one.Key) != one.Value))
        {
            _loggedWaits[what] = nodes;
            Waits(log, GetTaskName(what), nodes);
        }

        foreach (var what in _loggedWaits.Keys.Where(what => !waits.ContainsKey(what)).ToList())
        {
            _loggedWaits.Remove(what);
            GoesOn(log, GetTaskName(what));
        }
    }

    private void LogPeerChanges(NodeSnapshot snapshot)
    {
        foreach (var member in snapshot.Membership.Members.Where(member => member.Record.Id != snapshot.Self))
        {
            var isDown = member.Status == PeerStatus.Down && member.Record.Phase != MemberPhase.Removed;
            if (isDown && _downPeers.Add(member.Record.Id))
            {
                Down(log, member.Record.Id.Value, HasFallbackNodes(snapshot)
                    ? "Fallback nodes will store writes for that node as hints"
                    : "No fallback node is available, so no hints will be stored. "
                        + "Anti-entropy will update the node when it returns");
            }
            else if (!isDown && _downPeers.Remove(member.Record.Id))
            {
                NoLongerDown(log, member.Record.Id.Value, member.Record.Phase == MemberPhase.Removed
                    ? "is no longer monitored because it is no longer a member"
                    : "is reachable again");
            }
        }
    }

    private void LogReplicaRebuild(NodeSnapshot snapshot)
    {
        var rebuildMessage = NodeHealthSummary.FormatRebuildWarning(snapshot);
        if (rebuildMessage is not null && !_wasRebuilding)
        {
            Filling(log, rebuildMessage);
        }

        _wasRebuilding = rebuildMessage is not null;
    }

    private void LogOverdueHints(NodeSnapshot snapshot)
    {
        var warning = OverdueHintText.Describe(snapshot);
        if (warning is not null && !_hadOverdueHints)
        {
            OverdueHints(log, warning);
        }
        else if (warning is null && _hadOverdueHints)
        {
            OverdueHintsEnded(log, snapshot.Self.Value);
        }

        _hadOverdueHints = warning is not null;
    }

    // The measured offsets vary slightly, so a warning is repeated only when the set of skewed peers changes.
    private void LogClockProblem(NodeSnapshot snapshot)
    {
        var warning = ClockWarnings.Describe(snapshot);
        var skewedPeers = (snapshot.Clocks?.Peers ?? []).Where(clock => clock.IsSkewed()).Select(clock => clock.Peer);
        var problem = warning is null ? null : string.Join(' ', skewedPeers);
        if (problem == _loggedClockProblem)
        {
            return;
        }

        _loggedClockProblem = problem;
        if (warning is null)
        {
            ClockProblemEnded(log, snapshot.Self.Value);
        }
        else
        {
            ClockProblem(log, warning);
        }
    }

    /// <summary>Returns true if more members are up than a key has replicas.</summary>
    private static bool HasFallbackNodes(NodeSnapshot snapshot) => snapshot.Placement is { } placement
        && snapshot.Membership.Members.Count(member => member.Record.IsInCurrentRing && member.Status != PeerStatus.Down) >= placement.Quorum.N;

    [LoggerMessage(Level = LogLevel.Warning, Message = "Node {Node} is down. {Meanwhile}.")]
    private static partial void Down(ILogger log, string node, string meanwhile);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} {Now}")]
    private static partial void NoLongerDown(ILogger log, string node, string now);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Sentence}")]
    private static partial void Filling(ILogger log, string sentence);

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "{What} is waiting for {Nodes}. Start each listed node. "
        + "If a node has failed permanently, use 'admin forget' or 'admin replace'.")]
    private static partial void Waits(ILogger log, string what, string nodes);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void ClockProblem(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} no longer detects a clock problem")]
    private static partial void ClockProblemEnded(ILogger log, string node);

    [LoggerMessage(Level = LogLevel.Information, Message = "{What} is no longer blocked")]
    private static partial void GoesOn(ILogger log, string what);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void CorruptRows(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Warning}")]
    private static partial void OverdueHints(ILogger log, string warning);

    [LoggerMessage(Level = LogLevel.Information, Message = "Node {Node} no longer holds overdue hints")]
    private static partial void OverdueHintsEnded(ILogger log, string node);
}
