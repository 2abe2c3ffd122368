using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of scripted requests in "workload.script".</summary>
internal static class ScriptGrammar
{
    private static readonly MappingFieldFactory<StepDraft> StepFields = new(new StepDraft());
    private static readonly MappingFieldFactory<RequestDraft> RequestFields = new(new RequestDraft());
    private static readonly MappingFieldFactory<RequestOptions> OptionFields = new(RequestOptions.None);

    public static MappingCodec<RequestOptions> RequestOptionsCodec { get; } = new("workload.request", "Options for every request. Omitted quorum and timeout options use the cluster's settings.",
        OptionFields.Defaults, CreateRequestOptionFields(OptionFields, x => x, (_, v) => v));

    public static ScenarioValueCodec<ScriptStep> Step { get; } = new ConvertingCodec<StepDraft, ScriptStep>(
        new MappingCodec<StepDraft>(
            "workload.script", "Each script step sends one request, either at a fixed time (`at`) or after another step (`after`).", StepFields.Defaults,
            StepFields.DefineOptional("at", "Time at which the step starts.", ScalarCodecs.Duration, draft => draft.At, (draft, at) => draft with { At = at }),
            StepFields.Define<string>("after", "Earlier step and outcome to wait for. For a step named w1, use `w1.ok`, `w1.fail` or `w1.done` (any outcome).",
                ScalarCodecs.Text, draft => draft.After!, (draft, after) => draft with { After = after }),
            StepFields.Define("delay", "Delay after the step named in `after`.", ScalarCodecs.Duration, draft => draft.Delay, (draft, delay) => draft with { Delay = delay }),
            StepFields.Define("id", "Name of the step.", ScalarCodecs.Text, draft => draft.Id, (draft, id) => draft with { Id = id }, isRequired: true),
            StepFields.Define("client", "Name of the client.", ScalarCodecs.Text, draft => draft.Client, (draft, client) => draft with { Client = client }, isRequired: true),
            StepFields.DefineOptional("via", "Node that the client contacts first. Defaults to a random node.",
                NameCodecs.Node, draft => draft.EntryNode, (draft, via) => draft with { EntryNode = via }),
            RequestField("get", "Reads a key.", CreateRequestCodec("workload.script.get", "Reads a key.")),
            RequestField("put", "Writes a key.", CreateRequestCodec("workload.script.put", "Writes a key.", CreateContentFields())),
            RequestField("delete", "Deletes a key.", CreateRequestCodec("workload.script.delete", "Deletes a key.", CreateContextField()))),
        BuildStep,
        step => step.ToScenarioLine());

    private static MappingField<StepDraft> RequestField(string operation, string summary, MappingCodec<RequestDraft> map) => StepFields.Define<RequestDraft>(
        operation, summary, map, draft => draft.Operation == operation ? draft.Arguments! : null!,
        (draft, request) =>
            draft with { RequestCount = draft.RequestCount + 1, Operation = operation, Arguments = request });

    private static MappingCodec<RequestDraft> CreateRequestCodec(string title, string summary, params MappingField<RequestDraft>[] extraFields) => new(
        title, summary, RequestFields.Defaults,
        [
            RequestFields.Define("key", "Key to access.", NameCodecs.Key, request => request.Key, (request, key) => request with { Key = key }, isRequired: true), .. extraFields,
            .. CreateRequestOptionFields(RequestFields, request => request.RequestOptions, (request, options) => request with { RequestOptions = options }),
        ]);

