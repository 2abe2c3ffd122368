using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of admin commands in a scenario file.</summary>
internal static class CommandGrammar
{
    private const string AllKeyword = "all";

    private static readonly MappingFieldFactory<CommandDraft> CommandFields = new(new CommandDraft());
    private static readonly MappingFieldFactory<JoinArguments> JoinFields = new(new JoinArguments(null, RingMember.DefaultTokens, null, ""));

    private static readonly MappingFieldFactory<ForgetArguments> ForgetFields = new(new ForgetArguments(null, null, RingMember.DefaultTokens, null, ""));

    public static ScenarioValueCodec<ScenarioAction> Command { get; } = new ConvertingCodec<CommandDraft, ScenarioAction>(
        new MappingCodec<CommandDraft>(
            "by_hand.command", "Specify `node` and exactly one action.", CommandFields.Defaults,
            NodeField("node", "Node that receives the command.", draft => draft.TargetNode, (draft, node) => draft with { TargetNode = node }, isRequired: true),
            DefineCommand("stage_join", "Stages the addition of a node. The node joins when the cluster plan is committed.",
                CreateJoinCodec(), join => new NodeCommand.StageJoin(0, join.Node!.Value, join.Address, join.Tokens, join.Rack)),
            DefineCommand("stage_leave", "Stages the decommissioning of the named node in the cluster plan.", NameCodecs.Node, node => new NodeCommand.StageLeave(0, node)),
            DefineCommand("stage_quorum", "Stages new quorum settings in the cluster plan.", CreateQuorumCodec(), quorum => new NodeCommand.StageQuorum(0, quorum)),
            DefineCommand("forget", "Removes a permanently failed member.", CreateForgetCodec(), forget => new NodeCommand.ForgetMember(0, forget.Node!.Value, forget.ReplacementJoin)),
            DefineCommand("plan", "Shows, commits or clears the cluster plan (the list of staged changes).", ScalarCodecs.Choice<NodeCommand>(
                ("show", new NodeCommand.ShowPlan(0)), ("commit", new NodeCommand.CommitPlan(0)), ("clear", new NodeCommand.ClearPlan(0))), command => command),
            CommandFields.Define<PlanConsent>(
                "give_up",
                "The only leaving members whose data `plan: commit` may give up if they are silent. Default: all.",
                new ConvertingCodec<ImmutableArray<NodeId>, PlanConsent>(
                    NameCodecs.NodeList, nodes => PlanConsent.Of(nodes), _ => ""),
                _ => null!, (draft, consent) => draft with { Consent = consent }),
            DefineCommand("deliver_hints", "Immediately delivers stored hints to the named node. Use `all` for every node.",
                ScalarCodecs.Text, target => new NodeCommand.DeliverHints(0, target == AllKeyword ? null : ParseNodeId(target))),
            DefineCommand("reap", "Reaps old tombstones now.", ScalarCodecs.Choice(("now", true)), _ => new NodeCommand.ReapNow(0)),
            DefineCommand("pause_transfers", "Pauses range transfers.", ScalarCodecs.Choice((AllKeyword, true)), _ => new NodeCommand.PauseTransfers(0)),
            DefineCommand("resume_transfers", "Resumes range transfers.", ScalarCodecs.Choice((AllKeyword, true)), _ => new NodeCommand.ResumeTransfers(0)),
            DefineCommand("compare_with", "Compares data with the named node.", NameCodecs.Node, target => new NodeCommand.Compare(0, target)),
            DefineCommand("anti_entropy", "Pauses or resumes anti-entropy.", ScalarCodecs.Choice<NodeCommand>(
                ("paused", new NodeCommand.PauseAntiEntropy(0)), ("resumed", new NodeCommand.ResumeAntiEntropy(0))), command => command),
            DefineCommand("exchange_with", "Synchronizes data with the named node.", NameCodecs.Node, target => new NodeCommand.ExchangeWith(0, target)),
            CommandFields.Define("mode", "Direction in which `exchange_with` copies data: from the named node (`pull`), to it (`push`) or both ways (`both`).",
                ScalarCodecs.Choice(("both", SyncMode.Both), ("pull", SyncMode.Pull), ("push", SyncMode.Push)), draft => draft.Mode,
                (draft, mode) => draft with { Mode = mode }),
            CommandFields.Define("dry_run", "Whether `exchange_with` only reports differences, without repairing them.",
                ScalarCodecs.Boolean, draft => draft.IsDryRun, (draft, dry) => draft with { IsDryRun = dry })),
        BuildAction,
        _ => "");

    private static MappingField<CommandDraft> NodeField(string name, string summary, Func<CommandDraft, NodeId?> get, Func<CommandDraft, NodeId?, CommandDraft> set, bool isRequired) =>
        new MappingField<CommandDraft, NodeId?>(name, summary, new NullableCodec<NodeId>(NameCodecs.Node), get, set, CommandFields.Defaults) { IsRequired = isRequired };

    private static MappingField<CommandDraft> DefineCommand<T>(string name, string summary, ScenarioValueCodec<T> shape, Func<T, NodeCommand> make) => CommandFields.Define<NodeCommand>(
        name, summary, new ConvertingCodec<T, NodeCommand>(shape, value => make(value), _ => ""), _ => null!,
        (draft, command) => draft with { CommandCount = draft.CommandCount + 1, Command = command });

