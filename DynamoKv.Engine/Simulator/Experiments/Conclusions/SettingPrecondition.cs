using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Something without which a compared setting has no effect.</summary>
/// <param name="Path">The setting, or the section of settings, that needs it.</param>
/// <param name="Text">A clause such as "hinted handoff needs sloppy quorums".</param>
/// <param name="Purpose">What the setting cannot do without it.</param>
internal sealed record SettingPrecondition(string Path, SettingNeed Need, string Text, string Purpose = "make a difference")
{
    private static readonly SettingPrecondition[] All =
    [
        new("cluster.hints", SettingNeed.SloppyQuorums, "hinted handoff needs sloppy quorums"),
        new("cluster.hints", SettingNeed.Outage, "hinted handoff needs an unreachable replica"),
        new("cluster.quorum.sloppy", SettingNeed.Handoff, "sloppy quorums need hinted handoff"),
        new("cluster.quorum.sloppy", SettingNeed.SpareNode, "sloppy quorums need more than N nodes"),
        new("cluster.quorum.sloppy", SettingNeed.Outage, "sloppy quorums need an unreachable replica"),
        new("cluster.anti_entropy", SettingNeed.Outage, "anti-entropy needs a replica that missed writes"),
        new("cluster.timeout", SettingNeed.Outage, "the timeout needs a replica that does not respond"),
        new("cluster.transfers", SettingNeed.MembershipChange, "the transfer rate needs a join or a leave"),
        new("cluster.buffered_writes", SettingNeed.DiskLatency, "buffered writes need a disk latency", "speed up requests"),
        new("cluster.admission", SettingNeed.LimitedCapacity, "admission control needs limited capacity"),
        new("cluster.admission", SettingNeed.Outage, "admission control needs a fault to recover from"),
        new("cluster.service.background", SettingNeed.Outage, "the time per row needs a fault to recover from"),
        new("workload.retry.budget", SettingNeed.LimitedCapacity, "a retry budget needs frequent timeouts"),
        new("workload.retry", SettingNeed.Outage, "retries need requests that time out"),
        new("faults.crash.lose", SettingNeed.DiskLatency, "losing unsynced writes needs a disk latency"),
        new("faults.clock", SettingNeed.Timestamps, "a clock offset needs last-write-wins timestamps"),
    ];

    /// <summary>Returns the first precondition of a swept field that no cell meets, or null if there is none.</summary>
    public static SettingPrecondition? FindUnmet(string path, IReadOnlyCollection<ScenarioFile> cells) => Array.Find(
        All, one => $"{SettingWords.Generalize(path)}.".StartsWith($"{one.Path}.", StringComparison.Ordinal)
            && !cells.Any(one.IsMet));

    private bool IsMet(ScenarioFile file) => Need switch
    {
        SettingNeed.SloppyQuorums =>
            file.Cluster.Node.Handoff is { } hints && (file.Workload?.Request.IsSloppy ?? hints.IsSloppy),
        SettingNeed.Handoff => file.Cluster.Node.Handoff is not null,
        SettingNeed.SpareNode => file.Cluster.Nodes.Length > file.Cluster.Node.Quorum.N,
        SettingNeed.MembershipChange => HasFault(file, MovesRanges),
        SettingNeed.DiskLatency =>
            !file.Cluster.Disk.CommitLatency.IsZero || HasFault(file, action => action is PlannedAction.SlowDisk),
        SettingNeed.LimitedCapacity => file.Cluster.Service is not null,
        SettingNeed.Timestamps => file.Cluster.Node.VersionMode == VersionMode.LastWriteWins,
        _ => file.Network.Options.Loss > 0 || HasFault(file, action => action is not PlannedAction.Clock),
    };

    private static bool MovesRanges(PlannedAction action) =>
        action is PlannedAction.Leave or PlannedAction.Do { Action: JoinAction or CommandAction };

    private static bool HasFault(ScenarioFile file, Func<PlannedAction, bool> matches) =>
        !file.ManualActions.IsEmpty || file.Faults.Any(fault => matches(fault.What));
}
