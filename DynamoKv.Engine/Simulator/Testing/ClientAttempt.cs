using DynamoKv.Engine.DataApi;

namespace DynamoKv.Engine.Testing;

/// <summary>One request that a client sent to one node. Each retry is another attempt.</summary>
/// <param name="Client">The name of the client.</param>
/// <param name="Node">The name of the node.</param>
/// <param name="Operation">Whether the request is a get, a put or a delete.</param>
/// <param name="Key">The key.</param>
/// <param name="SentAt">The simulated time at which the client sent the request.</param>
public sealed record ClientAttempt(string Client, string Node, OperationKind Operation, string Key, TimeSpan SentAt)
{
    /// <summary>The position among the requests of the same client, starting at 1.</summary>
    public int Number { get; init; }

    /// <summary>What the client observed.</summary>
    public AttemptOutcome Outcome { get; init; }

    /// <summary>The simulated time at which the client observed the outcome, or null while it waits.</summary>
    public TimeSpan? EndedAt { get; init; }

    internal ClientRequest? Request { get; init; }

    /// <summary>The conditional write of a program that this request is a step of, if any.</summary>
    internal ConditionalWriteSteps? Steps { get; init; }

    /// <summary>The node's response, even if the client never received it.</summary>
    internal ClientResponse? Response { get; init; }

    /// <summary>The fault that dropped the request or lost its response, if any.</summary>
    internal ClientFaultKind? Loss { get; init; }

    /// <summary>The time by which a fault delayed the request, if any.</summary>
    internal TimeSpan? Delay { get; init; }
}
