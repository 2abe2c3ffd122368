// The syntax of fault actions in a scenario file.
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>The keyword, description and parser of one fault action.</summary>
internal sealed record FaultActionDefinition(string Name, string Summary, ScenarioValueCodec<PlannedAction> Codec);

/// <summary>Defines the syntax of the actions that a fault can take, such as "partition" and "crash".</summary>
internal static class FaultActionGrammar
{
    private const string RollbackSummary = "Takes a snapshot of each node's disk. When the fault ends, the node "
        + "restarts from the snapshot. Only the production profile detects the rollback.";

    private const string ForgetSummary = "Declares a crashed node lost, as `admin forget` does. Other nodes take over "
        + "its keys. The crash must have lasted 15 gossip rounds, or a few more in a large cluster.";

    private static readonly MappingFieldFactory<FaultArguments> ArgumentFields = new(new FaultArguments());
    private static readonly FaultParameterGrammar<FaultArguments> FaultDetailFields = new(ArgumentFields);

    private static MappingField<FaultArguments> NodeSelectorField(bool isRequired = true, string summary = "Nodes that the action applies to.") =>
        ArgumentFields.Define<NodeSelector>("node", summary, NodeSelectorCodec.Instance, draft => draft.TargetNodes!, (draft, node) => draft with { TargetNodes = node }, isRequired);

    public static ImmutableArray<FaultActionDefinition> All { get; } =
    [
        DefineAction("partition", "Partitions the network. Specify `groups` or `shape`.", CreatePartitionCodec(), BuildPartitionAction),
        DefineAction("cut", "Drops messages in one direction, between nodes or between clients and nodes.",
            CreateLinkCodec("faults.cut", "Drops messages in one direction, between nodes or between clients and nodes.", isRequired: true),
            draft => new PlannedAction.Cut(draft.From!, draft.To!)),
        DefineAction("link", "Delays, drops or duplicates messages between nodes, or limits their bandwidth. If `from` or `to` is omitted, it matches every node.",
            CreateLinkCodec("faults.link", "Delays, drops or duplicates messages between nodes, or limits their bandwidth. If `from` or `to` is omitted, it matches every node.",
                isRequired: false, FaultDetailFields.LinkFields),
            draft => new PlannedAction.Link(draft.From, draft.To, draft.Delay, draft.LossRate, draft.DuplicationRate)
            {
                Bandwidth = draft.Bandwidth,
            }),
        DefineAction("crash", "Crashes nodes. They restart when the fault ends.",
            CreateCodec(
                "faults.crash", "Crashes nodes. They restart when the fault ends.", NodeSelectorField(),
                FaultDetailFields.DataLossField),
            draft => new PlannedAction.Crash(draft.TargetNodes!, draft.DataLoss)),
        DefineAction("pause", "Pauses nodes. Incoming messages are queued.", CreateCodec("faults.pause", "Pauses nodes. Incoming messages are queued.",
            NodeSelectorField()), draft => new PlannedAction.Pause(draft.TargetNodes!)),
        DefineAction("slow", "Slows request processing. The node still responds to gossip normally.",
            CreateCodec("faults.slow", "Slows request processing. Specify `by`, `times` or both.",
                [NodeSelectorField(), .. FaultDetailFields.SlowFields]),
            draft => draft.ValidateSlowFields() is { } problem
                ? ConversionResult<PlannedAction>.Failure(problem)
                : new PlannedAction.SlowNode(draft.TargetNodes!, draft.SlowDelay) { Times = draft.Times }),
        DefineAction("clock", "Skews the clocks of nodes. Client clocks are not simulated, because coordinators assign all timestamps.",
            CreateCodec("faults.clock", "Skews node clocks.", [NodeSelectorField(), .. FaultDetailFields.ClockFields]),
            draft => new PlannedAction.Clock(draft.TargetNodes!, draft.ClockOffset, draft.ClockDriftPpm)),
        DefineAction("disk", "Injects a disk fault. Specify exactly one of `full`, `slow`, `fail_commit` or `bitflip`.", CreateDiskCodec(), BuildDiskAction),
        DefineAction("rollback", RollbackSummary, CreateCodec("faults.rollback", RollbackSummary, NodeSelectorField()),
            draft => new PlannedAction.Rollback(draft.TargetNodes!)),
        DefineAction("join", "Adds a node to the cluster. In `faults`, waits for any other membership change.",
            CreateCodec("faults.join", "Adds a node to the cluster.",
                [ArgumentFields.Define(
                        "node", "Name of the new node.", ScalarCodecs.Text, draft => draft.Name,
                        (draft, name) => draft with { Name = name }, isRequired: true),
                    .. FaultDetailFields.JoinFields]),
            draft => new PlannedAction.Do(new JoinAction(new NodeId(draft.Name), draft.Tokens, draft.Rack))),
        DefineAction("leave", "Decommissions nodes. In `faults`, each waits for any other membership change.",
            CreateCodec("faults.leave", "Decommissions nodes.", NodeSelectorField()),
            draft => new PlannedAction.Leave(draft.TargetNodes!)),
        DefineAction("forget", ForgetSummary,
            CreateCodec("faults.forget", ForgetSummary,
                ArgumentFields.Define("node", "Node that is lost.", ScalarCodecs.Text, draft => draft.Name,
                    (draft, name) => draft with { Name = name }, isRequired: true),
                ArgumentFields.Define("via", "Member that receives the command.", ScalarCodecs.Text, draft => draft.Via,
                    (draft, via) => draft with { Via = via }, isRequired: true)),
            draft => new ForgetFault(new NodeId(draft.Name), new NodeId(draft.Via)).ToAction()),
    ];

