using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the syntax of the checks in a lesson file.</summary>
internal static class CheckGrammar
{
    public const string TitlePrefix = "checks: ";

    private const int MaxReads = 100_000;

    private static readonly ListCodec<LessonCheck> CheckList = new(new DeferredCodec<LessonCheck>("a check", () => Check!));

    private static readonly ScenarioValueCodec<NodeCondition> NodeConditions = ScalarCodecs.Choice(("up", NodeCondition.Up), ("down", NodeCondition.Down), ("paused", NodeCondition.Paused));

    private static readonly ScenarioValueCodec<OperationState> Outcomes = ScalarCodecs.Choice(
        ("ok", OperationState.Succeeded), ("failed", OperationState.Failed), ("unknown", OperationState.Unknown));

    internal static readonly ScenarioValueCodec<OperationKind?> OperationKinds = ScalarCodecs.Choice<OperationKind?>(
        ("get", OperationKind.Get), ("put", OperationKind.Put), ("delete", OperationKind.Delete));

    /// <summary>A deferred reference to <see cref="Check"/>, for grammars that are initialized before it.</summary>
    public static ScenarioValueCodec<LessonCheck> DeferredCheck { get; } = new DeferredCodec<LessonCheck>("a check (such as { see: put_with_context, key: cart })", () => Check!);

    public static ScenarioValueCodec<LessonCheck> Check { get; } = new TaggedUnionCodec<LessonCheck>(
        "a check (such as { see: put_with_context, key: cart })", "see", [.. CommonChecks, .. PlacementCheckGrammar.All, .. ComparisonCheckGrammar.All, .. MeasurementCheckGrammar.All]);

