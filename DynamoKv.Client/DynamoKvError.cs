namespace DynamoKv.Client;

/// <summary>The cause of a <see cref="DynamoKvException"/>.</summary>
public enum DynamoKvError
{
    /// <summary>No connection could be opened, for example because the address is wrong or the node is down.</summary>
    Unreachable,

    /// <summary>The TLS handshake failed, for example because the server's certificate is not trusted.</summary>
    Tls,

    /// <summary>The connection was closed before the whole response arrived.</summary>
    ConnectionLost,

    /// <summary>The node or its replicas did not respond in time.</summary>
    Timeout,

    /// <summary>The node is overloaded, is not ready, or could not reach a quorum.</summary>
    Unavailable,

    /// <summary>The response did not come from DynamoKv, such as a proxy's error page, or could not be parsed.</summary>
    UnexpectedResponse,

    /// <summary>The access token is missing, wrong or no longer valid.</summary>
    Unauthenticated,

    /// <summary>The access token lacks the required scope.</summary>
    Forbidden,

    /// <summary>The server rejected the request, for example because the value is too large.</summary>
    InvalidRequest,

    /// <summary>The key has too many siblings. Read it, and write the merged value with the read's context.</summary>
    TooManySiblings,

    /// <summary>Pending changes have reached <see cref="DynamoKvClientOptions.MaxCacheBytes"/>.</summary>
    TooManyPendingChanges,
}