    private static MappingField<RequestDraft>[] CreateContentFields() =>
    [
        RequestFields.Define<string>("value", "Value to write.", ScalarCodecs.Text, request => request.Value!, (request, value) => request with { Value = value }),
        RequestFields.Define<string>("value_base64", "Value to write, encoded as Base64. Use this instead of `value`.",
            ScalarCodecs.Text, request => request.Base64!, (request, value) => request with { Base64 = value }),
        RequestFields.Define("content_type", "Media type of the value.", ScalarCodecs.Text, request => request.ContentType, (request, type) => request with { ContentType = type }),
        RequestFields.Define("metadata", "Protocol metadata stored with the value.", ScalarCodecs.Text, request => request.Metadata, (request, metadata) => request with { Metadata = metadata }),
        RequestFields.DefineOptional("ttl", "Time to live of the value.", ScalarCodecs.Duration, request => request.Ttl, (request, ttl) => request with { Ttl = ttl }),
        RequestFields.Define("only_if_absent", "Whether to write only if a quorum read finds no existing value for the key.",
            ScalarCodecs.Boolean, request => request.OnlyIfAbsent, (request, only) => request with { OnlyIfAbsent = only }),
        RequestFields.Define("modify", "With `add_to_set`, the client reads the key, merges its siblings as a set, adds `value` and writes the result.",
            ScalarCodecs.Choice(("none", false), ("add_to_set", true)), request => request.IsAddToSet,
            (request, adds) => request with { IsAddToSet = adds }),
        CreateContextField(),
    ];

    private static MappingField<RequestDraft> CreateContextField() => RequestFields.Define(
        "context", "Context to send: `none`, the context of the client's last read (`last_read`), or that of another step (such as `w1.context`).",
            ScalarCodecs.Text, request => request.ContextSource, (request, context) => request with { ContextSource = context });

    internal static MappingField<T>[] CreateRequestOptionFields<T>(MappingFieldFactory<T> fields, Func<T, RequestOptions> get, Func<T, RequestOptions, T> set) =>
    [
        fields.DefineOptional("n", "Number of replicas to contact, in preference list order.", ScalarCodecs.Integer(1, 100), x => get(x).Replicas,
            (x, v) => set(x, get(x) with { Replicas = v })),
        fields.DefineOptional("r", "Read quorum (R).", ScalarCodecs.Integer(1, 100), x => get(x).Read, (x, v) => set(x, get(x) with { Read = v })),
        fields.DefineOptional("w", "Write quorum (W).", ScalarCodecs.Integer(1, 100), x => get(x).Write, (x, v) => set(x, get(x) with { Write = v })),
        fields.DefineOptional("pr", "Minimum number of primary replicas that must respond to a read.",
            ScalarCodecs.Integer(0, 100), x => get(x).PrimariesRead, (x, v) => set(x, get(x) with { PrimariesRead = v })),
        fields.DefineOptional("pw", "Minimum number of primary replicas that must acknowledge a write.",
            ScalarCodecs.Integer(0, 100), x => get(x).PrimariesWrite, (x, v) => set(x, get(x) with { PrimariesWrite = v })),
        fields.DefineOptional("timeout", "How long the coordinator waits for a quorum.", ScalarCodecs.Duration, x => get(x).Timeout, (x, v) => set(x, get(x) with { Timeout = v })),
        fields.DefineOptional("sloppy", "Whether fallback nodes may be used.", ScalarCodecs.Boolean, x => get(x).IsSloppy, (x, v) => set(x, get(x) with { IsSloppy = v })),
        fields.Define("notfound_ok", "Whether a replica's not-found response counts toward the read quorum (R).",
            ScalarCodecs.Boolean, x => get(x).NotFoundCounts, (x, v) => set(x, get(x) with { NotFoundCounts = v })),
        fields.Define("basic_quorum", "Whether a read ends early once a majority of replicas have failed or (with `notfound_ok: false`) have not found the key.",
            ScalarCodecs.Boolean, x => get(x).IsBasicQuorum,
            (x, v) => set(x, get(x) with { IsBasicQuorum = v })),
        fields.Define("only_if_unchanged", "Whether to reject a write if the coordinator holds a version that the write's context does not include.",
            ScalarCodecs.Boolean, x => get(x).OnlyIfUnchanged,
            (x, v) => set(x, get(x) with { OnlyIfUnchanged = v })),
    ];

