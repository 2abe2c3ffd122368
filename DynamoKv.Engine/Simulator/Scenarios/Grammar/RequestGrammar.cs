using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of recorded manual requests, which include the exact context that was sent.</summary>
internal static class RequestGrammar
{
    private static readonly MappingFieldFactory<RequestArguments> RequestFields = new(new RequestArguments());

    public static ImmutableArray<(string Name, string Summary, ScenarioValueCodec<ScenarioAction> Shape)> All { get; } =
    [
        DefineRequest("get", "Reads a key.", [], draft => new ClientRequest.Get(default, draft.Key, draft.Options)),
        DefineRequest("put", "Writes a key.", [.. ContentFields, ContextField],
            draft => new ClientRequest.Put(default, draft.Key, draft.Options, BuildContent(draft), DecodeContext(draft), draft.OnlyIfAbsent)),
        DefineRequest("delete", "Deletes a key.", [MetadataField, ContextField],
            draft => new ClientRequest.Delete(default, draft.Key, draft.Options, DecodeContext(draft))
            {
                Metadata = WriteContent.ValidateMetadata(draft.Metadata),
            }),
    ];

    private static MappingField<RequestArguments>[] ContentFields =>
    [
        RequestFields.Define<string>("value", "Value to write.", ScalarCodecs.Text, draft => draft.Value!, (draft, value) => draft with { Value = value }),
        RequestFields.Define<string>("value_base64", "Value to write, encoded as Base64. Use this instead of `value`.",
            ScalarCodecs.Text, draft => draft.Base64!, (draft, value) => draft with { Base64 = value }),
        RequestFields.Define("content_type", "Media type of the value.", ScalarCodecs.Text, draft => draft.ContentType, (draft, type) => draft with { ContentType = type }),
        MetadataField,
        RequestFields.DefineOptional("ttl", "Time to live of the value.", ScalarCodecs.Duration, draft => draft.Ttl, (draft, ttl) => draft with { Ttl = ttl }),
        RequestFields.Define("only_if_absent", "Whether to write only if a quorum read finds no existing value for the key.", ScalarCodecs.Boolean, draft => draft.OnlyIfAbsent,
            (draft, only) => draft with { OnlyIfAbsent = only }),
    ];

    private static MappingField<RequestArguments> MetadataField => RequestFields.Define(
        "metadata", "Protocol metadata stored with the value.", ScalarCodecs.Text, draft => draft.Metadata,
        (draft, metadata) => draft with { Metadata = metadata });

    private static MappingField<RequestArguments> ContextField => RequestFields.Define<string>(
        "context", "Context returned by a read. Omit it for a blind write.", ScalarCodecs.Text, draft => draft.EncodedContext!, (draft, context) => draft with { EncodedContext = context });

    private static (string Name, string Summary, ScenarioValueCodec<ScenarioAction> Shape) DefineRequest(
        string name, string summary, MappingField<RequestArguments>[] extraFields,
        Func<RequestArguments, ClientRequest> make)
    {
        var map = new MappingCodec<RequestArguments>(
            $"by_hand.{name}", summary, RequestFields.Defaults,
            [
                RequestFields.Define("key", "Key to access.", NameCodecs.Key, draft => draft.Key, (draft, key) => draft with { Key = key }, isRequired: true), .. extraFields,
                new MappingField<RequestArguments, NodeId?>("via", "Node that receives the request.",
                    new NullableCodec<NodeId>(NameCodecs.Node), draft => draft.EntryNode, (draft, via) => draft with { EntryNode = via }, RequestFields.Defaults)
                {
                    IsRequired = true,
                },
                RequestFields.Define<string>("client", "Name of the client. If a name is given, the event log also records when the client receives the response.",
                    ScalarCodecs.Text, draft => draft.Client!, (draft, client) => draft with { Client = client }),
                .. ScriptGrammar.CreateRequestOptionFields(RequestFields, draft => draft.Options, (draft, options) => draft with { Options = options }),
            ]);
        return (name, summary,
            new ConvertingCodec<RequestArguments, ScenarioAction>(
                map,
                draft =>
                    new RequestAction(
                        draft.EntryNode!.Value, WithEntryNode(make(draft), draft.EntryNode.Value), draft.Client),
                _ => ""));
    }

    private static ClientRequest WithEntryNode(ClientRequest request, NodeId via) =>
        request with { Operation = new OperationId(via, 0) };

    private static WriteContent BuildContent(RequestArguments draft) =>
        ScriptGrammar.BuildContent(draft.Value, draft.Base64, draft.ContentType) with
        {
            TimeToLive = draft.Ttl,
            Metadata = draft.Metadata
        };

    private static CausalContext? DecodeContext(RequestArguments draft) => draft.EncodedContext is null ? null
        : CausalContext.TryDecode(draft.EncodedContext, out var context, out var problem) ? context
        : throw new ArgumentException(problem);

    private sealed record RequestArguments
    {
        public Key Key { get; init; }

        public NodeId? EntryNode { get; init; }

        public string? Client { get; init; }

        public string? Value { get; init; }

        public string? Base64 { get; init; }

        public string ContentType { get; init; } = WriteContent.TextContentType;

        public string Metadata { get; init; } = "";

        public TimeSpan? Ttl { get; init; }

        public bool OnlyIfAbsent { get; init; }

        public string? EncodedContext { get; init; }

        public RequestOptions Options { get; init; } = RequestOptions.None;
    }
}
