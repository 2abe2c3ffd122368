using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "by_hand" section, which records manual actions on named nodes.</summary>
internal static class ManualActionGrammar
{
    private static readonly MappingFieldFactory<ActionEntry> EntryFields = new(new ActionEntry());
    private static readonly MappingFieldFactory<ActionArguments> ArgumentFields = new(new ActionArguments());
    private static readonly FaultParameterGrammar<ActionArguments> FaultDetailFields = new(ArgumentFields);

    public static ScenarioValueCodec<ManualAction> Action { get; } = new ConvertingCodec<ActionEntry, ManualAction>(
        new MappingCodec<ActionEntry>(
            "by_hand", "Each entry is one manual action. Nodes are given by name, not by selector.", EntryFields.Defaults,
            [
                EntryFields.Define("at", "Time of the action.", ScalarCodecs.Duration, line => line.At, (line, at) => line with { At = at }, isRequired: true),
                EntryFields.DefineOptional("step", "Number of the simulator step after which the action runs. Defaults to the last step at the time `at`. Remove this field if you change `at`.",
                    ScalarCodecs.LongInteger(0, long.MaxValue), line => line.Step, (line, step) => line with { Step = step }),
                FaultIdField,
                ActionField("fault", "Injects a fault. By default, it starts immediately and lasts until it is healed.",
                    new ConvertingCodec<PlannedFault, ScenarioAction>(FaultGrammar.ManualFault, fault => new PlanFaultAction(fault), _ => "")),
                .. RequestGrammar.All.Select(request => ActionField(request.Name, request.Summary, request.Shape)),
                .. ClusterActions,
                .. TestClusterActions,
            ]),
        BuildAction,
        hand => hand.ToScenarioLine());

    /// <summary>A cluster action without a timestamp, as used by lessons.</summary>
    public static ConvertingCodec<ActionEntry, ScenarioAction> UntimedAction { get; } = new(
        new MappingCodec<ActionEntry>("act", "One action on the cluster.", EntryFields.Defaults, [FaultIdField, .. ClusterActions]),
        line => BuildAction(line) is { Error: null, Value: { } done }
            ? done.Action
            : ConversionResult<ScenarioAction>.Failure("Specify exactly one action: a fault, heal, crash, restart, pause, resume, start, join, leave or command."),
        action => action.ToScenarioLine());

    private static MappingField<ActionEntry> FaultIdField =>
        EntryFields.Define<string>("id", "Name of the injected fault. A later `heal` action refers to the fault by this name.",
            ScalarCodecs.Text, line => line.Id!, (line, id) => line with { Id = id });

    private static IEnumerable<MappingField<ActionEntry>> ClusterActions =>
        [ActionField("command", "Sends an admin command to a node.", CommandGrammar.Command), .. FaultActions,
            .. LifecycleActions, .. MessageActions];

