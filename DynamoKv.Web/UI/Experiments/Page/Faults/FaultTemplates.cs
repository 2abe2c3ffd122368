using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>The faults that the "Add a fault" menu offers. Most start after a third of the run.</summary>
internal static class FaultTemplates
{
    private const int RackCount = 3;
    private const long LowBandwidth = 125_000; // 1 Mbit/s

    private static readonly Latency DefaultServiceTime = Latency.Constant(TimeSpan.FromMilliseconds(1));

    /// <summary>Each fault's name in the menu, and the function that adds it to a scenario.</summary>
    public static ImmutableArray<(string Label, Func<ScenarioFile, ScenarioFile> AddTo)> All { get; } =
    [
        (FaultLaneText.AddCrash, AddCrash),
        (FaultLaneText.AddLostDisk, file => Add(file, "disk", new PlannedAction.Crash(PickNode(file), CrashLoss.Disk))),
        (FaultLaneText.AddPause, AddPause),
        (FaultLaneText.AddRollingRestart, AddRollingRestart),
        (FaultLaneText.AddPartition, AddPartition),
        (FaultLaneText.AddCrashedRack, AddCrashedRack),
        (FaultLaneText.AddSilentRack, AddSilentRack),
        (FaultLaneText.AddSlowNode, AddSlowNode),
        (FaultLaneText.AddLossyLinks, file => Add(file, "loss", new PlannedAction.Link(null, null, Latency.Constant(TimeSpan.Zero), 0.05))),
        (FaultLaneText.AddSlowLinks, file => Add(file, "delay", new PlannedAction.Link(null, null, Latency.Constant(TimeSpan.FromMilliseconds(50))))),
        (FaultLaneText.AddLowBandwidth, AddLowBandwidth),
        (FaultLaneText.AddClockSkew, file => Add(file, "clock", new PlannedAction.Clock(PickNode(file), TimeSpan.FromSeconds(-5)))),
        (FaultLaneText.AddJoin, AddJoin),
        (FaultLaneText.AddLeave, file => Add(file, "leave", new PlannedAction.Leave(PickNode(file)))),
        (FaultLaneText.AddDeclaredLoss, DeclaredLoss.AddTo),
    ];

    /// <summary>Returns the faults with the names that fit a scenario, whose racks may be sites.</summary>
    public static IEnumerable<(string Label, Func<ScenarioFile, ScenarioFile> AddTo)> GetMenu(ScenarioFile file) =>
        All.Select(template => SiteLayout.Count(file) <= 1 ? template
            : template.AddTo == AddCrashedRack ? (FaultLaneText.AddCrashedSite, template.AddTo)
            : template.AddTo == AddSilentRack ? (FaultLaneText.AddSilentSite, template.AddTo)
            : template);

    public static ScenarioFile AddCrash(ScenarioFile file) =>
        Add(file, "crash", new PlannedAction.Crash(PickNode(file), CrashLoss.Unsynced));

    public static ScenarioFile AddPause(ScenarioFile file) =>
        Add(file, "pause", new PlannedAction.Pause(PickNode(file)));

    public static ScenarioFile AddJoin(ScenarioFile file) => AssignRacksToJoins(
        Add(file, "join", new PlannedAction.Do(new JoinAction(ClusterResizer.GetNextName(file), file.Cluster.Tokens)))
            .WithClientsFollowingJoins());

    /// <summary>Returns the name, with a number if another fault already has it.</summary>
    public static string CreateId(ScenarioFile file, string name) => Enumerable.Range(1, file.Faults.Length + 1)
        .Select(number => number == 1 ? name : TextTemplate.Format("{0}{1}", name, number))
        .First(candidate => file.Faults.All(fault => fault.Id != candidate));

    /// <summary>Lists the nodes from the middle of the list, but first those that no fault names.</summary>
    public static IEnumerable<NodeId> RankNodes(ScenarioFile file)
    {
        var (nodes, taken) = (file.Cluster.Nodes, GetTakenNodes(file));
        var middle = nodes.Length / 2;
        return nodes[middle..].Concat(nodes[..middle]).OrderBy(taken.Contains);
    }

    // Downtimes and gaps of equal length take 60% of the run, which is 2 s each for five nodes and 30 s.
    private static ScenarioFile AddRollingRestart(ScenarioFile file)
    {
        var start = FaultBars.Snap(file.Until / 6, file.Until);
        var turns = (2 * file.Cluster.Nodes.Length) - 1;
        var turn = TimeSpan.FromMilliseconds(Math.Ceiling(file.Until.TotalMilliseconds * 0.6 / turns));
        var crash = new PlannedAction.Crash(new NodeSelector.All(), CrashLoss.Unsynced);
        var restart = new PlannedFault(CreateId(file, "restart"), new FaultStart.At(Instant.After(start)), crash);
        return file with { Faults = file.Faults.Add(restart with { For = turn, InTurn = turn }) };
    }

