using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Experiments.Impact;

/// <summary>
/// Says whether a scenario's settings and faults rule a harm out, and why. Only the settings and faults that are listed
/// here are covered, so anything else, including any new kind of fault, leaves the harm possible.
/// </summary>
/// <remarks>
/// Every case needs dotted version vectors, unbuffered writes, a coordinator other than the entry node, and a workload
/// without a script or request options. Crashes, pauses, network faults, slow nodes, slow disks and clock offsets of up
/// to a minute are covered, but not a lost disk together with a wrong clock.
/// </remarks>
internal sealed record HarmGuarantee(bool IsRuledOut, string Reason)
{
    private const int MaxGeneratedTextBytes = 32;

    /// <summary>The exception of the manual that allows the harm. Null if it is ruled out or not covered.</summary>
    public Exemption? Exemption { get; private init; }

    public static HarmGuarantee ForLostWrites(ScenarioFile file)
    {
        var (w, disks) = (file.Cluster.Node.Quorum.W, CountLostDisks(file));
        var rule = $"A write is acknowledged once it is on W = {CountedNoun.Format(w, "disk")}";
        var destroyed = disks == 0 ? "none" : CountedNoun.Format(disks, "disk");
        var only = disks > 0 ? "only " : "";
        return FindUncoveredSetting(file)
            ?? FindUncoveredFault(file)
            ?? (disks >= w ? Allow(Exemption.LostDisks, $"{rule}, and this experiment destroys {destroyed}.") : null)
            ?? FindClockRisk(file)
            ?? FindHintRisk(file)
            ?? FindDeleteRisk(file)
            ?? RuleOut($"{rule}, and this experiment destroys {only}{destroyed}.{DescribeHintLimits(file)}");
    }

    public static HarmGuarantee ForStaleReads(ScenarioFile file) =>
        FindOverlapRisk(file)
        ?? FindUncoveredSetting(file)
        ?? FindUncoveredFault(file)
        ?? FindClockRisk(file)
        ?? RuleOut("Quorums are strict and R + W > N, so every read reaches a replica of every acknowledged write.");

    public static bool HasDeletes(ScenarioFile file) => file.Workload is { } workload
        && (workload.Mix.Delete > 0 || workload.Script.Any(step => step.Ask is ScriptOperation.Delete));

    public static bool HasSets(ScenarioFile file) => file.Workload is { } workload
        && (workload.Puts == PutMode.AddToSet || workload.Script.Any(step => step.Ask is ScriptOperation.Add));

    /// <summary>Returns why a read quorum can miss an acknowledged write, or null if it cannot.</summary>
    public static HarmGuarantee? FindOverlapRisk(ScenarioFile file)
    {
        const string LostDisk = "A replica that lost its disk no longer has the writes that it acknowledged.";

        var (node, disks) = (file.Cluster.Node, CountLostDisks(file));
        var rebuilds = node.AntiEntropy is not null && Has(file, ProtocolFeatures.ReplicaRebuild);
        return node switch
        {
            { Quorum.Overlaps: false } => Allow(
                Exemption.WeakQuorums,
                "R + W is not greater than N, so a read can miss the replicas that have a write."),
            { Handoff.IsSloppy: true } =>
                Allow(Exemption.WeakQuorums, "With sloppy quorums, a read and a write can use different nodes."),
            _ when disks >= node.Quorum.W => Allow(Exemption.LostDisks, LostDisk),
            _ when disks > 0 && !rebuilds => Allow(Exemption.UndetectedLoss, LostDisk),
            _ => null,
        };
    }

    // A delete is as durable as a put for as long as its tombstone exists.
    private static HarmGuarantee? FindDeleteRisk(ScenarioFile file)
    {
        if (!HasDeletes(file))
        {
            return null;
        }

        return HasSets(file) ? NotCovered("deletes of sets")
            : file.Cluster.Node.Reaping?.Grace <= GetGreatestAge(file)
                ? NotCovered("deletes whose tombstones are reaped")
            : null;
    }

    private static int CountLostDisks(ScenarioFile file) => file.Faults.Sum(fault =>
        fault.What is PlannedAction.Crash { Loss: CrashLoss.Disk } crash ? file.Cluster.CountSelected(crash.Node) : 0);

    private static bool Has(ScenarioFile file, ProtocolFeatures feature) =>
        file.Cluster.Features.ApplyTo(file.Cluster.Profile).Has(feature);

    private static HarmGuarantee? FindClockRisk(ScenarioFile file) =>
        CountLostDisks(file) > 0 && file.Faults.Any(fault => fault.What is PlannedAction.Clock)
            ? Allow(
                Exemption.WrongClock,
                "A node that loses its disk while its clock is wrong can reuse version identifiers.")
            : null;

    private static HandoffOptions? FindUnsafeHints(ScenarioFile file) =>
        file.Cluster.Node.Handoff is { IsSloppy: true } hints && !Has(file, ProtocolFeatures.SafeHints) ? hints : null;

