using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of the "workload" section of a scenario file.</summary>
internal static class WorkloadGrammar
{
    private const double MixSumTolerance = 1e-9;
    private const int AutoClients = -1;

    private static readonly MappingFieldFactory<WorkloadPart> WorkloadFields = new(new WorkloadPart());
    private static readonly MappingFieldFactory<KeyPart> KeyFields = new(new KeyPart());
    private static readonly MappingFieldFactory<MixPart> MixFields = new(new MixPart());
    private static readonly MappingFieldFactory<PutSettings> PutFields = new(new PutSettings(PutMode.LastRead, 0, []));
    private static readonly MappingFieldFactory<ClientRetry> RetryFields = new(DefaultedField.BasicRetry);

    public static MappingCodec<WorkloadPart> Workload { get; } = new(
        "workload", "Clients and their requests.", WorkloadFields.Defaults,
        WorkloadFields.Define("clients",
            "Number of clients that send requests continuously. They are named c1, c2 and so on. With `auto`, which "
            + "needs an open loop, each request goes to the longest-idle client, or to a new one if all are busy. "
            + "Requests wait only when 10,000 clients are busy, and clients in the `script` get none of them.",
            ScalarCodecs.IntegerOrKeyword(0, ClientLoad.MaxClients, "auto", AutoClients),
            part => part.HasAutoClients ? AutoClients : part.Clients,
            (part, clients) => part with
            {
                Clients = clients == AutoClients ? ClientLoad.MaxClients : clients,
                HasAutoClients = clients == AutoClients,
            }),
        WorkloadFields.Define("start", "Time at which the clients start.", ScalarCodecs.Duration, part => part.Start, (part, start) => part with { Start = start }),
        WorkloadFields.DefineOptional("stop", "Time at which the clients stop. Defaults to `until`.",
            ScalarCodecs.Duration, part => part.Stop, (part, stop) => part with { Stop = stop }),
        WorkloadFields.Define("rate", "Request rate. Specify either `open` or `closed`.", RequestRateGrammar.RequestRate, part => part.Pace, (part, pace) => part with { Pace = pace }),
        WorkloadFields.Define("keys", "Keys that the clients use.", CreateKeysCodec(), part => part.Keys, (part, keys) => part with { Keys = keys }) with
        {
            ListStatedFields = part => part.StatedFields,
        },
        WorkloadFields.Define("mix", "Proportions of reads, writes and deletes, which must add up to 100%.",
            CreateMixCodec(), part => part.Mix, (part, mix) => part with { Mix = mix }),
        WorkloadFields.Define("put", "Settings for the clients' writes.", CreatePutCodec(), part => new PutSettings(part.Puts, part.ValueBytes, part.Values),
            (part, put) => part with { Puts = put.Mode, ValueBytes = put.ValueBytes, Values = put.Values }),
        WorkloadFields.Define<ClientRetry>("retry",
            "Gives clients a timeout, and makes them retry on another node. Without it, they make one attempt. "
            + "The defaults below are those of the .NET client. `timeouts` has the basic defaults instead.",
            CreateRetryCodec(), part => part.Retry!,
            (part, retry) => part with { Retry = retry }) with
        {
            ListStatedFields = part => part.StatedFields,
        },
        WorkloadFields.Define("request", "Options for every request.", ScriptGrammar.RequestOptionsCodec, part => part.Request, (part, request) => part with { Request = request }),
        WorkloadFields.Define("coordination", "Where clients send requests: to any node (`server_driven`) or to a primary replica of the key (`client_driven`). See the Dynamo paper, section 6.4. "
            + "`dotnet_client` ignores it.",
            ScalarCodecs.Choice(("server_driven", Coordination.ServerDriven), ("client_driven", Coordination.ClientDriven)), part => part.Coordination,
            (part, coordination) => part with { Coordination = coordination }),
        WorkloadFields.Define("follow_membership",
            "Whether clients use the current ring instead of the initial one. They then contact a node once it has "
            + "joined, and stop once it has left. Real runs refuse this if a node joins or leaves.",
            ScalarCodecs.Boolean, part => part.FollowsMembership,
            (part, follows) => part with { FollowsMembership = follows }),
        WorkloadFields.Define("script", "List of individual requests, each with its own start time or trigger.",
            new ListCodec<ScriptStep>(ScriptGrammar.Step, isBlock: true), part => part.Script,
            (part, script) => part with { Script = script }))
    {
        IsBlock = true,
        Validator = part => part.Clients == 0 && part.Script.IsEmpty ? "The workload sends no requests. Set 'clients' to at least 1, or add a 'script'." : null,
    };