    /// <summary>The actions of a fault that is injected by hand, which has the "forget" command instead.</summary>
    public static ImmutableArray<FaultActionDefinition> Manual { get; } = All.RemoveAll(one => one.Name == "forget");

    private static FaultActionDefinition DefineAction(string name, string summary, MappingCodec<FaultArguments> map, Func<FaultArguments, ConversionResult<PlannedAction>> make) =>
        new(name, summary, new ConvertingCodec<FaultArguments, PlannedAction>(map, make, _ => ""));

    private static FaultActionDefinition DefineAction(string name, string summary, MappingCodec<FaultArguments> map, Func<FaultArguments, PlannedAction> make) =>
        DefineAction(name, summary, map, draft => (ConversionResult<PlannedAction>)make(draft));

    private static MappingCodec<FaultArguments> CreateCodec(string title, string summary, params MappingField<FaultArguments>[] fields) =>
        new(title, summary, ArgumentFields.Defaults, fields);

    private static MappingCodec<FaultArguments> CreateLinkCodec(string title, string summary, bool isRequired, params MappingField<FaultArguments>[] extraFields) => CreateCodec(
        title, summary,
        [
            ArgumentFields.Define<NodeSelector>("from", "Senders of the affected messages.", NodeSelectorCodec.Instance, draft => draft.From!, (draft, from) => draft with { From = from }, isRequired),
            ArgumentFields.Define<NodeSelector>("to", "Receivers of the affected messages.", NodeSelectorCodec.Instance, draft => draft.To!, (draft, to) => draft with { To = to }, isRequired),
            .. extraFields,
        ]);

    private static MappingCodec<FaultArguments> CreatePartitionCodec() => CreateCodec(
        "faults.partition", "Partitions the network. Specify `groups` or `shape`.",
        ArgumentFields.Define("groups", "Groups of nodes that cannot reach each other, such as `[[A, B], [C]]`. Nodes that are not listed can still reach every node.",
            new ListCodec<NodeSelector>(NodeSelectorCodec.Instance), draft => draft.Groups,
            (draft, groups) => draft with { Groups = groups }),
        ArgumentFields.DefineOptional("shape", "Predefined layout of the network partition. Nodes are assigned to its groups at random.",
            ScalarCodecs.Choice([.. Enum.GetValues<PartitionShape>().Select(shape => (PartitionShapes.NameOf(shape), shape))]),
            draft => draft.Shape, (draft, shape) => draft with { Shape = shape }),
        NodeSelectorField(isRequired: false, "With `shape: isolate`, the node to isolate. With `shape: bridge`, the node that can still reach both sides."));

    private static ConversionResult<PlannedAction> BuildPartitionAction(FaultArguments draft) => draft switch
    {
        { Shape: { } shape, Groups.IsEmpty: true } => new PlannedAction.ShapedPartition(shape, draft.TargetNodes),
        { Shape: null, TargetNodes: null, Groups.IsEmpty: false } => new PlannedAction.Partition(draft.Groups),
        _ => ConversionResult<PlannedAction>.Failure("A partition must have either 'groups' or 'shape'. 'node' applies only to the shapes isolate and bridge."),
    };

    private static MappingCodec<FaultArguments> CreateDiskCodec()
    {
        var flips = new MappingFieldFactory<BitFlipArguments>(new BitFlipArguments(1, null));
        return CreateCodec(
            "faults.disk", "Injects a disk fault. Specify exactly one of `full`, `slow`, `fail_commit` or `bitflip`.",
            [
                NodeSelectorField(), .. FaultDetailFields.DiskFields,
                ArgumentFields.Define<BitFlipArguments>("bitflip", "Corrupts stored rows.",
                    new MappingCodec<BitFlipArguments>(
                        "faults.disk.bitflip", "Corrupts stored rows.", flips.Defaults,
                        flips.Define("keys", "Number of random rows to corrupt.", ScalarCodecs.Integer(1, 1_000_000), x => x.RowCount, (x, rows) => x with { RowCount = rows }),
                        flips.DefineOptional("key", "Key whose stored row is corrupted.", NameCodecs.Key, x => x.Key, (x, key) => x with { Key = key })),
                    draft => draft.BitFlip!, (draft, flip) => draft with { BitFlip = flip }),
            ]);
    }

    private static ConversionResult<PlannedAction> BuildDiskAction(FaultArguments draft) => draft switch
    {
        { IsDiskFull: true, ExtraLatency: null, FailsNextCommit: false, BitFlip: null } => new PlannedAction.FullDisk(draft.TargetNodes!),
        { IsDiskFull: false, ExtraLatency: { } slow, FailsNextCommit: false, BitFlip: null } => new PlannedAction.SlowDisk(draft.TargetNodes!, slow),
        { IsDiskFull: false, ExtraLatency: null, FailsNextCommit: true, BitFlip: null } => new PlannedAction.FailCommit(draft.TargetNodes!),
        { IsDiskFull: false, ExtraLatency: null, FailsNextCommit: false, BitFlip: { } flips } => new PlannedAction.BitFlip(draft.TargetNodes!, flips.RowCount, flips.Key),
        _ => ConversionResult<PlannedAction>.Failure(FaultParameters.InvalidDiskFaultMessage),
    };

    private sealed record BitFlipArguments(int RowCount, Key? Key);

    private sealed record FaultArguments : FaultParameters
    {
        public NodeSelector? TargetNodes { get; init; }

        public NodeSelector? From { get; init; }

        public NodeSelector? To { get; init; }

        public ImmutableArray<NodeSelector> Groups { get; init; } = [];

        public PartitionShape? Shape { get; init; }

        public BitFlipArguments? BitFlip { get; init; }

        public string Name { get; init; } = "";

        public string Via { get; init; } = "";
    }
}