    private static HarmGuarantee? FindHintRisk(ScenarioFile file) => FindUnsafeHints(file) switch
    {
        null => null,
        var hints when hints.MaxAge <= GetGreatestAge(file) => Allow(
            Exemption.UnsafeHints,
            $"A sloppy quorum counts hints, and this profile drops a hint after {FormatLifetime(hints)}."),
        var hints when CanOverflow(file, hints) => Allow(
            Exemption.UnsafeHints,
            "A sloppy quorum counts hints, and this profile drops hints that exceed a node's size limits."),
        _ when CountLostDisks(file) > 0 => Allow(
            Exemption.UnsafeHints,
            "This profile counts both a slow replica and its hint toward W, so a write can end on fewer than W disks."),
        _ => null,
    };

    private static string DescribeHintLimits(ScenarioFile file) => FindUnsafeHints(file) is { } hints
        ? $" It also ends before a hint expires, after {FormatLifetime(hints)}. A longer outage can lose writes."
        : "";

    private static string FormatLifetime(HandoffOptions hints) => hints.MaxAge.Ticks % TimeSpan.TicksPerMinute == 0
        ? CountedNoun.Format((long)hints.MaxAge.TotalMinutes, "minute")
        : ScenarioValueFormatter.FormatDuration(hints.MaxAge);

    // A hint or tombstone seems older if it is stored while the clock is behind, or checked while the clock is ahead.
    private static TimeSpan GetGreatestAge(ScenarioFile file)
    {
        var offsets = file.Faults.Select(fault => fault.What).OfType<PlannedAction.Clock>();
        var clockError = TimeSpan.FromTicks(offsets.Sum(clock => clock.Offset.Duration().Ticks));
        return file.Until + file.Settle + clockError;
    }

    // A node has at most one hint for each target and key. The values of a set have no size limit.
    private static bool CanOverflow(ScenarioFile file, HandoffOptions hints)
    {
        var workload = file.Workload!;
        var keys = workload.Keys.Names.IsEmpty ? workload.Keys.Count : workload.Keys.Names.Length;
        var valueBytes = Math.Max(workload.ValueBytes, GetLongestBytes(workload.Values));
        var hintBytes = GetLongestBytes(workload.Keys.Names) + ((double)file.Cluster.Node.MaxSiblings * valueBytes);
        return keys > hints.MaxHints || keys * hintBytes > hints.MaxBytes || workload.Puts == PutMode.AddToSet;
    }

    private static int GetLongestBytes(ImmutableArray<string> texts) =>
        texts.IsEmpty ? MaxGeneratedTextBytes : texts.Max(Encoding.UTF8.GetByteCount);

    private static HarmGuarantee? FindUncoveredSetting(ScenarioFile file) => file switch
    {
        { Cluster.Node.VersionMode: VersionMode.LastWriteWins } => Allow(
            Exemption.SimulatorSettings, "Last-write-wins discards a write if another one has a later timestamp."),
        { Cluster.Node.VersionMode: not VersionMode.Dotted } => Allow(
            Exemption.SimulatorSettings, "Plain vector clocks can supersede a write that the client never read."),
        { Cluster.Node.BufferedWrites: not null } =>
            Allow(Exemption.SimulatorSettings, "Buffered writes are acknowledged before they reach a disk."),
        { Cluster.Node.Coordinator: CoordinatorChoice.EntryNode } => NotCovered("'coordinator: entry_node'"),
        { ManualActions.IsEmpty: false } => NotCovered("manual actions"),
        { Workload: null or { Script.IsEmpty: false } } => NotCovered("scripts or background clients"),
        _ when file.Workload.Request != RequestOptions.None => NotCovered("requests with their own options"),
        _ => null,
    };

    private static HarmGuarantee? FindUncoveredFault(ScenarioFile file) =>
        file.Faults.FirstOrDefault(fault => !IsCovered(fault)) is { } uncovered
            ? NotCovered($"the fault '{uncovered.Id}'")
            : null;

    private static bool IsCovered(PlannedFault fault) => fault.What switch
    {
        PlannedAction.Crash { Loss: CrashLoss.Disk } crash =>
            fault.Start is not FaultStart.Every && crash.Node is { IsLiteral: true } or NodeSelector.Rack,
        PlannedAction.Crash or PlannedAction.Pause or PlannedAction.SlowNode or PlannedAction.SlowDisk => true,
        PlannedAction.Partition or PlannedAction.ShapedPartition or PlannedAction.Cut or PlannedAction.Link => true,
        PlannedAction.Clock clock => clock.DriftPpm == 0 && clock.Offset.Duration() <= TimeSpan.FromMinutes(1),
        _ => false,
    };

    private static HarmGuarantee RuleOut(string reason) => new(IsRuledOut: true, reason);

    private static HarmGuarantee Allow(Exemption exemption, string reason) =>
        new(IsRuledOut: false, reason) { Exemption = exemption };

    private static HarmGuarantee NotCovered(string what) =>
        new(IsRuledOut: false, $"The table's guarantees do not cover {what}.");
}