    private static ImmutableArray<TaggedUnionCase<LessonCheck>> CommonChecks =>
    [
        DefineCheck("all", "All of the listed checks pass.", new AllCheck([]), fields => [NestedChecksField(fields, x => x.Of, (x, v) => x with { Of = v })]),
        DefineCheck("any", "At least one of the listed checks passes.", new AnyCheck([]), fields => [NestedChecksField(fields, x => x.Of, (x, v) => x with { Of = v })]),
        DefineCheck("in_order", "The listed checks pass in the given order.", new InOrderCheck([]), fields => [NestedChecksField(fields,
            x => x.Of, (x, v) => x with { Of = v })]),
        DefineCheck("not", "Negates a check.", new NotCheck(LessonCheck.Never),
            fields => [fields.Define("that", "Check to negate.", DeferredCheck, x => x.Of, (x, v) => x with { Of = v }, isRequired: true)]),
        DefineCheck("put_with_context", "A put succeeded using the context returned by the last get of the same key.",
            new PutWithContextCheck(null),
            fields => [OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v })]),
        DefineCheck("blind_put", "A put without a context succeeded.", new BlindPutCheck(null), fields => [OptionalKeyField(fields,
            x => x.Key, (x, v) => x with { Key = v })]),
        DefineCheck("answered", "One of the student's requests received a response and matches the given fields.",
            new ResponseCheck(null, null),
            fields =>
            [
                fields.Define("op", "Operation type.", OperationKinds, x => x.Kind, (x, v) => x with { Kind = v }),
                OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
                fields.Define("outcome", "Outcome of the request.", Outcomes,
                    x => x.Outcome, (x, v) => x with { Outcome = v }),
                fields.DefineOptional("via", "Node that received the request.", NameCodecs.Node,
                    x => x.Via, (x, v) => x with { Via = v }),
                fields.DefineOptional("coordinator", "Node that coordinated the request.", NameCodecs.Node,
                    x => x.Coordinator, (x, v) => x with { Coordinator = v }),
                fields.DefineOptional("quorum", "Quorum that the request specified: R for a get, or W for a put.", ScalarCodecs.Integer(1, 100),
                    x => x.Quorum, (x, v) => x with { Quorum = v }),
                fields.DefineOptional("versions", "Number of live versions returned.", ScalarCodecs.Integer(0, 100),
                    x => x.Versions, (x, v) => x with { Versions = v }),
                fields.Define<string>("value", "Value that the response must include.", ScalarCodecs.Text,
                    x => x.Value!, (x, v) => x with { Value = v }),
            ]),
        DefineCheck("reads", "Checks the number of reads and how many of them were stale. A read is stale if it misses a previously acknowledged write.",
            new StaleReadsCheck(1, 0, null),
            fields =>
            [
                fields.Define("at_least", "Minimum number of reads.", ScalarCodecs.Integer(1, MaxReads),
                    x => x.AtLeast, (x, v) => x with { AtLeast = v }),
                fields.Define("min_stale", "Minimum number of stale reads.", ScalarCodecs.Integer(0, MaxReads),
                    x => x.MinStale, (x, v) => x with { MinStale = v }),
                fields.DefineOptional("max_stale", "Maximum number of stale reads.", ScalarCodecs.Integer(0, MaxReads),
                    x => x.MaxStale, (x, v) => x with { MaxStale = v }),
            ]),
        DefineCheck("event", "A given event occurred.", new EventCheck(new EventFilter("")),
            fields =>
            [
                fields.Define("that", "Event to match. `nth: 3` requires three occurrences.", FaultGrammar.EventFilterCodec,
                    x => x.Event, (x, v) => x with { Event = v }, isRequired: true),
                fields.Define("ever", "Whether events from before this step also count.", ScalarCodecs.Boolean,
                    x => x.IsEver, (x, v) => x with { IsEver = v }),
            ]),
        DefineCheck("crashed", "A node crashed.", new CrashCheck(null, CrashLoss.Memory),
            fields =>
            [
                fields.DefineOptional("node", "Node to check.", NameCodecs.Node, x => x.Node, (x, v) => x with { Node = v }),
                fields.Define("lose", "Data that was lost in the crash.", FaultGrammar.CrashLossChoices, x => x.Loss, (x, v) => x with { Loss = v }, isRequired: true),
            ]),
        DefineCheck("node", "A node is in a given state.", new NodeStateCheck(default, NodeCondition.Up),
            fields =>
            [
                fields.Define("node", "Node to check.", NameCodecs.Node, x => x.Node, (x, v) => x with { Node = v }, isRequired: true),
                fields.Define("is", "Expected state.", NodeConditions, x => x.Condition,
                    (x, v) => x with { Condition = v }, isRequired: true),
            ]),
        DefineCheck("held_by", "The listed nodes, and no others, hold a live version of the key. Hints do not count.",
            new HeldByCheck(default, []),
            fields => [RequiredKeyField(fields, x => x.Key, (x, v) => x with { Key = v }), NodeListField(fields,
                x => x.Nodes, (x, v) => x with { Nodes = v })]),
        DefineCheck("siblings", "A key has a given number of siblings.", new SiblingsCheck(default, 1),
            fields =>
            [
                RequiredKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
                fields.Define("count", "Number of live versions.", ScalarCodecs.Integer(0, 100),
                    x => x.Count, (x, v) => x with { Count = v }, isRequired: true),
            ]),
        DefineCheck("clock", "A live version of the key has a given vector clock.", new ClockCheck(default, ""),
            fields =>
            [
                RequiredKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
                fields.Define("clock", "Vector clock, such as `[(A,2),(B,1)]`.", ScalarCodecs.Text,
                    x => x.Text, (x, v) => x with { Text = v }, isRequired: true),
            ]),
        DefineCheck("replicas", "The listed nodes are the key's replicas, in preference list order.", new ReplicasCheck(default, []),
            fields => [RequiredKeyField(fields, x => x.Key, (x, v) => x with { Key = v }), NodeListField(fields,
                x => x.Nodes, (x, v) => x with { Nodes = v })]),
        DefineCheck("replicas_agree", "The replicas of the key (by default, every key) are identical.",
            new ReplicasAgreeCheck(null), fields => [OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v })]),
        DefineCheck("hint", "A node holds a hint.", new HintCheck(null, null),
            fields =>
            [
                fields.DefineOptional("target", "Target node of the hint.", NameCodecs.Node,
                    x => x.Target, (x, v) => x with { Target = v }),
                fields.DefineOptional("holder", "Node that holds the hint.", NameCodecs.Node,
                    x => x.Holder, (x, v) => x with { Holder = v }),
            ]),
        DefineCheck("verdict", "A scenario assertion has a given verdict.", new VerdictCheck("", VerdictOutcome.Pass, null, null),
            fields =>
            [
                fields.Define("assertion", "ID of the assertion.", ScalarCodecs.Text,
                    x => x.Assertion, (x, v) => x with { Assertion = v }, isRequired: true),
                fields.Define("is", "Expected verdict.", ScalarCodecs.Choice(("pass", VerdictOutcome.Pass), ("fail",
                    VerdictOutcome.Fail)), x => x.Outcome, (x, v) => x with { Outcome = v }, isRequired: true),
                fields.Define<string>("because", "Text that the verdict's explanation must contain.", ScalarCodecs.Text,
                    x => x.Because!, (x, v) => x with { Because = v }),
                OptionalKeyField(fields, x => x.Key, (x, v) => x with { Key = v }),
                fields.Define("mine", "Whether the counterexample must involve a request that the student made in this step.", ScalarCodecs.Boolean,
                    x => x.IsMine, (x, v) => x with { IsMine = v }),
                fields.DefineOptional("max_faults", "Maximum number of faults that may be injected, including crashes and pauses.", ScalarCodecs.Integer(0, 100),
                    x => x.MaxFaults, (x, v) => x with { MaxFaults = v }),
            ]),
    ];

    internal static TaggedUnionCase<LessonCheck> DefineCheck<T>(string name, string summary, T empty, Func<MappingFieldFactory<T>, MappingField<T>[]> createFields)
        where T : LessonCheck =>
        TaggedUnionCase<LessonCheck>.ForSubtype(name, new MappingCodec<T>(TitlePrefix + name, summary, empty, createFields(new MappingFieldFactory<T>(empty))));

    private static MappingField<T> NestedChecksField<T>(MappingFieldFactory<T> fields, Func<T, ImmutableArray<LessonCheck>> get, Func<T, ImmutableArray<LessonCheck>, T> set) =>
        fields.Define("of", "Checks to combine.", CheckList, get, set, isRequired: true);

    private static MappingField<T> OptionalKeyField<T>(MappingFieldFactory<T> fields, Func<T, Key?> get, Func<T, Key?, T> set) => fields.DefineOptional("key",
        "Key to check.", NameCodecs.Key, get, set);

    private static MappingField<T> RequiredKeyField<T>(MappingFieldFactory<T> fields, Func<T, Key> get, Func<T, Key, T> set) => fields.Define("key",
        "Key to check.", NameCodecs.Key, get, set, isRequired: true);

    private static MappingField<T> NodeListField<T>(MappingFieldFactory<T> fields, Func<T, ImmutableArray<NodeId>> get, Func<T, ImmutableArray<NodeId>, T> set) =>
        fields.Define("nodes", "Expected nodes.", NameCodecs.NodeList, get, set, isRequired: true);
}