    private static ScenarioFile AddPartition(ScenarioFile file)
    {
        var (nodes, majority) = (file.Cluster.Nodes, Math.Min((file.Cluster.Nodes.Length / 2) + 1, file.Cluster.Nodes.Length - 1));
        return Add(file, "partition", new PlannedAction.Partition([NodeSelector.Named(nodes[..majority]), NodeSelector.Named(nodes[majority..])]));
    }

    private static ScenarioFile AddCrashedRack(ScenarioFile file) =>
        AddRackFault(file, rack => new PlannedAction.Crash(rack, CrashLoss.Unsynced));

    private static ScenarioFile AddSilentRack(ScenarioFile file) => AddRackFault(file, rack => new PlannedAction.Pause(rack));

    private static ScenarioFile AddRackFault(ScenarioFile file, Func<NodeSelector, PlannedAction> createAction)
    {
        var racks = file.Cluster.Racks is [_, ..] known ? known :
        [
            .. file.Cluster.Nodes.Index().GroupBy(one => one.Index % RackCount, one => one.Item)
                .Select(rack => (TextTemplate.Format("rack{0}", rack.Key + 1), rack.ToImmutableArray())),
        ];
        var taken = GetTakenNodes(file);
        var lost = racks.FirstOrDefault(rack => !taken.IsSupersetOf(rack.Value), racks[0]);
        return Add(
            AssignRacksToJoins(file with { Cluster = file.Cluster with { Racks = racks } }),
            SiteLayout.Count(file) > 1 ? "site" : "rack",
            createAction(new NodeSelector.Rack(lost.Name)));
    }

    // A cluster with racks refuses a node without one.
    private static ScenarioFile AssignRacksToJoins(ScenarioFile file)
    {
        return file.Cluster.Racks is [.., var last]
            ? file with { Faults = [.. file.Faults.Select(fault => AssignRack(fault, last.Name))] }
            : file;

        static PlannedFault AssignRack(PlannedFault fault, string rack) =>
            fault.What is PlannedAction.Do { Action: JoinAction { Rack: null } join }
                ? fault with { What = new PlannedAction.Do(join with { Rack = rack }) }
                : fault;
    }

    private static ScenarioFile AddLowBandwidth(ScenarioFile file) => Add(
        file, "bandwidth",
        new PlannedAction.Link(null, PickNode(file), Latency.Constant(TimeSpan.Zero)) { Bandwidth = LowBandwidth });

    // A node with unlimited capacity cannot be several times slower.
    private static ScenarioFile AddSlowNode(ScenarioFile file)
    {
        var service = file.Cluster.Service ?? new ServiceOptions(DefaultServiceTime)
        {
            Background = DefaultedField.GetRowTime(DefaultServiceTime),
        };
        return Add(
            file with { Cluster = file.Cluster with { Service = service } }, "slow",
            new PlannedAction.SlowNode(PickNode(file), Latency.Constant(TimeSpan.Zero)) { Times = 10 });
    }

    private static NodeSelector PickNode(ScenarioFile file) => NodeSelector.Named(RankNodes(file).First());

    // A partition lists every node, so it does not count.
    private static HashSet<NodeId> GetTakenNodes(ScenarioFile file)
    {
        var actions = file.Faults.Select(fault => fault.What).Where(action => action is not PlannedAction.Partition);
        return [.. actions.SelectMany(action => action.Selectors).SelectMany(GetNodes)];

        IEnumerable<NodeId> GetNodes(NodeSelector selector) => selector switch
        {
            NodeSelector.One one => [one.Node],
            NodeSelector.Rack rack => file.Cluster.NodesOf(rack.Name),
            NodeSelector.Several several => several.Parts.SelectMany(GetNodes),
            _ => [],
        };
    }

    private static ScenarioFile Add(ScenarioFile file, string name, PlannedAction action)
    {
        var third = FaultBars.Snap(file.Until / 3, file.Until);
        var added = new PlannedFault(CreateId(file, name), new FaultStart.At(Instant.After(third)), action);
        return file with { Faults = file.Faults.Add(FaultPhrases.IsInstant(added) ? added : added with { For = third }) };
    }
}
