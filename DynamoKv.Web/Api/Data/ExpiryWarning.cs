using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Data;

/// <summary>Detects a valid put that destroys a value, although its client probably meant to set an expiry.</summary>
internal static class ExpiryWarning
{
    private const string AlreadyExpired =
        "The value expired at once, because expires_at_ms is not later than the cluster's current time. Any value that "
        + "it replaced is gone. A read reports expires_at in seconds, so multiply that time by 1,000.";

    private const string EmptyValue =
        "An empty value was stored, and any value that it replaced is gone. A put cannot change only the TTL. To "
        + "extend a TTL, read the key, and write its value again with the context and the new TTL.";

    /// <summary>Returns the message for the response to a successful put, or null if the put looks intended.</summary>
    public static string? Find(WriteContent content) => content.TimeToLive switch
    {
        null => null,
        var timeToLive when timeToLive == WriteLimits.ElapsedTimeToLive => AlreadyExpired,
        _ => content.Value.IsEmpty ? EmptyValue : null,
    };
}