    private static MappingCodec<KeyPart> CreateKeysCodec() => new(
        "workload.keys", "Keys that the clients use.", KeyFields.Defaults,
        KeyFields.Define("count", "Number of keys, named key-0001 and so on.", ScalarCodecs.Integer(1, KeyChoice.MaxKeys), part => part.Count, (part, count) => part with { Count = count }),
        KeyFields.Define("names", "Names of the keys. Use this instead of `count`.",
            new ListCodec<string>(ScalarCodecs.Text), part => part.Names, (part, names) => part with { Names = names }),
        KeyFields.Define("pick", "How clients choose a key for each request.", CreateKeyDistributionCodec(), part => part.Zipf, (part, zipf) => part with { Zipf = zipf }),
        KeyFields.Define("preload",
            "Whether every key is stored on its replicas before time zero. Such a value counts as an acknowledged "
            + "write, but not as a request. It cannot be combined with sets, and real runs and hunts ignore it. "
            + "The manual lists its limit in Limits. `false` is the basic default, and that of a scenario with a "
            + "`script`, `by_hand`, sets, or more than 30,000 rows on all replicas in any cell of its sweep.",
            ScalarCodecs.Boolean, part => part.IsPreloaded, (part, isStored) => part with { IsPreloaded = isStored }) with
        {
            ProductionDefault = "true",
        },
        KeyFields.Define("placement",
            "Which nodes store each key. With `fixed`, every seed has the same ring. With `per_seed`, the seed "
            + "chooses the nodes' tokens, so results over seeds cover many placements. Cells with the same seed "
            + "share a placement. `fixed` is the basic default, and that of a scenario with a `script` or `by_hand`. "
            + "Real runs and hunts always use it, and challenges require it.",
            ScalarCodecs.Choice((DefaultedField.Fixed, false), (DefaultedField.PerSeed, true)),
            part => part.IsPlacedPerSeed, (part, isPerSeed) => part with { IsPlacedPerSeed = isPerSeed }) with
        {
            ProductionDefault = DefaultedField.PerSeed,
        })
    {
        Validator = part => part.Names.FirstOrDefault(name => !Primitives.Key.TryCreate(name, out _, out _)) is { } bad
            ? $"'{bad}' is not a valid key. A key must be 1 to 1,024 bytes long." : null,
    };

    private static ScenarioValueCodec<double> CreateKeyDistributionCodec()
    {
        var zipf = new MappingFieldFactory<double>(1);
        var uniform = new MappingCodec<double>("workload.keys.pick: uniform", "Makes all keys equally likely.", 0);
        var zipfShape = new MappingCodec<double>(
            "workload.keys.pick: zipf", "Chooses the i-th key with a probability proportional to 1/i^s.", 1,
            zipf.Define("s", "Zipf exponent, from 0 to 10.", ScalarCodecs.Number, s => s, (_, s) => s));
        return new TaggedUnionCodec<double>(
            "{ dist: uniform } or { dist: zipf, s: 1.1 }", "dist",
            new TaggedUnionCase<double>("uniform", uniform, (node, scope) => uniform.Parse(node, scope), s => s == 0 ? "{}" : null),
            new TaggedUnionCase<double>("zipf", zipfShape, (node, scope) => zipfShape.Parse(node, scope), s => s == 0 ? null : zipfShape.Format(s)));
    }

    private static MappingCodec<MixPart> CreateMixCodec() => new(
        "workload.mix", "Proportions of reads, writes and deletes, which must add up to 100%.", MixFields.Defaults with { Get = 0, Put = 0 },
        MixField("get", "Percentage of operations that are reads.", part => part.Get, (part, share) => part with { Get = share }),
        MixField("put", "Percentage of operations that are writes.", part => part.Put, (part, share) => part with { Put = share }),
        MixField("delete", "Percentage of operations that are deletes.", part => part.Delete, (part, share) => part with { Delete = share }))
    {
        Validator = part => Math.Abs(part.Get + part.Put + part.Delete - 1) > MixSumTolerance
            ? $"The values of 'get', 'put' and 'delete' must add up to 1 (100%), but they add up to {FormatNumber(Math.Round(part.Get + part.Put + part.Delete, 9))}."
            : null,
    };

    private static MappingField<MixPart, double> MixField(string name, string summary, Func<MixPart, double> get, Func<MixPart, double, MixPart> set) =>
        new(name, summary, ScalarCodecs.Fraction, get, set, new MixPart { Get = 0, Put = 0 });

