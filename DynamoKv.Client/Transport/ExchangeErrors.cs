using System.Text.RegularExpressions;

namespace DynamoKv.Client.Transport;

/// <summary>Describes failed requests. Each message names the node, the cause and what to do next.</summary>
internal static partial class ExchangeErrors
{
    private const int MaxExcerptLength = 400;
    private const int MaxExaminedBytes = 4 * 1024;
    private const string CheckAddress = "Check that the address and its path lead to a DynamoKv node.";
    private const string CheckToken = "Check that the client has a current access token.";
    private const string CheckScopes = "Use an access token that has the required scope.";

    /// <summary>Returns the address without credentials, a query or a final slash.</summary>
    public static string FormatAddress(Uri node) =>
        node.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped).TrimEnd('/');

    // HttpClient.Timeout also throws a nested TimeoutException, but that one wraps the original cancellation.
    public static bool IsConnectFailure(Exception error) => error
        is HttpRequestException
        {
            HttpRequestError: HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError
                or HttpRequestError.SecureConnectionError or HttpRequestError.ProxyTunnelError,
        }
        or OperationCanceledException
        {
            InnerException: TimeoutException { InnerException: not OperationCanceledException },
        };

    /// <summary>Returns true if the fields are DynamoKv's problem details for the response's status.</summary>
    public static bool IsProblem(HttpExchange exchange, ResponseFields? fields) =>
        fields is { Error: not null, Detail: not null, Status: >= 400 } && fields.Status == exchange.Status;

    /// <summary>Describes an exchange that did not produce the expected response.</summary>
    public static DynamoKvException Describe(HttpExchange exchange, ResponseFields? fields) =>
        exchange.Failure is { } failure ? FromNetwork(exchange, failure)
        : IsProblem(exchange, fields) ? FromServer(exchange.Node, fields!, exchange.RetryAfter, exchange.Details)
        : exchange.IsShort ? Create(exchange, DynamoKvError.UnexpectedResponse,
            "responded for another key, or with missing or invalid X-Dynamo headers. Check that no proxy changes "
            + "the path of a request or the headers of a response.")
        : FromForeignResponse(exchange);

    /// <summary>Describes an error that DynamoKv reported in a response body or a batch line.</summary>
    public static DynamoKvException FromServer(
        Uri node, ResponseFields fields, TimeSpan? retryAfter, string? details = null)
    {
        var (error, advice) = fields.Status switch
        {
            401 => (DynamoKvError.Unauthenticated, CheckToken),
            403 => (DynamoKvError.Forbidden, CheckScopes),
            404 or 405 => (DynamoKvError.UnexpectedResponse, CheckAddress),
            408 or 504 => (DynamoKvError.Timeout, "Check the health of the cluster."),
            409 when fields.Context is not null => (DynamoKvError.TooManySiblings, ""),
            409 or >= 500 => (DynamoKvError.Unavailable, "If the error persists, check the health of the cluster."),
            _ => (DynamoKvError.InvalidRequest, ""),
        };
        var message = $"{FormatAddress(node)} returned status {fields.Status}: {Excerpt(fields.Error ?? "")} {advice}";
        return new DynamoKvException(error, message.TrimEnd())
        {
            Node = node,
            Status = fields.Status,
            RetryAfter = retryAfter,
            Details = details,
            IsQuorumFailure = fields is { Status: 504 } or { Status: 503, HasQuorumResult: true },
        };
    }

    public static DynamoKvException Create(HttpExchange exchange, DynamoKvError error, string predicate) =>
        new(error, $"{FormatAddress(exchange.Node)} {predicate}", exchange.Failure)
        {
            Node = exchange.Node,
            Status = exchange.Status,
            RetryAfter = exchange.RetryAfter,
        };

    private static DynamoKvException FromNetwork(HttpExchange exchange, Exception failure)
    {
        var kind = (failure as HttpRequestException)?.HttpRequestError;
        var (error, what, advice) = failure switch
        {
            _ when kind == HttpRequestError.SecureConnectionError => (DynamoKvError.Tls, "failed the TLS handshake",
                "Check that the node uses HTTPS, and that its certificate is trusted and matches the host name."),
            _ when IsConnectFailure(failure) => (DynamoKvError.Unreachable, "is unreachable",
                "Check the address, and that the node is running."),
            OperationCanceledException or TimeoutException => (DynamoKvError.Timeout, "did not respond in time",
                "Check the node's health and the timeouts of the HttpClient."),
            _ when kind == HttpRequestError.InvalidResponse => (DynamoKvError.UnexpectedResponse,
                "did not respond with valid HTTP", CheckAddress),
            _ => (DynamoKvError.ConnectionLost, "did not send a complete response",
                "Check the node's log, the address's scheme and port, and any proxy."),
        };
        return Create(exchange, error, $"{what}: {Excerpt(failure.GetBaseException().Message)} {advice}");
    }

    private static DynamoKvException FromForeignResponse(HttpExchange exchange)
    {
        var (error, advice) = exchange.Status switch
        {
            401 or 407 => (DynamoKvError.Unauthenticated, CheckToken),
            403 => (DynamoKvError.Forbidden, "Check the access rules of any proxy."),
            413 or 414 or 431 => (DynamoKvError.InvalidRequest, "Send a smaller request, or raise the proxy's limit."),
            429 => (DynamoKvError.Unavailable, "Send fewer requests, or raise the proxy's rate limit."),
            >= 500 => (DynamoKvError.UnexpectedResponse, "Check that the proxy can reach a running node."),
            > 300 and < 400 => (DynamoKvError.UnexpectedResponse, "Use the address that the redirect leads to."),
            _ => (DynamoKvError.UnexpectedResponse, CheckAddress),
        };
        var body = Encoding.UTF8.GetString(exchange.Body[..Math.Min(exchange.Body.Length, MaxExaminedBytes)]);
        var isHtml = body.AsSpan().TrimStart().StartsWith('<');
        var (kind, text) = isHtml ? ("an HTML page", Markup().Replace(body, " ")) : ("a body", body);
        return Create(exchange, error, string.IsNullOrWhiteSpace(body)
            ? $"returned status {exchange.Status} with an empty body, which is not a DynamoKv response. {advice}"
            : $"returned status {exchange.Status} with {kind} that is not a complete DynamoKv response: "
                + $"{Excerpt(text)} {advice}");
    }

    /// <summary>Returns a short sentence on one line, without characters that could control a terminal.</summary>
    private static string Excerpt(string text)
    {
        var line = Unprintable().Replace(text, " ").Trim();
        if (line.Length > MaxExcerptLength)
        {
            return line[..(MaxExcerptLength - (char.IsLowSurrogate(line[MaxExcerptLength]) ? 1 : 0))] + "...";
        }

        return line.EndsWith('.') ? line : line + ".";
    }

    [GeneratedRegex(@"[\s\p{Cc}\p{Cf}]+")]
    private static partial Regex Unprintable();

    [GeneratedRegex(@"<(style|script)\b.*?(</\1>|$)|<[^>]*>?", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex Markup();
}