    private static MappingCodec<JoinArguments> CreateJoinCodec() => new(
        "by_hand.command.stage_join", "Stages the addition of a node. The node joins when the cluster plan is committed.", JoinFields.Defaults,
        new MappingField<JoinArguments, NodeId?>("node", "Name of the new node.",
            new NullableCodec<NodeId>(NameCodecs.Node), join => join.Node, (join, node) => join with { Node = node }, JoinFields.Defaults)
        { IsRequired = true },
        JoinFields.Define("tokens", "Number of tokens for the new node.", ScalarCodecs.Integer(1, RingMember.MaxTokens), join => join.Tokens, (join, tokens) => join with { Tokens = tokens }),
        JoinFields.Define<string>("rack", "Rack of the new node.", ScalarCodecs.Text, join => join.Rack!, (join, rack) => join with { Rack = rack }),
        JoinFields.Define("address", "Address of the new node.", ScalarCodecs.Text, join => join.Address, (join, address) => join with { Address = address }));

    private static MappingCodec<ForgetArguments> CreateForgetCodec() => new(
        "by_hand.command.forget", "Removes a permanently failed member.", ForgetFields.Defaults,
        new MappingField<ForgetArguments, NodeId?>("node", "Member to remove.",
            new NullableCodec<NodeId>(NameCodecs.Node), forget => forget.Node, (forget, node) => forget with { Node = node }, ForgetFields.Defaults)
        { IsRequired = true },
        new MappingField<ForgetArguments, NodeId?>(
            "by", "New node that replaces the member.", new NullableCodec<NodeId>(NameCodecs.Node),
            forget => forget.ReplacementNode, (forget, by) => forget with { ReplacementNode = by },
            ForgetFields.Defaults),
        ForgetFields.Define(
            "tokens", "Number of tokens for the new node.", ScalarCodecs.Integer(1, RingMember.MaxTokens),
            forget => forget.Tokens, (forget, tokens) => forget with { Tokens = tokens }),
        ForgetFields.Define<string>("rack", "Rack of the new node.", ScalarCodecs.Text, forget => forget.Rack!, (forget, rack) => forget with { Rack = rack }),
        ForgetFields.Define("address", "Address of the new node.", ScalarCodecs.Text, forget => forget.Address, (forget, address) => forget with { Address = address }));

    private static MappingCodec<Quorum> CreateQuorumCodec()
    {
        var fields = new MappingFieldFactory<Quorum>(Quorum.Default);
        return new MappingCodec<Quorum>(
            "by_hand.command.stage_quorum", "Stages new quorum settings in the cluster plan.", fields.Defaults,
            fields.Define("n", "Replication factor (N).", ScalarCodecs.Integer(1, Quorum.MaxReplicas), quorum => quorum.N, (quorum, n) => quorum with { N = n }),
            fields.Define("r", "Read quorum (R).", ScalarCodecs.Integer(1, Quorum.MaxReplicas), quorum => quorum.R, (quorum, r) => quorum with { R = r }),
            fields.Define("w", "Write quorum (W).", ScalarCodecs.Integer(1, Quorum.MaxReplicas), quorum => quorum.W, (quorum, w) => quorum with { W = w }),
            fields.Define("pr", "Minimum number of primary replicas that must respond to a read.",
                ScalarCodecs.Integer(0, Quorum.MaxReplicas), quorum => quorum.PrimariesRead, (quorum, pr) => quorum with { PrimariesRead = pr }),
            fields.Define("pw", "Minimum number of primary replicas that must acknowledge a write.",
                ScalarCodecs.Integer(0, Quorum.MaxReplicas), quorum => quorum.PrimariesWrite, (quorum, pw) => quorum with { PrimariesWrite = pw }))
        {
            Validator = quorum => quorum.Validate(),
        };
    }

    private static NodeId ParseNodeId(string text) =>
        NodeId.IsValid(text)
            ? new NodeId(text)
            : throw new ArgumentException(
                $"'{text}' is not a valid node name. Use 1 to 63 letters, digits or hyphens.");

    private static ConversionResult<ScenarioAction> BuildAction(CommandDraft draft) => draft switch
    {
        { CommandCount: not 1 } =>
            ConversionResult<ScenarioAction>.Failure(
                "'command' must contain exactly one command, such as stage_join, stage_leave, stage_quorum, plan, deliver_hints, reap or exchange_with."),
        { Command: NodeCommand.CommitPlan commit } =>
            new CommandAction(draft.TargetNode!.Value, commit with { Consent = draft.Consent }),
        { Consent: not null } => ConversionResult<ScenarioAction>.Failure("'give_up' applies only to 'plan: commit'."),
        { Command: NodeCommand.ExchangeWith exchange } => new CommandAction(draft.TargetNode!.Value, exchange with { Mode = draft.Mode, IsDryRun = draft.IsDryRun }),
        _ => new CommandAction(draft.TargetNode!.Value, draft.Command!),
    };

    private sealed record JoinArguments(NodeId? Node, int Tokens, string? Rack, string Address);

    private sealed record ForgetArguments(NodeId? Node, NodeId? ReplacementNode, int Tokens, string? Rack, string Address)
    {
        public NodeCommand.StageJoin? ReplacementJoin => ReplacementNode is { } by ? new NodeCommand.StageJoin(0, by, Address, Tokens, Rack) : null;
    }

    private sealed record CommandDraft
    {
        public NodeId? TargetNode { get; init; }

        public int CommandCount { get; init; }

        public NodeCommand? Command { get; init; }

        public PlanConsent? Consent { get; init; }

        public SyncMode Mode { get; init; }

        public bool IsDryRun { get; init; }
    }
}
