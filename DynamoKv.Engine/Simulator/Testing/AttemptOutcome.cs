namespace DynamoKv.Engine.Testing;

/// <summary>What a client observed after it sent a request.</summary>
public enum AttemptOutcome
{
    /// <summary>The client is still waiting.</summary>
    Pending,

    /// <summary>The node reported success.</summary>
    Succeeded,

    /// <summary>The node reported an error, such as a missed quorum. A write may still have been applied.</summary>
    Failed,

    /// <summary>The client could not connect, so the node never received the request.</summary>
    Refused,

    /// <summary>The connection broke. A write may have been applied.</summary>
    ConnectionLost,

    /// <summary>The client timed out or was canceled. A write may have been applied, or may be applied later.</summary>
    Abandoned,
}
