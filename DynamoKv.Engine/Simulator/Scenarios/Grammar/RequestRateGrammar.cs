using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of "workload.rate", which controls when clients send requests.</summary>
internal static class RequestRateGrammar
{
    private static readonly MappingFieldFactory<RequestRateDraft> RateFields = new(new RequestRateDraft());
    private static readonly MappingFieldFactory<RateChange> ChangeFields = new(new RateChange(TimeSpan.Zero, 0));
    private static readonly MappingFieldFactory<RateBursts> BurstFields = new(new RateBursts(TimeSpan.Zero, TimeSpan.Zero, 0));

    public static ScenarioValueCodec<ClientPace> RequestRate { get; } = new ConvertingCodec<RequestRateDraft, ClientPace>(
        new MappingCodec<RequestRateDraft>(
            "workload.rate", "Request rate. Specify either `open` or `closed`.", RateFields.Defaults,
            RateFields.DefineOptional(
                "open",
                "Open-loop rate, in operations per second across all clients. Each client sends one request at a time and queues the rest, so high rates need many clients.",
                ScalarCodecs.Rate, draft => draft.OpenLoopRate, (draft, rate) => draft with { OpenLoopRate = rate }),
            RateFields.Define("arrivals", "Whether open-loop requests arrive at random (`poisson`) or regular (`uniform`) intervals.",
                ScalarCodecs.Choice(("poisson", Arrivals.Poisson), ("uniform", Arrivals.Uniform)), draft => draft.Arrivals,
                (draft, arrivals) => draft with { Arrivals = arrivals }),
            RateFields.Define("changes", "Changes to the open-loop rate, in time order.", new ListCodec<RateChange>(CreateChangeCodec()), draft => draft.Changes,
                (draft, changes) => draft with { Changes = changes }),
            RateFields.Define<RateBursts>("bursts", "Periodic bursts at a different open-loop rate.", CreateBurstCodec(), draft => draft.Bursts!, (draft, bursts) => draft with { Bursts = bursts }),
            RateFields.Define("closed", "Whether each client waits for a response before starting its next operation (closed loop).",
                ScalarCodecs.Boolean, draft => draft.IsClosedLoop, (draft, closed) => draft with { IsClosedLoop = closed }),
            RateFields.Define<Latency>("think", "Pause between a client's operations in a closed loop.",
                LatencyGrammar.Latency, draft => draft.ThinkTime!, (draft, think) => draft with { ThinkTime = think })),
        draft => draft switch
        {
            { OpenLoopRate: { } rate, IsClosedLoop: false, ThinkTime: null } => new ClientPace.Open(rate, draft.Arrivals) { Changes = draft.Changes, Bursts = draft.Bursts },
            { OpenLoopRate: null, IsClosedLoop: true, Changes.IsEmpty: true, Bursts: null } => new ClientPace.Closed(draft.ThinkTime ?? Latency.Constant(TimeSpan.Zero)),
            _ => ConversionResult<ClientPace>.Failure("Specify either 'open' with a rate (and optionally 'changes' and 'bursts') or 'closed: true' (and optionally 'think')."),
        },
        pace => pace switch
        {
            ClientPace.Open open => $"{{ open: {ScalarCodecs.Rate.Format(open.PerSecond)}{(open.Arrivals == Arrivals.Poisson ? "" : ", arrivals: uniform")}{open.RateChangeFields} }}",
            ClientPace.Closed closed => $"{{ closed: true, think: {closed.Think} }}",
        });

    private static MappingCodec<RateChange> CreateChangeCodec() => new(
        "workload.rate.changes", "A change to the open-loop rate.", ChangeFields.Defaults,
        ChangeFields.Define("at", "Time at which the rate starts to change.",
            ScalarCodecs.Duration, change => change.At, (change, at) => change with { At = at }, isRequired: true),
        ChangeFields.Define("to", "New request rate. A rate of 0 stops all requests.",
            ScalarCodecs.Rate, change => change.To, (change, rate) => change with { To = rate }, isRequired: true),
        ChangeFields.Define("over", "Time over which the rate changes linearly to the new value.",
            ScalarCodecs.Duration, change => change.Over, (change, over) => change with { Over = over }));

    private static MappingCodec<RateBursts> CreateBurstCodec() => new(
        "workload.rate.bursts", "Periodic bursts at a different open-loop rate.", BurstFields.Defaults,
        BurstFields.Define("every", "Time from the start of one burst to the start of the next. The first burst starts after one such interval.",
            ScalarCodecs.Duration, bursts => bursts.Every,
            (bursts, every) => bursts with { Every = every }, isRequired: true),
        BurstFields.Define("for", "Length of each burst.", ScalarCodecs.Duration, bursts => bursts.For, (bursts, duration) => bursts with { For = duration }, isRequired: true),
        BurstFields.Define("to", "Request rate during a burst.", ScalarCodecs.Rate, bursts => bursts.To, (bursts, rate) => bursts with { To = rate }, isRequired: true));

    private sealed record RequestRateDraft
    {
        public double? OpenLoopRate { get; init; }

        public Arrivals Arrivals { get; init; } = Arrivals.Poisson;

        public ImmutableArray<RateChange> Changes { get; init; } = [];

        public RateBursts? Bursts { get; init; }

        public bool IsClosedLoop { get; init; }

        public Latency? ThinkTime { get; init; }
    }
}
