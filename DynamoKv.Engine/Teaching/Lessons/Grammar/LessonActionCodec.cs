using System.Text.Json.Nodes;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Parses and formats a lesson action: a client request, a wait or a manual cluster action.</summary>
internal sealed class LessonActionCodec : ScenarioValueCodec<LessonAct>
{
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private static readonly MappingFieldFactory<ActionDraft> DraftFields = new(new ActionDraft());
    private static readonly MappingFieldFactory<LessonAct.Ask> RequestFields = new(new LessonAct.Ask(LessonAct.Student, OperationKind.Get, default));

    private static readonly ConvertingCodec<ActionDraft, LessonAct> RequestOrWaitCodec = new(
        new MappingCodec<ActionDraft>(
            "acts", "An action sends a request, waits or changes the cluster. After a request, the next action starts only when the response has arrived.",
                DraftFields.Defaults,
            CreateRequestField("get", "Reads a key.", OperationKind.Get),
            CreateRequestField("put", "Writes a key.", OperationKind.Put,
                RequestFields.Define("value", "Value to write.", ScalarCodecs.Text, x => x.Value, (x, v) => x with { Value = v }, isRequired: true), ContextField),
            CreateRequestField("delete", "Deletes a key.", OperationKind.Delete, ContextField),
            DraftFields.DefineOptional("wait", "Waits for the given amount of simulated time.", ScalarCodecs.Duration, x => x.Wait, (x, v) => x with { Wait = v })),
        draft => draft switch
        {
            { Wait: { } time } when time > MaxWait => ConversionResult<LessonAct>.Failure($"'wait' cannot exceed {MaxWait.TotalMinutes} minutes of simulated time."),
            { Request: { } ask, Wait: null } => ask,
            { Request: null, Wait: { } time } => new LessonAct.Wait(time),
            _ => ConversionResult<LessonAct>.Failure(SingleActionError),
        },
        act => act.Words);

    private const string SingleActionError = "Each list item must contain exactly one action. Put each action in its own item.";

    public static LessonActionCodec Instance { get; } = new();

    public override string ExpectedInput => "an action (such as { get: { key: cart } }, { crash: { node: C } } or { wait: 2s })";

    public override string TypeName => "action";

    public override IEnumerable<MappingCodec> Mappings => [.. RequestOrWaitCodec.Mappings, .. ManualActionGrammar.UntimedAction.Mappings];

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema(RequestOrWaitCodec.BuildJsonSchema(), ManualActionGrammar.UntimedAction.BuildJsonSchema());

    public override LessonAct Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is not TextNode.Mapping map)
        {
            return ReportUnexpectedValue(node, scope);
        }

        string[] lessonFields = [.. GetFieldNames(RequestOrWaitCodec)];
        string[] known = [.. lessonFields, .. GetFieldNames(ManualActionGrammar.UntimedAction)];
        if (map.Entries.FirstOrDefault(entry => !known.Any(entry.IsCalled)) is { } unknownField)
        {
            scope.ReportError(unknownField.Name, $"Unknown field '{unknownField.Name.Value}'. {KeywordSuggestion.Format(unknownField.Name.Value, known)}");
            return new LessonAct.Wait(TimeSpan.Zero);
        }

        if (map.Entries.Any(entry => lessonFields.Any(entry.IsCalled)))
        {
            return RequestOrWaitCodec.Parse(node, scope);
        }

        var before = scope.ErrorCount;
        var action = ManualActionGrammar.UntimedAction.Parse(node, scope);
        return scope.ErrorCount > before ? new LessonAct.Wait(TimeSpan.Zero) : new LessonAct.Act(action);
    }

    public override string Format(LessonAct value) => value.Words;

    private static MappingField<LessonAct.Ask> ContextField => RequestFields.Define(
        "context", "Whether to send the client's latest context for the key.", ScalarCodecs.Choice(("last", true), ("none", false)), x => x.HasContext,
        (x, v) => x with { HasContext = v });

    private static IEnumerable<string> GetFieldNames(ScenarioValueCodec shape) => shape.Mappings.First().Fields.Select(word => word.Name);

    private static MappingField<ActionDraft> CreateRequestField(string name, string summary, OperationKind kind, params MappingField<LessonAct.Ask>[] extraFields) => DraftFields.Define<LessonAct.Ask>(
        name, summary,
        new MappingCodec<LessonAct.Ask>($"acts: {name}", summary, RequestFields.Defaults with { Kind = kind }, [.. CommonRequestFields, .. extraFields, .. RequestOptionFields]),
        x => x.Request!, (x, v) => x with { Request = v });

    private static ImmutableArray<MappingField<LessonAct.Ask>> CommonRequestFields =>
    [
        RequestFields.Define("key", "Key to access.", NameCodecs.Key, x => x.Key, (x, v) => x with { Key = v }, isRequired: true),
        RequestFields.Define("as", "Name of the client that sends the request. Defaults to the student's client.",
            ScalarCodecs.Text, x => x.Client, (x, v) => x with { Client = v }),
        RequestFields.DefineOptional("via", "Node to contact. Defaults to the first node that is up.", NameCodecs.Node, x => x.Via, (x, v) => x with { Via = v }),
    ];

    private static MappingField<LessonAct.Ask>[] RequestOptionFields => ScriptGrammar.CreateRequestOptionFields(RequestFields, x => x.Options, (x, v) => x with { Options = v });

    private sealed record ActionDraft
    {
        public LessonAct.Ask? Request { get; init; }

        public TimeSpan? Wait { get; init; }
    }
}