    private static IEnumerable<MappingField<ActionEntry>> FaultActions =>
    [
        DefineFault("partition", "Partitions the network. Specify `groups` or `cuts`.",
            [
                ArgumentFields.Define("groups", "Groups of nodes that cannot reach each other, such as `[[A, B], [C]]`. Nodes that are not listed can still reach every node.",
                    new ListCodec<ImmutableArray<NodeId>>(NameCodecs.NodeList), x => x.Groups,
                    (x, groups) => x with { Groups = groups }),
                ArgumentFields.Define("name", "Display name of a partition that is defined with `cuts`.", ScalarCodecs.Text, x => x.Name, (x, name) => x with { Name = name }),
                ArgumentFields.Define("cuts", "Links to block, each in one direction. All are blocked and healed together.",
                    new ListCodec<LinkBarrier>(CreateBarrierCodec()), x => x.Cuts, (x, cuts) => x with { Cuts = cuts }),
            ],
            (id, x) => x.Cuts.IsEmpty ? new PartitionAction(id, x.Groups) : new CutsAction(id, x.Name, x.Cuts)),
        DefineFault("cut", "Drops messages in one direction.", [NodeField("from", x => x.Sender, (x, node) => x with { Sender = node }, isRequired: true), ReceiversField(NameCodecs.NodeList)],
            (id, x) => new CutAction(id, x.Sender!.Value, x.Receivers)),
        DefineFault("link", "Delays, drops or duplicates messages between nodes, or limits their bandwidth. If `from` or `to` is omitted, it matches every node.",
            [NodeField("from", x => x.Sender, (x, node) => x with { Sender = node }), NodeField("to", x => x.Receiver, (x, node) => x with { Receiver = node }), .. FaultDetailFields.LinkFields],
            (id, x) => new LinkAction(id, x.Sender, x.Receiver, x.Delay, x.LossRate, x.DuplicationRate) { Bandwidth = x.Bandwidth }),
        DefineFault("client_cut", "Drops messages between clients and nodes.",
            [
                ArgumentFields.Define("clients", "Clients whose messages are dropped. Defaults to all clients.",
                    new ListCodec<string>(ScalarCodecs.Text), x => x.Clients, (x, clients) => x with { Clients = clients }),
                ArgumentFields.Define("nodes", "Nodes that the clients are cut off from.",
                    NameCodecs.NodeList, x => x.Receivers, (x, nodes) => x with { Receivers = nodes }, isRequired: true),
                ArgumentFields.Define("answers", "Whether to drop the nodes' responses instead of the clients' requests.",
                    ScalarCodecs.Boolean, x => x.DropsResponses, (x, answers) => x with { DropsResponses = answers }),
            ],
            (id, x) => new ClientCutAction(id, x.Clients, x.Receivers, x.DropsResponses)),
        DefineFault("slow", "Slows request processing. Specify `by`, `times` or both.",
            [TargetNodeField, .. FaultDetailFields.SlowFields],
            (id, x) => x.ValidateSlowFields() is { } problem
                ? throw new ArgumentException(problem)
                : new SlowNodeAction(id, x.TargetNode!.Value, x.SlowDelay) { Times = x.Times }),
        DefineFault("clock", "Skews a node's clock.", [TargetNodeField, .. FaultDetailFields.ClockFields], (id, x) => new ClockAction(id, x.TargetNode!.Value, x.ClockOffset, x.ClockDriftPpm)),
        DefineFault("disk", "Injects a disk fault. Specify exactly one of `full`, `slow`, `fail_commit` or `bitflip`.",
            [TargetNodeField, .. FaultDetailFields.DiskFields,
                ArgumentFields.DefineOptional(
                    "bitflip", "Key whose stored row is corrupted.", NameCodecs.Key, x => x.BitFlipKey,
                    (x, key) => x with { BitFlipKey = key })],
            CreateDiskAction),
    ];

    private static IEnumerable<MappingField<ActionEntry>> LifecycleActions =>
    [
        DefineAction("heal", "Heals a fault.", [ArgumentFields.Define("fault", "ID of the fault.",
            ScalarCodecs.Text, x => x.Name, (x, name) => x with { Name = name }, isRequired: true)], x => new HealAction(x.Name)),
        DefineAction("crash", "Crashes a node.", [TargetNodeField, FaultDetailFields.DataLossField], x => new CrashAction(x.TargetNode!.Value, x.DataLoss)),
        DefineAction("restart", "Restarts a node with the data on its disk.", [TargetNodeField], x => new RestartAction(x.TargetNode!.Value)),
        DefineAction("pause", "Pauses a node.", [TargetNodeField], x => new PauseAction(x.TargetNode!.Value)),
        DefineAction("resume", "Resumes a paused node.", [TargetNodeField], x => new ResumeAction(x.TargetNode!.Value)),
        DefineAction("start", "Starts a node that is not yet a member.", [TargetNodeField], x => new StartNodeAction(x.TargetNode!.Value)),
        DefineAction("join", "Adds a node to the cluster.", [TargetNodeField, .. FaultDetailFields.JoinFields], x => new JoinAction(x.TargetNode!.Value, x.Tokens, x.Rack)),
        DefineAction("leave", "Decommissions a node.", [TargetNodeField], x => new LeaveAction(x.TargetNode!.Value)),
        DefineAction("load", "Changes the rate of the `background` workload.",
            [
                ArgumentFields.Define("rate", "Requests per second. 0 stops the workload.",
                    ScalarCodecs.Rate, x => x.Rate, (x, rate) => x with { Rate = rate }, isRequired: true),
            ],
            x => new LoadAction(x.Rate)),
    ];

