using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "faults" section, which lists faults and membership changes.</summary>
internal static class FaultGrammar
{
    private static readonly MappingFieldFactory<FaultDraft> FaultFields = new(new FaultDraft());
    private static readonly MappingFieldFactory<EventFilter> EventFilterFields = new(new EventFilter(""));

    public static ScenarioValueCodec<CrashLoss> CrashLossChoices { get; } =
        ScalarCodecs.Choice(("memory", CrashLoss.Memory), ("unsynced", CrashLoss.Unsynced), ("disk", CrashLoss.Disk));

    public static ScenarioValueCodec<EventFilter> EventFilterCodec { get; } = CreateEventFilterCodec();

    public static ScenarioValueCodec<PlannedFault> ScheduledFault { get; } = CreateFaultCodec(
        "faults", "Each fault has one trigger (`at`, `on` or `every`) and one action.", requiresId: true,
        FaultActionGrammar.All, defaultStart: null);

    /// <summary>A manually injected fault, which starts immediately unless it has a trigger.</summary>
    public static ScenarioValueCodec<PlannedFault> ManualFault { get; } = CreateFaultCodec(
        "by_hand.fault", "Injects a fault. By default, it starts immediately and lasts until it is healed.",
        requiresId: true, FaultActionGrammar.Manual, FaultStart.Now.Instance);

    public static ScenarioValueCodec<PlannedFault> ManualFaultWithOptionalId { get; } = CreateFaultCodec(
        "fault", "A fault.", requiresId: false, FaultActionGrammar.Manual, FaultStart.Now.Instance);

    private static ConvertingCodec<FaultDraft, PlannedFault> CreateFaultCodec(
        string title, string summary, bool requiresId, ImmutableArray<FaultActionDefinition> actions,
        FaultStart? defaultStart) => new(
        new MappingCodec<FaultDraft>(
            title, summary, FaultFields.Defaults,
            [
                FaultFields.Define("id", "Name of the fault.", ScalarCodecs.Text, draft => draft.Id, (draft, id) => draft with { Id = id }, isRequired: requiresId),
                FaultFields.DefineOptional("at", "Time at which the fault starts.", ScalarCodecs.Duration, draft => draft.StartTime, (draft, at) => draft with { StartTime = at }),
                FaultFields.Define<EventFilter>("on", "Event that starts the fault.", EventFilterCodec, draft => draft.TriggerEvent!, (draft, on) => draft with { TriggerEvent = on }),
                FaultFields.Define("delay", "Delay between the trigger and the start of the fault.",
                    ScalarCodecs.Duration, draft => draft.Delay, (draft, delay) => draft with { Delay = delay }),
                FaultFields.Define<Latency>("every", "Interval at which the fault repeats. Requires `between`.",
                    LatencyGrammar.Latency, draft => draft.RepeatInterval!, (draft, every) => draft with { RepeatInterval = every }),
                FaultFields.Define("between", "Period in which the fault repeats, such as `[15s, 40s]`.",
                    new ListCodec<TimeSpan>(ScalarCodecs.Duration), draft => draft.RepeatWindow, (draft, between) => draft with { RepeatWindow = between }),
                FaultFields.DefineOptional("for", "How long the fault lasts. Defaults to the rest of the scenario.",
                    ScalarCodecs.Duration, draft => draft.Duration, (draft, lasting) => draft with { Duration = lasting }),
                FaultFields.DefineOptional("in_turn", "Applies the fault to one node at a time, as in a rolling restart, with this delay between nodes.", ScalarCodecs.Duration,
                    draft => draft.RollingDelay, (draft, pause) => draft with { RollingDelay = pause }),
                .. actions.Select(ActionField),
            ]),
        draft => BuildFault(draft, actions, defaultStart),
        fault => fault.ToScenarioLine());

    private static MappingField<FaultDraft> ActionField(FaultActionDefinition action) => FaultFields.Define<PlannedAction>(
        action.Name, action.Summary, action.Codec, _ => null!, (draft, what) => draft with { ActionCount = draft.ActionCount + 1, Action = what });

    private static MappingCodec<EventFilter> CreateEventFilterCodec() => new(
        "faults.on", "Selects the event that starts a fault.", EventFilterFields.Defaults,
        EventFilterFields.Define("event", "Event type.", ScalarCodecs.NamedChoice("[event](#events)",
            [.. EventKind.Names.Select(name => (name, name))]), filter => filter.Kind, (filter, kind) => filter with { Kind = kind }, isRequired: true),
        EventFilterFields.DefineOptional("node", "Node on which the event occurs.", NameCodecs.Node, filter => filter.Node, (filter, node) => filter with { Node = node }),
        EventFilterFields.DefineOptional("owner", "Second node involved in the event, such as the target of a hint, a suspected peer or the receiver of a message.",
            NameCodecs.Node, filter => filter.Owner,
            (filter, owner) => filter with { Owner = owner }),
        EventFilterFields.DefineOptional("key", "Key involved in the event.", NameCodecs.Key, filter => filter.Key, (filter, key) => filter with { Key = key }),
        EventFilterFields.Define("nth", "Which occurrence of the event to wait for (1 is the first).",
            ScalarCodecs.Integer(1), filter => filter.Nth, (filter, nth) => filter with { Nth = nth }));

    private static ConversionResult<PlannedFault> BuildFault(
        FaultDraft draft, ImmutableArray<FaultActionDefinition> actions, FaultStart? defaultStart)
    {
        if (draft.ActionCount != 1)
        {
            var names = string.Join(", ", actions.Select(action => action.Name));
            return ConversionResult<PlannedFault>.Failure($"A fault must have exactly one of these actions: {names}.");
        }

        if ((GetTrigger(draft) ?? (draft.HasTrigger ? null : defaultStart)) is not { } start)
        {
            return ConversionResult<PlannedFault>.Failure(
                "A fault needs exactly one trigger: a time ('at: 12s'), an event ('on: { event: hint.stored }') or a repetition ('every' with 'between: [15s, 40s]').");
        }

        return new PlannedFault(draft.Id, start, draft.Action!, draft.Duration) { InTurn = draft.RollingDelay };
    }

    private static FaultStart? GetTrigger(FaultDraft draft) => draft switch
    {
        { StartTime: { } at, TriggerEvent: null, RepeatInterval: null, RepeatWindow.IsEmpty: true } => new FaultStart.At(Instant.After(at + draft.Delay)),
        { StartTime: null, TriggerEvent: { } on, RepeatInterval: null, RepeatWindow.IsEmpty: true } => new FaultStart.On(on, draft.Delay),
        { StartTime: null, TriggerEvent: null, RepeatInterval: { } gap, RepeatWindow: [var from, var to] } => new FaultStart.Every(gap, Instant.After(from), Instant.After(to)),
        _ => null,
    };

    private sealed record FaultDraft
    {
        public string Id { get; init; } = "";

        public TimeSpan? StartTime { get; init; }

        public EventFilter? TriggerEvent { get; init; }

        public TimeSpan Delay { get; init; }

        public Latency? RepeatInterval { get; init; }

        public System.Collections.Immutable.ImmutableArray<TimeSpan> RepeatWindow { get; init; } = [];

        public bool HasTrigger => StartTime is not null || TriggerEvent is not null || RepeatInterval is not null || !RepeatWindow.IsEmpty || Delay != TimeSpan.Zero;

        public TimeSpan? Duration { get; init; }

        public TimeSpan? RollingDelay { get; init; }

        public int ActionCount { get; init; }

        public PlannedAction? Action { get; init; }
    }
}