    private static MappingCodec<PutSettings> CreatePutCodec() => new(
        "workload.put", "Settings for the clients' writes.", PutFields.Defaults,
        PutFields.Define("context", "Whether a put sends the context of the client's last read of the key.",
            ScalarCodecs.Choice(("last_read", PutMode.LastRead), ("none", PutMode.Blind)), part => part.Mode == PutMode.Blind ? PutMode.Blind : PutMode.LastRead,
            (part, mode) => part with { Mode = IsReadModifyWrite(part) ? part.Mode : mode }),
        PutFields.Define("modify", "Makes each write a read-modify-write. `add_to_set` merges the siblings as a set and adds an element. `replace` overwrites all siblings.",
            ScalarCodecs.Choice(("none", PutMode.LastRead), ("add_to_set", PutMode.AddToSet), ("replace", PutMode.Replace)), part => IsReadModifyWrite(part) ? part.Mode : PutMode.LastRead,
            (part, mode) => mode == PutMode.LastRead ? part : part with { Mode = mode }),
        PutFields.Define("values", "Values that each client writes in rotation. By default, every value is unique.", new ListCodec<string>(ScalarCodecs.Text),
            part => part.Values, (part, values) => part with { Values = values }),
        PutFields.Define("value_bytes", "Minimum value size in bytes.", ScalarCodecs.Integer(0, 1_000_000), part => part.ValueBytes, (part, bytes) => part with { ValueBytes = bytes }));

    private static MappingCodec<ClientRetry> CreateRetryCodec() => new(
        "workload.retry", "Makes clients retry a failed request on another node.", RetryFields.Defaults,
        RetryFields.Define("max", "Maximum number of retries.", ScalarCodecs.Integer(0, 1_000), retry => retry.Max, (retry, max) => retry with { Max = max }) with
        {
            ProductionDefault = FormatNumber(DotNetClientInstance.Defaults.Max),
        },
        RetryFields.Define("timeout", "Timeout for each attempt.", ScalarCodecs.Duration, retry => retry.Timeout, (retry, timeout) => retry with { Timeout = timeout }) with
        {
            ProductionDefault = FormatDuration(DotNetClientInstance.Defaults.Timeout),
        },
        RetryFields.Define("backoff",
            "Delay before the first retry. The delay doubles with each further retry. With `dotnet_client`, it is "
            + "`Retry.InitialDelay`, which applies only after every node has failed.",
            ScalarCodecs.Duration, retry => retry.Backoff, (retry, backoff) => retry with { Backoff = backoff }) with
        {
            ProductionDefault = FormatDuration(DotNetClientInstance.Defaults.Backoff),
        },
        RetryFields.Define("longest_backoff", "Maximum delay between retries.", ScalarCodecs.Duration, retry => retry.LongestBackoff, (retry, longest) => retry with { LongestBackoff = longest }) with
        {
            ProductionDefault = FormatDuration(DotNetClientInstance.Defaults.LongestBackoff),
        },
        RetryFields.Define("jitter",
            "Percentage of the backoff that is randomized. With `dotnet_client`, all of it always is.",
            ScalarCodecs.Fraction, retry => retry.Jitter, (retry, share) => retry with { Jitter = share }),
        RetryFields.Define("budget",
            "Size of the retry budget. With `dotnet_client`, it is a percentage of the default `Retry.Budget` of 50. "
            + "With `timeouts`, it is the fraction of a retry that each operation adds to a shared budget of at most "
            + "10. Clients stop retrying when the budget is empty.",
            ScalarCodecs.Fraction, retry => retry.Budget, (retry, share) => retry with { Budget = share }),
        RetryFields.Define("policy",
            "How clients choose nodes and retry. With `dotnet_client`, the .NET client's own code decides: it prefers "
            + "the key's replicas, avoids a node that failed, and never repeats a write whose outcome is unknown. "
            + "With `timeouts`, they retry every request that got no response, but none that a node refused.",
            ScalarCodecs.Choice(
                ("timeouts", RetryPolicyKind.Timeouts), ("dotnet_client", RetryPolicyKind.DotNetClient)),
            retry => retry.Policy, (retry, policy) => retry with { Policy = policy }),
        RetryFields.Define("instances",
            "Number of .NET clients, such as one per process, that take turns at the operations. Each finds failed "
            + "nodes separately and has its own budget. Only `dotnet_client` uses it.",
            ScalarCodecs.Integer(1, ClientRetry.MaxInstances), retry => retry.Instances,
            (retry, instances) => retry with { Instances = instances }));

    private static bool IsReadModifyWrite(PutSettings part) => part.Mode is PutMode.AddToSet or PutMode.Replace;

    private sealed record PutSettings(PutMode Mode, int ValueBytes, ImmutableArray<string> Values);
}