    private static IEnumerable<MappingField<ActionEntry>> MessageActions =>
    [
        DefineAction("deliver_message", "Delivers an in-flight message immediately.", [MessageIdField], x => new DeliverMessageAction(x.MessageId)),
        DefineAction("drop_message", "Drops an in-flight message.", [MessageIdField], x => new DropMessageAction(x.MessageId)),
        DefineAction("delay_message", "Delays an in-flight message.",
            [MessageIdField, ArgumentFields.Define("by", "Additional delay.",
                ScalarCodecs.Duration, x => x.ExtraDelay, (x, by) => x with { ExtraDelay = by }, isRequired: true)], x => new DelayMessageAction(x.MessageId, x.ExtraDelay)),
        DefineAction("duplicate_message", "Duplicates an in-flight message.", [MessageIdField], x => new DuplicateMessageAction(x.MessageId)),
    ];

    private static IEnumerable<MappingField<ActionEntry>> TestClusterActions =>
    [
        DefineAction("disconnect", "Closes the connections of a client's `by_hand` requests.",
            [
                ArgumentFields.Define("client", "Name of the client.",
                    ScalarCodecs.Text, x => x.Name, (x, name) => x with { Name = name }, isRequired: true),
                ArgumentFields.Define("on_response", "Whether to wait until each response is due.",
                    ScalarCodecs.Boolean, x => x.DropsResponses, (x, waits) => x with { DropsResponses = waits }),
            ],
            x => new DisconnectAction(x.Name, x.DropsResponses)),
        DefineAction("suspend", "Postpones the timers and messages of all nodes.",
            [
                ArgumentFields.Define("for", "Length of the delay.",
                    ScalarCodecs.Duration, x => x.ExtraDelay, (x, by) => x with { ExtraDelay = by }, isRequired: true),
            ],
            x => new SuspendAction(x.ExtraDelay)),
    ];

    private static MappingField<ActionArguments> MessageIdField => ArgumentFields.Define(
        "message", "Number that identifies the message in this run.",
            ScalarCodecs.LongInteger(1, long.MaxValue), x => x.MessageId, (x, message) => x with { MessageId = message }, isRequired: true);

    private static MappingField<ActionArguments> TargetNodeField => NodeField("node", x => x.TargetNode, (x, node) => x with { TargetNode = node }, isRequired: true);

    private static MappingField<ActionArguments> NodeField(string name, Func<ActionArguments, NodeId?> get, Func<ActionArguments, NodeId?, ActionArguments> set, bool isRequired = false) =>
        new MappingField<ActionArguments, NodeId?>(name, name switch
        {
            "from" => "Sending node.",
            "to" => "Receiving node.",
            _ => "Node that the action applies to."
        }, new NullableCodec<NodeId>(NameCodecs.Node), get, set, ArgumentFields.Defaults)
        { IsRequired = isRequired };

    private static MappingField<ActionArguments> ReceiversField(ScenarioValueCodec<ImmutableArray<NodeId>> nodes) =>
        ArgumentFields.Define("to", "Receivers of the affected messages.", nodes, x => x.Receivers, (x, receivers) => x with { Receivers = receivers }, isRequired: true);

    private static MappingCodec<LinkBarrier> CreateBarrierCodec()
    {
        var fields = new MappingFieldFactory<LinkBarrier>(new LinkBarrier([], []));
        return new MappingCodec<LinkBarrier>(
            "by_hand.partition.cuts", "Blocks messages in one direction.", fields.Defaults,
            fields.Define("from", "Sending nodes.", NameCodecs.NodeList, x => x.Senders, (x, nodes) => x with { Senders = nodes }, isRequired: true),
            fields.Define("to", "Receiving nodes.", NameCodecs.NodeList, x => x.Receivers, (x, nodes) => x with { Receivers = nodes }, isRequired: true));
    }