    private static ConversionResult<ScriptStep> BuildStep(StepDraft draft)
    {
        if (draft.RequestCount != 1)
        {
            return ConversionResult<ScriptStep>.Failure("A script step must have exactly one of 'get', 'put' or 'delete'.");
        }

        if (GetTrigger(draft) is not { } start)
        {
            return ConversionResult<ScriptStep>.Failure("A script step needs either 'at' with a time or 'after' with a step and its outcome (such as w1.ok, w1.fail or w1.done).");
        }

        var request = draft.Arguments!;
        return new ScriptStep(
            draft.Id, draft.Client, start,
            BuildRequest(draft.Operation, request))
        {
            Via = draft.EntryNode,
            Options = request.RequestOptions == RequestOptions.None ? null : request.RequestOptions
        };
    }

    private static ScriptStart? GetTrigger(StepDraft draft)
    {
        if (draft.At is { } at)
        {
            return draft.After is null && draft.Delay == TimeSpan.Zero ? new ScriptStart.At(Instant.After(at)) : null;
        }

        var dot = draft.After?.LastIndexOf('.') ?? -1;
        if (dot < 1)
        {
            return null;
        }

        StepEnd? end = draft.After![(dot + 1)..] switch { "ok" => StepEnd.Ok, "fail" => StepEnd.Fail, "done" => StepEnd.Done, _ => null };
        return end is { } known ? new ScriptStart.After(draft.After[..dot], known, draft.Delay) : null;
    }

    private static ScriptOperation BuildRequest(string operation, RequestDraft request) => operation switch
    {
        "get" => new ScriptOperation.Get(request.Key),
        "delete" => new ScriptOperation.Delete(request.Key, ParseContextSource(request.ContextSource)),
        _ when request.IsAddToSet => new ScriptOperation.Add(request.Key, request.Value ?? throw new ArgumentException("'modify: add_to_set' requires 'value', which is the element to add.")),
        _ => new ScriptOperation.Put(request.Key, BuildContent(request), request.OnlyIfAbsent ? new ScriptContext.None() : ParseContextSource(request.ContextSource), request.OnlyIfAbsent),
    };

    internal static ScriptContext ParseContextSource(string text) => text switch
    {
        "none" => new ScriptContext.None(),
        "last_read" => new ScriptContext.LastRead(),
        _ when text.EndsWith(".context", StringComparison.Ordinal) => new ScriptContext.OfStep(text[..^".context".Length]),
        _ => throw new ArgumentException(string.Create(CultureInfo.InvariantCulture, $"Invalid context '{text}'. Use none, last_read or the context of another step (such as w1.context).")),
    };

    private static WriteContent BuildContent(RequestDraft request)
    {
        var content = BuildContent(request.Value, request.Base64, request.ContentType);
        return content with { TimeToLive = request.Ttl, Metadata = request.Metadata };
    }

    internal static WriteContent BuildContent(string? value, string? valueBase64, string contentType) => (value, valueBase64) switch
    {
        ({ } text, null) => new WriteContent(WriteContent.Text(text).Value, contentType),
        (null, { } base64) => new WriteContent(DecodeBase64(base64), contentType),
        _ => throw new ArgumentException("A put must have exactly one of 'value' or 'value_base64'."),
    };

    private static byte[] DecodeBase64(string base64)
    {
        var bytes = new byte[base64.Length];
        return Convert.TryFromBase64String(base64, bytes, out var length) ? bytes[..length] : throw new ArgumentException("'value_base64' is not valid Base64.");
    }

    private sealed record StepDraft
    {
        public string Id { get; init; } = "";

        public string Client { get; init; } = "";

        public TimeSpan? At { get; init; }

        public string? After { get; init; }

        public TimeSpan Delay { get; init; }

        public NodeId? EntryNode { get; init; }

        public int RequestCount { get; init; }

        public string Operation { get; init; } = "";

        public RequestDraft? Arguments { get; init; }
    }

    private sealed record RequestDraft
    {
        public Key Key { get; init; }

        public string? Value { get; init; }

        public string? Base64 { get; init; }

        public string ContentType { get; init; } = WriteContent.TextContentType;

        public string Metadata { get; init; } = "";

        public TimeSpan? Ttl { get; init; }

        public bool OnlyIfAbsent { get; init; }

        public bool IsAddToSet { get; init; }

        public string ContextSource { get; init; } = "last_read";

        public RequestOptions RequestOptions { get; init; } = RequestOptions.None;
    }
}
