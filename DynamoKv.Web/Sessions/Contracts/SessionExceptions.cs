// Exceptions for requests that a cluster session cannot accept.
namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Thrown when the entry node for a request is down or has not joined, or all nodes are down.</summary>
public sealed class NodeDownException(string message) : Exception(message);

/// <summary>Thrown when a run was closed or has stopped permanently because of a limit or an error.</summary>
public sealed class RunStoppedException(string message) : Exception(message)
{
    /// <summary>True if another run replaces this run immediately, so the request can be retried.</summary>
    public bool IsRetryable { get; init; }
}

/// <summary>Thrown while the main run is still being restored after a restart.</summary>
public sealed class RunRestoringException(string message, TimeSpan retryAfter) : Exception(message)
{
    public TimeSpan RetryAfter => retryAfter;
}

/// <summary>Thrown when a user tries to modify a run that another user owns or has reserved.</summary>
public sealed class RunReservedException(string message) : InvalidOperationException(message);

/// <summary>Thrown when the user's access token lacks a required scope.</summary>
public sealed class ScopeMissingException(string message) : InvalidOperationException(message);

/// <summary>Thrown when a user tries to modify a recorded run, which is read-only.</summary>
public sealed class RunReadOnlyException(string message) : Exception(message);

/// <summary>Thrown when a node does not respond in time. The outcome of the request is unknown.</summary>
public sealed class NodeUnresponsiveException(string message) : Exception(message);

/// <summary>Thrown when a simulation-only operation is requested on a live cluster.</summary>
public sealed class SimulationRequiredException(string message) : Exception(message);

/// <summary>Thrown when a request is sent to a paused run.</summary>
public sealed class RunPausedException(string message) : Exception(message);

/// <summary>Thrown when opening a run would exceed a server limit.</summary>
public sealed class RunLimitException(string message) : Exception(message);
