using System.Buffers;
using System.Text.Json;

namespace DynamoKv.Client.Transport;

/// <summary>Builds the HTTP requests, and rejects input that HTTP would otherwise alter silently.</summary>
internal static class NodeRequests
{
    public const string ContextHeader = "X-Dynamo-Context";
    public const string DetailsHeader = "X-Dynamo-Details";
    public const int KeysPerPage = 1_000;

    private const string ApiPath = "/api/v1";
    private const string ShortPagesHeader = "X-Dynamo-Short-Pages";
    private const string LargePagesHeader = "X-Dynamo-Large-Pages";

    // Canonicalization would remove the keys "." and "..".
    private static readonly UriCreationOptions ExactPath = new()
    {
        DangerousDisablePathAndQueryCanonicalization = true,
    };

    private static readonly byte[] EmptyObject = "{}"u8.ToArray();

    /// <summary>Returns the URL of the API. An address that names the API or one of its runs is used as is.</summary>
    public static string GetApiRoot(Uri node)
    {
        var address = ExchangeErrors.FormatAddress(node);
        return address.EndsWith(ApiPath, StringComparison.Ordinal)
            || address.Contains(ApiPath + "/runs/", StringComparison.Ordinal) ? address : address + ApiPath;
    }

    public static HttpRequestMessage CreateGet(string root, string key, GetOptions? options)
    {
        var query = AddParameter("", "r", options?.ReadQuorum);
        query = AddParameter(query, "pr", options?.PrimaryReadQuorum);
        query = AddParameter(query, "timeout_ms", GetMilliseconds(options?.QuorumTimeout));
        query = AddParameter(query, "sloppy", FormatFlag(options?.SloppyQuorum));
        return CreateForKey(HttpMethod.Get, root, key, query);
    }

    public static HttpRequestMessage CreateWrite(
        string root, KeyContext context, BinaryData? value, WriteOptions? options)
    {
        var query = AddParameter("", "w", options?.WriteQuorum);
        query = AddParameter(query, "pw", options?.PrimaryWriteQuorum);
        query = AddParameter(query, "timeout_ms", GetMilliseconds(options?.QuorumTimeout));
        query = AddParameter(query, "ttl_seconds", value is null ? null : GetTtlSeconds(options));
        query = AddParameter(query, "expires_at_ms", options?.ExpiresAt?.ToUnixTimeMilliseconds());
        query = AddParameter(query, "sloppy", FormatFlag(options?.SloppyQuorum));
        var request = CreateForKey(value is null ? HttpMethod.Delete : HttpMethod.Put, root, context.Key, query);

        // A delete needs a body, because SocketsHttpHandler resends a request without one if its connection closes.
        request.Content = value is null
            ? new SendOnceContent(EmptyObject, ValueMediaTypes.Json)
            : new SendOnceContent(value, RequireHeaderText(ValueMediaTypes.ToStored(value.MediaType), "media type"));
        AddHeader(request, ContextHeader, context.Token, "context");
        AddHeader(request, "If-Match", options?.IfMatch, "ETag");
        AddHeader(request, "If-None-Match", options?.IfAbsent == true ? "*" : null, "condition");
        return request;
    }

    public static HttpRequestMessage CreateListing(string root, string? prefix, string? cursor)
    {
        var query = AddParameter("", "limit", KeysPerPage);
        query = AddParameter(query, "prefix", string.IsNullOrEmpty(prefix) ? null : Escape(prefix, "prefix"));
        query = AddParameter(query, "cursor", cursor is null ? null : Escape(cursor, "cursor"));
        var request = Create(HttpMethod.Get, $"{root}/keys{query}");

        // Otherwise, a long run of deleted or expired keys could outlast the attempt.
        request.Headers.Add(ShortPagesHeader, "true");
        request.Headers.Add(LargePagesHeader, "true");
        return request;
    }

