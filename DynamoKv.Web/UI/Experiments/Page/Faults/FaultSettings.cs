using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>The fields of a fault that its form shows.</summary>
internal static class FaultSettings
{
    private const int MaxListedNodes = 9;

    private static readonly double[] DurationFactors = [0.2, 0.5, 1, 1.5];

    /// <summary>Returns the fields that set when the fault starts and how long it lasts.</summary>
    public static ExperimentSetting[] GetTimes(PlannedFault fault)
    {
        var start = new ExperimentSetting($"faults.{fault.Id}.at", FaultLaneText.FaultStart, "0ms");
        return FaultPhrases.IsInstant(fault) ? [start] : [start, GetDuration(fault)];
    }

    /// <summary>Returns the fault's target, followed by the fields that set its strength.</summary>
    public static IEnumerable<ExperimentSetting> GetFields(PlannedFault fault, ScenarioFile file)
    {
        string[] targets = [.. file.Cluster.Nodes.Take(MaxListedNodes).Select(node => node.Value), .. file.Cluster.Racks.Select(rack => rack.Name)];
        targets = fault.InTurn is null ? targets : ["all", .. targets];
        var nodeLabel = SiteLayout.Count(file) > 1 ? FaultLaneText.NodeOrSite : FaultLaneText.FaultNode;
        ExperimentSetting Target(string field, string label) =>
            new($"faults.{fault.Id}.{field}", label, "all", [.. targets.Select(ScenarioValueFormatter.FormatString)]);

        ExperimentSetting[] target = fault.What switch
        {
            PlannedAction.Crash => [Target("crash.node", nodeLabel)],
            PlannedAction.Pause => [Target("pause.node", nodeLabel)],
            PlannedAction.SlowNode => [Target("slow.node", nodeLabel)],
            PlannedAction.Clock => [Target("clock.node", nodeLabel)],
            PlannedAction.Leave => [Target("leave.node", nodeLabel)],
            PlannedAction.Link when Target("link.to", FaultLaneText.LinkTarget) is var to => [to with { Options = ["all", .. to.Options] }],
            _ => [],
        };
        return [.. GetGap(fault), .. target, .. GetStrengths(fault)];
    }

    /// <summary>Returns the fields that the Compare menu offers. Their labels name the fault.</summary>
    public static IEnumerable<ExperimentSetting> GetComparable(PlannedFault fault, ScenarioFile file)
    {
        var durations = fault is { InTurn: not null, For: { } downtime }
            ? [downtime / 4, downtime / 2, downtime]
            : DurationFactors.Select(factor => FaultBars.Snap(file.Until / 3 * factor, file.Until));
        ExperimentSetting[] duration = fault.Start is not FaultStart.At || FaultPhrases.IsInstant(fault) ? [] :
        [
            GetDuration(fault) with
            {
                Label = FaultLaneText.FaultDurationNoun,
                Options = [.. durations.Select(ScenarioValueFormatter.FormatDuration)],
            },
        ];
        return duration.Concat(GetGap(fault)).Concat(GetStrengths(fault))
            .Select(setting => setting with { Label = TextTemplate.Format(FaultLaneText.FieldOfFault, fault.Id, setting.Label.ToLowerInvariant()) });
    }

    private static ExperimentSetting GetDuration(PlannedFault fault) => new(
        $"faults.{fault.Id}.for", fault.InTurn is null ? FaultLaneText.FaultDuration : FaultLaneText.TimePerNode, "")
    {
        Formatter = value => value.Length == 0 ? FaultLaneText.UntilEnd : ValueWords.SpaceUnit(value),
    };

    private static ExperimentSetting[] GetGap(PlannedFault fault) => fault.InTurn is null
        ? []
        : [new($"faults.{fault.Id}.in_turn", FaultLaneText.TimeBetweenNodes, "0ms", "0ms", "500ms", "2s")];

    private static ExperimentSetting[] GetStrengths(PlannedFault fault)
    {
        var path = $"faults.{fault.Id}";
        return fault.What switch
        {
            PlannedAction.Crash =>
            [
                ExperimentSetting.CreateChoice(
                    $"{path}.crash.lose", FaultLaneText.Loses, "unsynced", "memory", "unsynced", "disk"),
            ],
            PlannedAction.SlowNode { Times: not null } =>
                [new($"{path}.slow.times", FaultLaneText.Slowdown, "1", "2", "10", "50")],
            PlannedAction.SlowNode => [CreateDelay($"{path}.slow.by")],
            PlannedAction.Link { Bandwidth: not null } =>
                [new($"{path}.link.bandwidth", FaultLaneText.LinkBandwidth, "", "100kbit/s", "1Mbit/s", "10Mbit/s")],
            PlannedAction.Link =>
            [
                ExperimentSettings.Loss with { Path = $"{path}.link.loss" },
                CreateDelay($"{path}.link.delay"),
            ],
            PlannedAction.Clock =>
                [new($"{path}.clock.offset", FaultLaneText.Offset, "0ms", "-5s", "-100ms", "100ms", "5s")],
            _ => [],
        };
    }

    private static ExperimentSetting CreateDelay(string path) => new(path, FaultLaneText.AddedDelay, "0ms", "0ms", "10ms", "50ms", "200ms");
}
