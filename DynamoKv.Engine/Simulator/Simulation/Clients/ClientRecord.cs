namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>One attempt by a client to perform an operation, recorded even if the event log is off.</summary>
public readonly record struct ClientRecord
{
    /// <summary>The client's index in <see cref="SimulationRun.ClientNames"/>.</summary>
    public required int Client { get; init; }

    /// <summary>The one-based logical operation number, shared by retries and read-modify-write halves.</summary>
    public required long Intent { get; init; }

    /// <summary>The one-based attempt number. A read-modify-write counts its reads and writes separately.</summary>
    public required int Attempt { get; init; }

    /// <summary>The operation ID, or null if no node was up to receive the request.</summary>
    public OperationId? Operation { get; init; }

    public required OperationKind Kind { get; init; }

    public required Key Key { get; init; }

    /// <summary>The element being added to a set, or null for other operations.</summary>
    public string? Element { get; init; }

    /// <summary>The intended start time, from which latency is measured.</summary>
    public required Instant Intended { get; init; }

    /// <summary>The time at which the client sent the request.</summary>
    public required Instant Invoked { get; init; }

    /// <summary>The time at which the client received the response, or null if none arrived.</summary>
    public Instant? Returned { get; init; }

    public ClientOutcome Outcome { get; init; }

    /// <summary>The dot (version ID) that was written, or null if the client saw no write.</summary>
    public Dot? Written { get; init; }

    /// <summary>The dots (version IDs) that were read, including tombstones. Set only for successful reads.</summary>
    public ImmutableArray<Dot> Shown { get; init; }
}
