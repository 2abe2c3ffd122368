namespace DynamoKv.Web.Api.Http;

/// <summary>Defines the API's shared query parameters and their OpenAPI descriptions.</summary>
internal static class ApiQueryParameters
{
    public static readonly QueryParameter ViaNode = new("via", ApiValueKind.Text,
        "The node that receives the request. By default, requests rotate among the nodes that are up.");
    public static readonly QueryParameter QueriedNode = new("via", ApiValueKind.Text,
        "The node to query. Default: the node that serves the request or, in a simulation, the first node that is up.");
    public static readonly QueryParameter HintHolder = new("via", ApiValueKind.Text,
        "Returns only the hints stored on this node. Default: all nodes.");
    public static readonly QueryParameter PlannerNode = new("via", ApiValueKind.Text,
        "The member that handles the request and stores the planned changes. Default: the member that already "
        + "stores planned changes or, if there is none, the first member that is up.");
    public static readonly QueryParameter Range = new("range", ApiValueKind.Number,
        "Selects the range of the ring that contains this position (0 to 4294967295). Default: the range with the "
        + "most keys.");
    public static readonly QueryParameter Depth = new("depth", ApiValueKind.Number,
        "The number of Merkle tree levels to return below the root (0 to 10). Default: 4.");
    public static readonly QueryParameter ReadQuorum = new("r", ApiValueKind.Number,
        "The read quorum: the number of responses required for this read (1 to N).");
    public static readonly QueryParameter WriteQuorum = new("w", ApiValueKind.Number,
        "The write quorum: the number of acknowledgements required for this write (1 to N).");
    public static readonly QueryParameter PrimaryReadQuorum = new("pr", ApiValueKind.Number,
        "The number of responses that must come from primary replicas (0 to r).");
    public static readonly QueryParameter PrimaryWriteQuorum = new("pw", ApiValueKind.Number,
        "The number of acknowledgements that must come from primary replicas (0 to w).");
    public static readonly QueryParameter Timeout = new("timeout_ms", ApiValueKind.Number,
        "How long the coordinator waits for a quorum, in milliseconds (1 to 60000). A simulation uses simulated time.");
    public static readonly QueryParameter Sloppy = new("sloppy", ApiValueKind.Flag,
        "Whether fallback nodes can replace unresponsive primary replicas. With false (a strict quorum), a replica "
        + "that is rebuilding does not count toward a read either. Default: the cluster setting.");
    public static readonly QueryParameter TimeToLive = new(
        "ttl_seconds", ApiValueKind.Number,
        "The time to live in seconds (1 to 315360000). By default, the value does not expire.");
    public static readonly QueryParameter ExpiresAt = new(
        "expires_at_ms", ApiValueKind.Number,
        "The expiration time in milliseconds on the cluster's clock, instead of ttl_seconds. To keep a value's TTL, "
        + "send the expires_at of a read, multiplied by 1,000. 0 is refused. A real node also refuses values up to "
        + "10^11, which are times in seconds or durations.");
    public static readonly QueryParameter RawValue = new("raw", ApiValueKind.Flag,
        "If true, returns the raw bytes of the value as a download, with its stored content type, instead of "
        + "the JSON response. In a generated client, read the response body as bytes.");
    public static readonly QueryParameter Prefix = new("prefix", ApiValueKind.Text,
        "Returns only keys that start with this prefix (case-sensitive).");
    public static readonly QueryParameter AllowPartial = new("partial", ApiValueKind.Flag,
        "If true, returns the readable data, even if members do not respond or rows are corrupt.");
    public static readonly QueryParameter Limit = new("limit", ApiValueKind.Number,
        "The maximum number of entries to return (1 to 1000). Default: 100.");
    public static readonly QueryParameter Cursor = new("cursor", ApiValueKind.Text,
        "The page to return. Use the next_cursor value from the previous page. The cursor keeps the prefix or key of "
        + "its listing. A request that specifies another one is refused.");
    public static readonly QueryParameter EventKey = new("key", ApiValueKind.Text, "Returns only events that involve this key.");

    public const int MaxTimeoutMilliseconds = 60_000;

    public const int MaxPageSize = 1_000;

    public const int DefaultPageSize = 100;
}
