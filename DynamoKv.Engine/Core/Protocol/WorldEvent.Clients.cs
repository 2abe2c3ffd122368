// Events that record client requests and their outcomes.
namespace DynamoKv.Engine.Protocol;

public closed partial record WorldEvent
{
    /// <summary>The base type of client events.</summary>
    /// <param name="Client">The client's name.</param>
    /// <param name="Intent">
    /// Identifies the logical operation. Retries share this value, as do the read and the write of an add.
    /// </param>
    public closed record OfClient(string Client, string Intent) : WorldEvent
    {
        /// <summary>The client name that all callers from outside the simulation share. It is not a session.</summary>
        internal const string ExternalCaller = "external-client";
    }

    /// <summary>A client sent a request to an entry node.</summary>
    /// <param name="Attempt">The attempt number, starting at 1.</param>
    /// <param name="Intended">The scheduled start of the logical operation, from which latency is measured.</param>
    public sealed record ClientAsked(
        string Client, string Intent, OperationId Operation, OperationKind Kind, Key Key, int Attempt, Instant Intended) : OfClient(Client, Intent);

    public sealed record ClientHeard(string Client, string Intent, OperationId Operation, ClientOutcome Outcome) : OfClient(Client, Intent);

    /// <summary>A client stopped waiting for a response.</summary>
    /// <param name="Operation">The abandoned operation, or null if the request was never sent.</param>
    public sealed record ClientLeft(string Client, string Intent, OperationId? Operation, ClientLoss Reason) : OfClient(Client, Intent);
}

/// <summary>The outcome of an operation as seen by its client.</summary>
public enum ClientOutcome
{
    /// <summary>The client is still waiting for a response.</summary>
    Open,

    Done,

    /// <summary>The operation failed and will never take effect.</summary>
    NotDone,

    /// <summary>The outcome is unknown. The operation may take effect at any time, or never.</summary>
    Unknown,
}

/// <summary>The reason a client stopped waiting for a response.</summary>
public enum ClientLoss
{
    WaitedTooLong,

    /// <summary>The entry node crashed.</summary>
    ConnectionBroken,

    /// <summary>The entry node did not accept the request because it was down or its queue was full.</summary>
    NotTaken,

    NobodyUp,

    /// <summary>The request was never sent because the client's queue was full.</summary>
    LineFull,
}
