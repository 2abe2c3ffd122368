using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Batch;

/// <summary>A validated line of a batch request: one put, get or delete on one key.</summary>
internal sealed record BatchLine(OperationKind Kind, Key Key, WriteContent? Content, CausalContext? Context)
{
    /// <summary>The preconditions of the write, or null if the write is unconditional.</summary>
    public Preconditions? Conditions { get; private init; }

    public RequestOptions Options { get; private init; } = RequestOptions.None;

    public bool IsDeleteWithoutContext => Kind == OperationKind.Delete && Context is null;

    /// <summary>The warning to return if the operation succeeds, or null if there is none.</summary>
    public string? Warning => Content is null ? null : ExpiryWarning.Find(Content);

    public string OperationName => Kind switch
    {
        OperationKind.Put => "put",
        OperationKind.Get => "get",
        _ => "delete",
    };

    public static BatchLine FromRequest(BatchLineRequest request, BatchRequestOptions options)
    {
        var kind = request.Op switch
        {
            "put" => OperationKind.Put,
            "get" => OperationKind.Get,
            "delete" => OperationKind.Delete,
            _ => throw ApiException.BadRequest("The field 'op' must be put, get or delete."),
        };
        if (!Key.TryCreate(request.Key, out var key, out var error))
        {
            throw ApiException.BadRequest(error);
        }

        RejectInapplicableFields(kind, request);
        var content = kind == OperationKind.Put ? ParseContent(request) : null;
        return new BatchLine(kind, key, content, DataEndpoints.ParseContext(key, request.Context))
        {
            Options = kind == OperationKind.Get ? options.Reads : options.Writes,
            Conditions = Preconditions.Parse(request.IfMatch, request.IfNoneMatch),
        };
    }

    public ClientRequest ToClientRequest(OperationId operation) => Kind switch
    {
        OperationKind.Put => new ClientRequest.Put(operation, Key, Options, Content!, Context, OnlyIfAbsent: false),
        OperationKind.Get => new ClientRequest.Get(operation, Key, Options),
        _ => new ClientRequest.Delete(operation, Key, Options, Context),
    };

    private static void RejectInapplicableFields(OperationKind kind, BatchLineRequest request)
    {
        if (kind != OperationKind.Put && (request.Value ?? request.Encoding ?? request.ContentType ?? (object?)request.TtlSeconds) is not null)
        {
            throw ApiException.BadRequest(
                "The fields 'value', 'encoding', 'content_type' and 'ttl_seconds' are valid only for a put.");
        }

        if (kind == OperationKind.Get && (request.Context ?? request.IfMatch ?? request.IfNoneMatch) is not null)
        {
            throw ApiException.BadRequest(
                "The fields 'context', 'if_match' and 'if_none_match' are valid only for a put or a delete.");
        }
    }

    private static WriteContent ParseContent(BatchLineRequest request)
    {
        var value = request.Value ?? throw ApiException.BadRequest(request.TtlSeconds is null
            ? "A put requires the field 'value'."
            : "A put requires the field 'value', because it cannot change only the TTL. Nothing was written.");
        var bytes = LineValue.Decode(value, request.Encoding);
        var type = DataEndpoints.ValidateContentType(request.ContentType ?? WriteContent.TextContentType);
        return new WriteContent(bytes, type) { TimeToLive = request.TtlSeconds is { } ttlSeconds ? DataEndpoints.ValidateTimeToLive(ttlSeconds) : null };
    }
}
