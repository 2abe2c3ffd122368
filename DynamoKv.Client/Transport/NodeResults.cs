namespace DynamoKv.Client.Transport;

/// <summary>Converts responses to results, and decides whether a failed write may have been applied.</summary>
internal static class NodeResults
{
    /// <summary>
    /// The context that includes no versions. A batch reports no context for a key that never existed, and a blind
    /// write would discard a value that another client has written since the read.
    /// </summary>
    public const string EmptyContext = "AQAA";

    /// <summary>A batch line has no Retry-After header, so the API specifies this delay.</summary>
    private static readonly TimeSpan BatchRetryDelay = TimeSpan.FromSeconds(1);

    public static GetResult ToRead(HttpExchange exchange, string key)
    {
        var fields = ShortResponseReader.ParseRead(exchange);
        var missingKeyContext = exchange.Status == 404 ? exchange.GetHeader(NodeRequests.ContextHeader) : null;
        var read = MatchRead(exchange.Status, fields, key, exchange.GetHeader("ETag"), missingKeyContext)
            ?? throw ExchangeErrors.Describe(exchange, fields);
        return exchange.Details is { } details ? read with { Details = details } : read;
    }

    public static WriteResponse ToWrite(HttpExchange exchange, string key, bool isDelete)
    {
        var fields = ShortResponseReader.ParseWrite(exchange);
        if (MatchWrite(exchange.Status, fields, key, isDelete, exchange.GetHeader("ETag")) is { } response)
        {
            return exchange.Details is { } details ? response with { Details = details } : response;
        }

        var error = ExchangeErrors.Describe(exchange, fields);
        return IsUnapplied(exchange, fields) ? throw error : Unknown(error);
    }

    public static ListedKeys ToListing(HttpExchange exchange)
    {
        var fields = exchange.ParseBody();

        // A node of 0.11.0 reports an incomplete page with status 200.
        if (exchange.Status is 200 or 503
            && fields is { AnsweredNodes: { } have, NeededNodes: { } need } && have < need)
        {
            throw CreateIncompleteListingError(exchange.Node, exchange.Status, have, need, fields.MissingNodes);
        }

        return exchange.Status == 200 && fields is { Keys: { } keys, AnsweredNodes: not null, NeededNodes: not null }
            ? new ListedKeys(keys, fields.NextCursor)
            : throw ExchangeErrors.Describe(exchange, fields);
    }

    public static DynamoKvException CreateIncompleteListingError(
        Uri node, int? status, int responded, int needed, string?[]? missing)
    {
        var names = missing is [_, ..] ? $" Missing members: {string.Join(", ", missing)}." : "";
        var message = $"{ExchangeErrors.FormatAddress(node)} could not list all keys, because only {responded} of "
            + $"{needed} nodes responded. Retry when all are up.{names}";
        return new(DynamoKvError.Unavailable, message) { Node = node, Status = status, IsIncompleteListing = true };
    }

    public static IReadOnlyList<BatchResult> ToBatch(HttpExchange exchange, IReadOnlyList<BatchOperation> operations)
    {
        var results = new List<BatchResult>(operations.Count);
        var rest = exchange.Status == 200 ? exchange.Body : default;
        while (results.Count < operations.Count && rest.IndexOf((byte)'\n') is >= 0 and var end
            && ResponseFields.Parse(rest[..end], isBatchLine: true) is { } line
            && MatchLine(exchange.Node, line, operations[results.Count]) is { } result)
        {
            results.Add(result);
            rest = rest[(end + 1)..];
        }

        if (results.Count == operations.Count)
        {
            return results;
        }

        var fields = exchange.ParseBody();
        var error = results.Count > 0 && exchange.Failure is null
            ? ExchangeErrors.Create(exchange, DynamoKvError.ConnectionLost,
                $"returned results for only {results.Count} of {operations.Count} operations. Check the node's log.")
            : ExchangeErrors.Describe(exchange, fields);
        if (results.Count == 0 && (IsUnapplied(exchange, fields) || operations.All(op => op is BatchOperation.Get)))
        {
            throw error;
        }

        results.AddRange(operations.Skip(results.Count).Select(operation => Fail(operation, error, isCertain: false)));
        return results;
    }

    /// <summary>Returns the result of one operation, or null if the fields are not a response to it.</summary>
    public static BatchResult? MatchLine(Uri node, ResponseFields line, BatchOperation operation)
    {
        if (operation is BatchOperation.Get)
        {
            if (MatchRead(line.Status, line, operation.Key, line.ETag, null) is { } read)
            {
                return new BatchResult { Read = read };
            }
        }
        else if (MatchWrite(line.Status, line, operation.Key, operation is BatchOperation.Delete, null) is { } write)
        {
            return new BatchResult { Write = write };
        }

        // The server omits the key if it could not read the request line.
        if (line is not { Error: not null, Status: >= 400 } || (line.Key ?? operation.Key) != operation.Key)
        {
            return null;
        }

        var error = ExchangeErrors.FromServer(node, line, line.Status == 503 ? BatchRetryDelay : null);
        return Fail(operation, error, IsRejection(line));
    }

    private static GetResult? MatchRead(
        int? status, ResponseFields? fields, string key, string? etag, string? missingKeyContext) => fields switch
        {
            _ when fields?.Key != key => null,
            { Context: { Length: > 0 } token, Siblings: { } siblings } when status is 200 or 300 =>
                new GetResult(KeyContext.FromToken(key, token), siblings) { ETag = etag },
            { Status: 404, Error: not null } when status == 404 => new GetResult(
                KeyContext.FromToken(key, (missingKeyContext ?? fields.Context) is { Length: > 0 } reported
                    ? reported
                    : EmptyContext),
                []),
            _ => null,
        };

    private static WriteResponse? MatchWrite(
        int? status, ResponseFields? fields, string key, bool isDelete, string? etag) => fields switch
        {
            _ when fields?.Key != key => null,
            { Context: { Length: > 0 } token } when status == 200 => new WriteResponse(WriteOutcome.Applied)
            {
                Context = KeyContext.FromToken(key, token),
                ETag = etag ?? fields.NewETag,
                Dot = fields.Dot,
            },
            { Status: 412 } when status == 412 => new WriteResponse(WriteOutcome.ConditionFailed),
            { Status: 404 } when status == 404 && isDelete => new WriteResponse(WriteOutcome.NotFound),
            _ => null,
        };

    // A proxy or another server sends these statuses instead of forwarding the request. DynamoKv never redirects.
    private static bool IsUnapplied(HttpExchange exchange, ResponseFields? fields) =>
        exchange.Failure is not null ? exchange.IsUnsent
        : ExchangeErrors.IsProblem(exchange, fields) ? IsRejection(fields!)
        : exchange.Status is 301 or 302 or 307 or 308
            or 400 or 401 or 403 or 404 or 405 or 407 or 411 or 413 or 414 or 415 or 429 or 431;

    // A 409 without a context means that a simulation was paused, possibly while the write was in flight.
    private static bool IsRejection(ResponseFields error) =>
        error is { IsUnapplied: true } or { Status: < 500 and not 409 } or { Status: 409, Context: not null };

    public static BatchResult Fail(BatchOperation operation, DynamoKvException error, bool isCertain) =>
        isCertain || operation is BatchOperation.Get
            ? new BatchResult { Error = error }
            : new BatchResult { Write = Unknown(error) };

    private static WriteResponse Unknown(DynamoKvException cause) => new(WriteOutcome.Unknown) { Cause = cause };
}
