using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Adds the fault that declares a crashed node lost, and keeps it attached to its crash.</summary>
internal static class DeclaredLoss
{
    private static readonly TimeSpan MinTimeAfter = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Declares the node of a crash lost as early as possible. That crash then lasts until the end. Adds a crash if
    /// there is none, and lengthens a run that is too short.
    /// </summary>
    public static ScenarioFile AddTo(ScenarioFile file)
    {
        var existing = file.Faults.LastOrDefault(fault =>
            GetCrashedNode(fault) is not null && !FindDeclarations(file, fault.Id).Any());
        var crash = existing is null ? CreateCrash(file) : existing with { For = null };
        file = file with { Faults = existing is null ? file.Faults.Add(crash) : file.Faults.Replace(existing, crash) };

        var node = GetCrashedNode(crash)!.Value;
        var time = crash.EarliestStart!.Value.SinceStart + ForgetFault.GetMinDowntime(file.Cluster);
        var declaration = new PlannedFault(
            FaultTemplates.CreateId(file, "lost"), new FaultStart.At(Instant.After(time)),
            new ForgetFault(node, PickMember(file, node.Value)).ToAction());
        var end = time + MinTimeAfter;
        return file with { Faults = file.Faults.Add(declaration), Until = end > file.Until ? end : file.Until };
    }

    /// <summary>Returns the faults that declare the node of a crash lost while it lasts.</summary>
    public static IEnumerable<PlannedFault> FindDeclarations(ScenarioFile file, string crashId) =>
        from crash in file.Faults
        where crash.Id == crashId && GetCrashedNode(crash) is not null
        let times = FaultTiming.GetTimes(crash, file)
        from fault in file.Faults
        where ForgetFault.Read(fault.What)?.Node == GetCrashedNode(crash)
        let time = FaultTiming.GetTimes(fault, file).Start
        where times.Start <= time && time < times.End
        select fault;

    /// <summary>Returns the crash whose node a setting's path refers to, or null.</summary>
    public static PlannedFault? FindCrash(ScenarioFile file, string path) =>
        file.Faults.FirstOrDefault(fault => path == $"faults.{fault.Id}.crash.node");

    /// <summary>Returns the changes that make the declarations of a crash follow it to another node.</summary>
    public static IEnumerable<(string Path, string Value)> Retarget(ScenarioFile file, PlannedFault crash, string node)
    {
        var via = ScenarioValueFormatter.FormatString(PickMember(file, node).Value);
        return FindDeclarations(file, crash.Id)
            .Select(fault => ($"faults.{fault.Id}.forget", $"{{ node: {node}, via: {via} }}"));
    }

    private static NodeId? GetCrashedNode(PlannedFault fault) =>
        fault is { Start: FaultStart.At, InTurn: null, What: PlannedAction.Crash { Node: NodeSelector.One one } }
            ? one.Node
            : null;

    private static PlannedFault CreateCrash(ScenarioFile file) => new(
        FaultTemplates.CreateId(file, "disk"),
        new FaultStart.At(Instant.After(FaultBars.Snap(file.Until / 6, file.Until))),
        new PlannedAction.Crash(NodeSelector.Named(FaultTemplates.RankNodes(file).First()), CrashLoss.Disk));

    private static NodeId PickMember(ScenarioFile file, string lost) =>
        FaultTemplates.RankNodes(file).FirstOrDefault(node => node.Value != lost, file.Cluster.Nodes[0]);
}
