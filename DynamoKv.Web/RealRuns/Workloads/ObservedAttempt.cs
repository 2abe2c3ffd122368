namespace DynamoKv.Web.RealRuns.Workloads;

/// <summary>One attempt at an operation, as its client observed it. All times are scenario times.</summary>
/// <remarks>
/// A client has one attempt in progress at a time. If the attempt has neither a <see cref="Returned"/> time nor a
/// <see cref="Loss"/>, the run ended first, and the outcome is unknown.
/// </remarks>
internal sealed record ObservedAttempt
{
    public required string Client { get; init; }

    /// <summary>The logical operation, such as "c1-17" or a step ID. Retries and read-modify-writes share it.</summary>
    public required string Intent { get; init; }

    /// <summary>The one-based attempt number. A read-modify-write counts its reads and writes separately.</summary>
    public required int Attempt { get; init; }

    /// <summary>The request. Its operation ID is the driver's own, which no node sees, or default if unsent.</summary>
    public required ClientRequest Request { get; init; }

    /// <summary>The node that the client chose, or null if the client sent nothing.</summary>
    public NodeId? Entry { get; init; }

    /// <summary>The element that the operation adds to a set, or null.</summary>
    public string? Element { get; init; }

    /// <summary>The scheduled start of the logical operation, from which latency is measured.</summary>
    public required Instant Intended { get; init; }

    public required Instant Invoked { get; init; }

    /// <summary>The time at which the client received the response, or null if it received none.</summary>
    public Instant? Returned { get; init; }

    /// <summary>The reason why the client stopped waiting or sent nothing, or null.</summary>
    public ClientLoss? Loss { get; init; }

    /// <summary>The time of the <see cref="Loss"/>.</summary>
    public Instant? Abandoned { get; init; }

    /// <summary>The outcome, as a simulated client classifies it. An abandoned read has failed.</summary>
    public ClientOutcome Outcome { get; init; } = ClientOutcome.Unknown;

    /// <summary>False if the request certainly reached no node, so that it had no effect.</summary>
    public bool MayHaveArrived { get; init; }

    /// <summary>
    /// The node's response, or null if none reached the driver. If <see cref="Returned"/> is null, the response came
    /// too late or a client cut dropped it. It then identifies the operation, but the client never saw it.
    /// </summary>
    public ObservedResponse? Response { get; init; }
}