    public static HttpRequestMessage CreateBatch(string root, IReadOnlyList<BatchOperation> operations)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer);
        foreach (var operation in operations)
        {
            WriteLine(json, operation);
            json.Flush();
            json.Reset();
            buffer.Write("\n"u8);
        }

        var request = Create(HttpMethod.Post, $"{root}/data:batch");
        request.Content = new SendOnceContent(buffer.WrittenMemory, "application/x-ndjson");
        return request;
    }

    public static HttpRequestMessage CreateTableFetch(string root) => Create(HttpMethod.Get, $"{root}/routing-table");

    public static void AddHeader(HttpRequestMessage request, string header, string? text, string subject)
    {
        if (text is not null)
        {
            request.Headers.TryAddWithoutValidation(header, RequireHeaderText(text, subject));
        }
    }

    private static void WriteLine(Utf8JsonWriter json, BatchOperation operation)
    {
        var (name, context, options) = operation switch
        {
            BatchOperation.Put write => ("put", write.Context, write.Options),
            BatchOperation.Delete delete => ("delete", delete.Context, delete.Options),
            _ => ("get", (KeyContext?)null, (WriteOptions?)null),
        };
        if (options is { OverridesQuorum: true })
        {
            throw Invalid(
                "A batch uses the cluster's quorum settings. Remove WriteQuorum, PrimaryWriteQuorum, SloppyQuorum and "
                + "QuorumTimeout.");
        }

        json.WriteStartObject();
        json.WriteString("op"u8, name);
        json.WriteString("key"u8, RequireUnicode(operation.Key, "key"));
        if (operation is BatchOperation.Put put)
        {
            json.WriteBase64String("value"u8, put.Value.ToMemory().Span);
            json.WriteString("encoding"u8, "base64"u8);
            json.WriteString("content_type"u8, put.Value.MediaType ?? ValueMediaTypes.Bytes);
            if (GetTtlSeconds(options) is { } seconds)
            {
                json.WriteNumber("ttl_seconds"u8, seconds);
            }
        }

        WriteOptional(json, "context"u8, context?.Token);
        WriteOptional(json, "if_match"u8, options?.IfMatch);
        WriteOptional(json, "if_none_match"u8, options?.IfAbsent == true ? "*" : null);
        json.WriteEndObject();
    }

    private static void WriteOptional(Utf8JsonWriter json, ReadOnlySpan<byte> name, string? text)
    {
        if (text is not null)
        {
            json.WriteString(name, text);
        }
    }

    private static HttpRequestMessage CreateForKey(HttpMethod method, string root, string key, string query)
    {
        var request = Create(method, $"{root}/data/{EscapeKey(key)}{query}");
        request.Headers.TryAddWithoutValidation("Prefer", "return=minimal");
        return request;
    }

    private static HttpRequestMessage Create(HttpMethod method, string url) => new(method, new Uri(url, in ExactPath));

    public static long? GetTtlSeconds(WriteOptions? options) =>
        options?.TimeToLive is { } ttl ? (long)Math.Ceiling(ttl.TotalSeconds) : null;

    public static long? GetMilliseconds(TimeSpan? timeout) =>
        timeout is { } wait ? (long)Math.Ceiling(wait.TotalMilliseconds) : null;

    private static string AddParameter(string query, string name, long? value) =>
        AddParameter(query, name, value?.ToString(CultureInfo.InvariantCulture));

    private static string AddParameter(string query, string name, string? value) =>
        value is null ? query : $"{query}{(query.Length == 0 ? '?' : '&')}{name}={value}";

    public static string EscapeKey(string key) => key.Contains('\0', StringComparison.Ordinal)
        ? throw Invalid("The key contains U+0000, which a URL cannot contain. Use a batch for this key.")
        : Escape(key, "key");

    private static string Escape(string text, string subject) => Uri.EscapeDataString(RequireUnicode(text, subject));

    // Encoders replace an unpaired surrogate with U+FFFD, which would make different keys equal.
    private static string RequireUnicode(string text, string subject)
    {
        var rest = text.AsSpan();
        while (rest.IndexOfAnyInRange('\uD800', '\uDFFF') is >= 0 and var index)
        {
            rest = Rune.DecodeFromUtf16(rest[index..], out _, out var length) == OperationStatus.Done
                ? rest[(index + length)..]
                : throw Invalid($"The {subject} contains an unpaired surrogate. Use valid Unicode text.");
        }

        return text;
    }

    public static string RequireHeaderText(string text, string subject) =>
        text.Length == 0 || text.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? throw Invalid($"The {subject} must be printable ASCII and not empty. Check it for line breaks.")
            : text;

    private static DynamoKvException Invalid(string message) => new(DynamoKvError.InvalidRequest, message);

    private static string? FormatFlag(bool? flag) => flag is { } isSet ? (isSet ? "true" : "false") : null;
}
