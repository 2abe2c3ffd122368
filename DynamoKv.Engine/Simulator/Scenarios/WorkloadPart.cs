// The workload section of a scenario file, with its key set and operation mix.
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Engine.Scenarios;

/// <summary>The workload section of a scenario file: the clients and the requests that they send.</summary>
public sealed record WorkloadPart
{
    /// <summary>The number of clients that generate continuous load. If this is 0, only the script runs.</summary>
    public int Clients { get; init; }

    /// <summary>
    /// True for "clients: auto", which creates clients on demand. <see cref="Clients"/> is then
    /// <see cref="ClientLoad.MaxClients"/>, and any other number of clients turns this off.
    /// </summary>
    internal bool HasAutoClients { get => field && Clients == ClientLoad.MaxClients; init; }

    public TimeSpan Start { get; init; }

    /// <summary>The time at which the clients stop, or null to stop when the scenario ends.</summary>
    public TimeSpan? Stop { get; init; }

    public ClientPace Pace { get; init; } = new ClientPace.Open(10);

    public KeyPart Keys { get; init; } = new();

    public MixPart Mix { get; init; } = new();

    public PutMode Puts { get; init; } = PutMode.LastRead;

    /// <summary>The minimum size of a value, in bytes.</summary>
    public int ValueBytes { get; init; }

    /// <summary>The values to write, in round-robin order. If empty, unique values are generated.</summary>
    public ImmutableArray<string> Values { get; init; } = [];

    /// <summary>The clients' timeout and retry policy, or null to wait indefinitely.</summary>
    public ClientRetry? Retry { get; init; }

    public RequestOptions Request { get; init; } = RequestOptions.None;

    public Coordination Coordination { get; init; } = Coordination.ServerDriven;

    /// <summary>True if clients use the current ring instead of the initial one.</summary>
    internal bool FollowsMembership { get; init; }

    public ImmutableArray<ScriptStep> Script { get; init; } = [];

    /// <inheritdoc cref="ClusterPart.StatedFields"/>
    internal ImmutableArray<string> StatedFields { get; init; } = [];

    internal bool UsesSets => Puts == PutMode.AddToSet || Script.Any(step => step.Ask is ScriptOperation.Add);

    /// <summary>Converts the section to engine options, with <paramref name="end"/> as the default stop time.</summary>
    public ClientOptions ToOptions(Instant end) => new()
    {
        Load = Clients == 0 ? null : new ClientLoad
        {
            Clients = Clients,
            HasAutoClients = HasAutoClients,
            Start = Instant.After(Start),
            Stop = Stop is { } stop ? Instant.After(stop) : end,
            Pace = Pace,
            Keys = Keys.ToKeyChoice(),
            GetShare = Mix.Get,
            DeleteShare = Mix.Delete,
            Puts = Puts,
            ValueBytes = ValueBytes,
            Values = Values,
        },
        Script = Script,
        Retry = Retry,
        Request = Request,
        Coordination = Coordination,
        FollowsMembership = FollowsMembership,
    };
}

/// <summary>The keys that a workload accesses, and their popularity distribution.</summary>
public sealed record KeyPart
{
    /// <summary>The number of generated keys, named key-0001, key-0002 and so on.</summary>
    public int Count { get; init; } = 100;

    /// <summary>Explicit key names. If empty, numbered keys are generated.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>The Zipf exponent of key popularity, or 0 for a uniform distribution.</summary>
    public double Zipf { get; init; }

    /// <summary>True if each seed has its own ring. The keys keep their names.</summary>
    internal bool IsPlacedPerSeed { get; init; }

    /// <summary>True if every key is stored before the run starts.</summary>
    internal bool IsPreloaded { get; init; }

    internal int Total => Names.IsEmpty ? Count : Names.Length;

    internal KeyChoice ToKeyChoice() => Names.IsEmpty ? KeyChoice.Numbered(Count, Zipf) : new KeyChoice([.. Names.Select(Key.Of)], Zipf);
}

/// <summary>The fractions of gets, puts and deletes in a workload, which sum to 1.</summary>
public sealed record MixPart
{
    public double Get { get; init; } = 0.5;

    public double Put { get; init; } = 0.5;

    public double Delete { get; init; }
}