    private static ScenarioAction CreateDiskAction(string id, ActionArguments arguments) => arguments switch
    {
        { IsDiskFull: true, ExtraLatency: null, FailsNextCommit: false, BitFlipKey: null } => new FullDiskAction(id, arguments.TargetNode!.Value),
        { IsDiskFull: false, ExtraLatency: { } slow, FailsNextCommit: false, BitFlipKey: null } => new SlowDiskAction(id, arguments.TargetNode!.Value, slow),
        { IsDiskFull: false, ExtraLatency: null, FailsNextCommit: true, BitFlipKey: null } => new FailCommitAction(arguments.TargetNode!.Value),
        { IsDiskFull: false, ExtraLatency: null, FailsNextCommit: false, BitFlipKey: { } key } => new BitFlipAction(arguments.TargetNode!.Value, key),
        _ => throw new ArgumentException(FaultParameters.InvalidDiskFaultMessage),
    };

    private static MappingField<ActionEntry> DefineFault(string name, string summary, MappingField<ActionArguments>[] fields, Func<string, ActionArguments, ScenarioAction> make) =>
        ActionField(name, summary, new ConvertingCodec<ActionArguments, Func<string?, ScenarioAction>>(
            new MappingCodec<ActionArguments>($"by_hand.{name}", summary, ArgumentFields.Defaults, fields),
            draft => new ConversionResult<Func<string?, ScenarioAction>>(id => make(id ?? throw new ArgumentException("This fault needs a name. Add an 'id' field."), draft)), _ => ""));

    private static MappingField<ActionEntry> DefineAction(string name, string summary, MappingField<ActionArguments>[] fields, Func<ActionArguments, ScenarioAction> make) =>
        ActionField(
            name, summary,
            new ConvertingCodec<ActionArguments, ScenarioAction>(
                new MappingCodec<ActionArguments>($"by_hand.{name}", summary, ArgumentFields.Defaults, fields),
                draft => make(draft), _ => ""));

    private static MappingField<ActionEntry> ActionField(string name, string summary, ScenarioValueCodec<ScenarioAction> shape) => EntryFields.Define<ScenarioAction>(
        name, summary, shape, _ => null!, (line, action) => line with { ActionCount = line.ActionCount + 1, ActionFactory = _ => action });

    private static MappingField<ActionEntry> ActionField(string name, string summary, ScenarioValueCodec<Func<string?, ScenarioAction>> shape) => EntryFields.Define<Func<string?, ScenarioAction>>(
        name, summary, shape, _ => null!, (line, make) => line with { ActionCount = line.ActionCount + 1, ActionFactory = make });

    private static ConversionResult<ManualAction> BuildAction(ActionEntry line) => line.ActionCount == 1
        ? new ManualAction(Instant.After(line.At), line.Step, line.ActionFactory!(line.Id is null && IsFaultIdOptional(line) ? "" : line.Id))
        : ConversionResult<ManualAction>.Failure(
            "Each 'by_hand' entry must have exactly one action: put, get, delete, command, a fault, heal, crash, restart, pause, resume, start, join, leave or a message action.");

    // Bit flips need no fault ID, and commit failures generate their own ID.
    private static bool IsFaultIdOptional(ActionEntry line) => line.ActionFactory!("x") is BitFlipAction or FailCommitAction;

    internal sealed record ActionEntry
    {
        public TimeSpan At { get; init; }

        public long? Step { get; init; }

        public string? Id { get; init; }

        public int ActionCount { get; init; }

        public Func<string?, ScenarioAction>? ActionFactory { get; init; }
    }

    private sealed record ActionArguments : FaultParameters
    {
        public double Rate { get; init; }

        public NodeId? TargetNode { get; init; }

        public NodeId? Sender { get; init; }

        public NodeId? Receiver { get; init; }

        public ImmutableArray<NodeId> Receivers { get; init; } = [];

        public ImmutableArray<ImmutableArray<NodeId>> Groups { get; init; } = [];

        public ImmutableArray<LinkBarrier> Cuts { get; init; } = [];

        public ImmutableArray<string> Clients { get; init; } = [];

        public bool DropsResponses { get; init; }

        public string Name { get; init; } = "";

        public long MessageId { get; init; }

        public TimeSpan ExtraDelay { get; init; }

        public Key? BitFlipKey { get; init; }
    }
}
