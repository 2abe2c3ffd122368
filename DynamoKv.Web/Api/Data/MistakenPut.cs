using DynamoKv.Engine.DataApi;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api.Data;

/// <summary>Detects a put whose raw body would replace a value with something that the client did not mean.</summary>
internal static class MistakenPut
{
    private const string FormContentType = "application/x-www-form-urlencoded";

    // Only this exact spelling counts, because the .NET client and the commands send "text/plain; charset=utf-8".
    private const string FetchContentType = "text/plain;charset=UTF-8";

    private const string OnlyTimeToLive =
        "Nothing was stored, because the put has a TTL but no value, and a put cannot change only the TTL. Read the "
        + "key, and write its value again with the context and the new TTL. To store an empty value, send the "
        + "header 'Content-Type: application/octet-stream'.";

    private const string RiakEnvelope =
        "Nothing was stored, because the body has the fields of a JSON put, which Riak routes do not accept. Send only "
        + "the value as the body, and the context of your read in the X-Riak-Vclock header. To store the whole body as "
        + "the value, send it as application/json.";

    // A proxy or a browser adds one of these. The server renames X-Forwarded-For if it trusts the proxy.
    private static readonly string[] RelayHeaders =
    [
        ForwardedHeadersDefaults.XForwardedForHeaderName, ForwardedHeadersDefaults.XOriginalForHeaderName, "Forwarded",
        HeaderNames.Via, "Sec-Fetch-Mode", HeaderNames.Origin,
    ];

    /// <summary>Returns the reason to refuse a put on the data route, or null.</summary>
    public static string? FindProblem(HttpRequest request, WriteContent content, EnvelopeKind envelope) =>
        envelope == EnvelopeKind.ForThisKey || (envelope != EnvelopeKind.None && HasDefaultType(request))
            ? PutEnvelope.Refusal
            : FindTimeToLiveProblem(request, content);

    /// <summary>Returns the reason to refuse a Riak object, or null.</summary>
    public static string? FindRiakProblem(HttpRequest request, Key key, WriteContent content) =>
        PutEnvelope.Classify(key, content) == EnvelopeKind.ForThisKey
            ? RiakEnvelope
            : FindTimeToLiveProblem(request, content);

    /// <summary>Returns a warning if a stored value looks like the body of a JSON put, or null otherwise.</summary>
    public static string? FindWarning(WriteContent content, EnvelopeKind envelope) => envelope == EnvelopeKind.None
        ? null
        : $"The entire body was stored as the value because it was sent as {content.ContentType}. To store only the "
            + "'value' field, send the body as application/json.";

    private static string? FindTimeToLiveProblem(HttpRequest request, WriteContent content) =>
        content is { Value.IsEmpty: true, TimeToLive: not null }
        && (HasDefaultType(request) || IsEmptyStringContent(request))
            ? OnlyTimeToLive
            : null;

    // A client that chose a content type means what it sends, but curl and JavaScript's fetch add one by default.
    private static bool HasDefaultType(HttpRequest request) => request.ContentType is null or "" or FetchContentType
        || request.ContentType.StartsWith(FormContentType, StringComparison.OrdinalIgnoreCase);

    // The .NET client gives text the same type as StringContent does, but sends an empty body in chunks. If a proxy or
    // a browser has replaced the chunks with a length, only the client's request for a short response sets it apart.
    private static bool IsEmptyStringContent(HttpRequest request) =>
        request is { ContentType: WriteContent.TextContentType, ContentLength: 0 }
        && !(ShortResponses.IsRequested(request.Headers) && IsRelayed(request));

    // Unless it is configured otherwise, nginx adds no header and uses HTTP/1.0.
    private static bool IsRelayed(HttpRequest request) =>
        HttpProtocol.IsHttp10(request.Protocol) || RelayHeaders.Any(request.Headers.ContainsKey);
}
