using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>
/// Says whether a scenario's settings and faults rule a harm out, and why. Only the settings and faults that are listed
/// here are covered, so anything else, including any new kind of fault, leaves the harm possible.
/// </summary>
internal sealed record HarmGuarantee(bool IsRuledOut, string Reason)
{
    public static HarmGuarantee ForLostWrites(ScenarioFile file)
    {
        var (w, disks) = (file.Cluster.Node.Quorum.W, CountLostDisks(file));
        var rule = $"A write is acknowledged once it is on W = {CountedNoun.Format(w, "disk")}";
        var destroyed = disks == 0 ? "none" : CountedNoun.Format(disks, "disk");
        var risk = FindUncoveredSetting(file) ?? FindUncoveredFault(file) ?? (disks >= w
            ? $"{rule}, and this experiment destroys {destroyed}."
            : FindDurabilityRisk(file, disks));
        return new(risk is null, risk ?? $"{rule}, and this experiment destroys {(disks > 0 ? "only " : "")}{destroyed}.");
    }

    public static HarmGuarantee ForStaleReads(ScenarioFile file)
    {
        var risk = FindOverlapRisk(file) ?? FindUncoveredSetting(file) ?? FindUncoveredFault(file);
        return new(risk is null, risk
            ?? "Quorums are strict and R + W > N, so every read reaches a replica of every acknowledged write.");
    }

    private static int CountLostDisks(ScenarioFile file) => file.Faults.Sum(fault =>
        fault.What is PlannedAction.Crash { Loss: CrashLoss.Disk } crash ? file.Cluster.CountSelected(crash.Node) : 0);

    private static string? FindOverlapRisk(ScenarioFile file) => file.Cluster.Node switch
    {
        { Quorum.Overlaps: false } => "R + W is not greater than N, so a read can miss the replicas that have a write.",
        { Handoff.IsSloppy: true } => "With sloppy quorums, a read and a write can use different nodes.",
        _ when CountLostDisks(file) > 0 => "A replica that lost its disk no longer has the writes that it acknowledged.",
        _ => null,
    };

    private static string? FindDurabilityRisk(ScenarioFile file, int lostDisks)
    {
        if (lostDisks > 0 && file.Faults.Any(fault => fault.What is PlannedAction.Clock))
        {
            return "A node that loses its disk while its clock is wrong can reuse version identifiers.";
        }

        if (file.Cluster.Node.Handoff is not { IsSloppy: true } hints)
        {
            return null;
        }

        var defaults = new HandoffOptions();
        var hasLowLimits = hints.MaxHints < defaults.MaxHints || hints.MaxBytes < defaults.MaxBytes;
        var canExpire = hints.MaxAge <= file.Until + file.Settle;
        return hasLowLimits || canExpire || file.Workload is { ValueBytes: > 0 }
            ? "A sloppy quorum counts hints, and a node drops hints that exceed its age or size limits."
            : lostDisks > 0 ? "A sloppy quorum counts hints, and delivering one can leave a write on fewer than W disks."
            : null;
    }

    private static string? FindUncoveredSetting(ScenarioFile file) => file switch
    {
        { Cluster.Node.VersionMode: VersionMode.LastWriteWins } =>
            "Last-write-wins discards a write if another one has a later timestamp.",
        { Cluster.Node.VersionMode: not VersionMode.Dotted } =>
            "Plain vector clocks can supersede a write that the client never read.",
        { Cluster.Node.BufferedWrites: not null } => "Buffered writes are acknowledged before they reach a disk.",
        { Cluster.Node.Coordinator: CoordinatorChoice.EntryNode } => NotCovered("'coordinator: entry_node'"),
        { ManualActions.IsEmpty: false } => NotCovered("manual actions"),
        { Workload: null or { Script.IsEmpty: false } } => NotCovered("scripts or background clients"),
        _ when file.Workload.Request != RequestOptions.None => NotCovered("requests with their own options"),
        _ => null,
    };

    private static string? FindUncoveredFault(ScenarioFile file) =>
        file.Faults.FirstOrDefault(fault => !IsCovered(fault)) is { } uncovered
            ? NotCovered($"the fault '{uncovered.Id}'")
            : null;

    private static bool IsCovered(PlannedFault fault) => fault.What switch
    {
        PlannedAction.Crash { Loss: CrashLoss.Disk } crash =>
            fault.Start is not FaultStart.Every && crash.Node is { IsLiteral: true } or NodeSelector.Rack,
        PlannedAction.Crash or PlannedAction.Pause or PlannedAction.SlowNode or PlannedAction.SlowDisk => true,
        PlannedAction.Partition or PlannedAction.ShapedPartition or PlannedAction.Cut or PlannedAction.Link => true,

        // A larger error could make hints expire.
        PlannedAction.Clock clock => clock.DriftPpm == 0 && clock.Offset.Duration() <= TimeSpan.FromMinutes(1),
        _ => false,
    };

    private static string NotCovered(string what) => $"The table's guarantees do not cover {what}.";
}
