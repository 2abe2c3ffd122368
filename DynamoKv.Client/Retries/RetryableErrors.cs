namespace DynamoKv.Client.Retries;

/// <summary>Classifies errors by whether another attempt could succeed.</summary>
internal static class RetryableErrors
{
    /// <summary>True if the same address may succeed later.</summary>
    public static bool IsTransient(DynamoKvException error) => error.Error switch
    {
        DynamoKvError.Unreachable or DynamoKvError.ConnectionLost => true,
        DynamoKvError.Timeout or DynamoKvError.Unavailable => true,
        DynamoKvError.UnexpectedResponse => error.Status is null or 408 or 429 or >= 500,
        _ => false,
    };

    /// <summary>True if the problem lies with the address, not the request, so another address may succeed.</summary>
    public static bool AllowsFailover(DynamoKvException error) =>
        IsTransient(error) || error.Error is DynamoKvError.Tls or DynamoKvError.UnexpectedResponse;

    /// <summary>True if no server received the request.</summary>
    public static bool IsConnectFailure(DynamoKvException error) =>
        error.Error is DynamoKvError.Unreachable or DynamoKvError.Tls;
}
