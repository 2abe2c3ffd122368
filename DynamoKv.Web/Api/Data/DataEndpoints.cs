using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.Data;

/// <summary>Maps PUT, GET, HEAD and DELETE /data/{key}.</summary>
/// <remarks>
/// Simulated nodes share one port, so the <c>via</c> parameter selects the entry node. An unsupported option is
/// rejected, so that no client relies on one that has no effect. Siblings do not return 200, because a client that does
/// not check for them would mistake one for the value.
/// </remarks>
internal static class DataEndpoints
{
    public const string ContextHeader = "X-Dynamo-Context";

    private const string KeyRoutePattern = "/data/{key}";
    private const string RawContentType = "application/octet-stream";

    private static readonly string[] PutBodyFields = ["value", "context", "ttl_seconds"];

    private static readonly RequestBodyMetadata PutBody = RequestBodyMetadata
        .Required(("value", ApiValueKind.Text), ("context", ApiValueKind.Text), ("ttl_seconds", ApiValueKind.Number))
        .WithRequiredFields("value")
        .OrContentType(RawContentType);

    private static readonly KeyRoute Put = new(
        "PUT", AccessScope.Write, PutAsync, ApiQueryParameters.WriteQuorum, ApiQueryParameters.PrimaryWriteQuorum,
        ApiQueryParameters.Sloppy, ApiQueryParameters.Timeout, ApiQueryParameters.ViaNode,
        ApiQueryParameters.TimeToLive, ApiQueryParameters.ExpiresAt);

    private static readonly KeyRoute Get = new(
        "GET", AccessScope.Read, GetAsync, ApiQueryParameters.ReadQuorum, ApiQueryParameters.PrimaryReadQuorum,
        ApiQueryParameters.Sloppy, ApiQueryParameters.Timeout, ApiQueryParameters.RawValue, ApiQueryParameters.ViaNode);

    private static readonly KeyRoute Delete = new(
        "DELETE", AccessScope.Write, DeleteAsync, ApiQueryParameters.WriteQuorum, ApiQueryParameters.PrimaryWriteQuorum,
        ApiQueryParameters.Sloppy, ApiQueryParameters.Timeout, ApiQueryParameters.ViaNode);

    /// <summary>Returns the route of a get, put or delete, or null for another method.</summary>
    public static KeyRoute? FindRoute(string method) => method switch
    {
        "GET" => Get,
        "PUT" => Put,
        "DELETE" => Delete,
        _ => null,
    };

    public static void Map(IEndpointRouteBuilder routes)
    {
        MapKeyRoute(routes, Put)
            .Describe<PutAnswer>(ApiTag.Data, "putValue", "Write a value",
                "Send a JSON body with \"value\" and, optionally, \"context\" and \"ttl_seconds\". With any other "
                + "content type, the whole body is the value, and the context goes in the X-Dynamo-Context header. A "
                + "write without a context is a blind write, which supersedes the versions stored on its coordinator. "
                + "With If-Match, the write succeeds only if the ETag matches the stored version. With If-None-Match: "
                + "*, it succeeds only if the key does not exist. After ttl_seconds, the value is treated as deleted. "
                + "Returns 400 for such a JSON body, or for an empty body with a TTL, if the content type is missing "
                + "or is a default: a form's type, or exactly text/plain;charset=UTF-8. An empty StringContent of "
                + ".NET with a TTL also returns 400. So does a JSON body with a context of this key, under every type "
                + "except application/json and application/vnd.dynamokv.value+json. "
                + "The response includes the ETag of the new version unless the key has siblings. It contains a "
                + "warning in \"message\" if expires_at_ms has already passed, if an empty value was stored with a "
                + "TTL, or if a JSON body was stored verbatim because it was sent with another content type. A "
                + "simulation also warns there if the TTL exceeds the time that can pass between two requests.",
                400, 409, 412, 413, 415, 503, 504)
            .WithMetadata(PutBody);
        MapKeyRoute(routes, Get)
            .Describe<GetAnswer>(ApiTag.Data, "getValue", "Read a value",
                "Returns the value and its context. If the key has concurrent versions, returns 300 with all "
                + "siblings. A 404 response also returns a context, in the X-Dynamo-Context header. If the key has a "
                + "tombstone, the body contains the context as well. With raw=true, returns the raw bytes of the "
                + "value with its stored content type. Returns 304 with no body if If-None-Match matches the stored "
                + "version.",
                400, 404, 409, 412, 503, 504)
            .ProducesResponse<GetAnswer>(StatusCodes.Status300MultipleChoices, "application/json")
            // The raw=true response is described only in prose. OpenAPI cannot tie a media type to a query parameter,
            // so listing one here would make generated clients type every read as either JSON or bytes.
            .Produces(StatusCodes.Status304NotModified);
        MapKeyRoute(routes, Get with { Method = "HEAD" })
            .Describe<GetAnswer>(ApiTag.Data, "getValue", "Read a value's headers",
                "Same as GET, but returns no body.", 400, 404, 409, 412, 503, 504)
            .ProducesResponse<GetAnswer>(StatusCodes.Status300MultipleChoices, "application/json")
            .Produces(StatusCodes.Status304NotModified);
        MapKeyRoute(routes, Delete)
            .Describe<DeleteAnswer>(ApiTag.Data, "deleteValue", "Delete a value",
                "Deletes the versions returned by an earlier read. Send the context from that read in the "
                + "X-Dynamo-Context header. Without a context, the server reads the key first and deletes exactly the "
                + "versions that it finds. With If-Match, the delete succeeds only if the ETag matches the stored "
                + "version.", 400, 404, 409, 412, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Optional(("context", ApiValueKind.Text)));
    }

    private static RouteHandlerBuilder MapKeyRoute(IEndpointRouteBuilder routes, KeyRoute route) =>
        routes.MapApi(route.Method, KeyRoutePattern, route.HandleAsync, route.Parameters)
            .WithMetadata(SkipsSnapshotRefresh.Instance, SupportsPreconditions.Instance)
            .RequireAuthorization(AccessPolicies.CreatePolicy(route.Scope));

    private static async Task<IResult> PutAsync(ApiRequestContext call)
    {
        RoutingEndpoints.AddOffer(call);
        var options = ParseWriteOptions(call);
        var (content, contextText, envelope) = await ReadContentAsync(call);
        var context = ParseContext(call.Key, contextText);
        var conditions = Preconditions.ParseForWrite(call.Http.Request.Headers, context);
        var put = new ClientRequest.Put(default, call.Key, options, content, context, OnlyIfAbsent: false);
        var mayOnlyCreate = conditions is null && PutEnvelope.MayOnlyCreate(envelope, put);
        conditions = mayOnlyCreate ? Preconditions.OnlyIfAbsent : conditions;
        var (response, failure) = conditions is not null
            ? await ConditionalWrite.SubmitAsync(call.Client, put, conditions, call.CancellationToken)
            : (await call.Client.SubmitAsync(put, call.CancellationToken), null);
        OperationDetails.AddIfRequested(call, response);
        return failure is null ? DataResults.FromPut(call, response, content, envelope)
            : mayOnlyCreate ? throw ApiException.BadRequest(PutEnvelope.Refusal)
            : DataResults.PreconditionFailed(call, failure);
    }

    private static async Task<IResult> GetAsync(ApiRequestContext call)
    {
        RoutingEndpoints.AddOffer(call);
        var get = new ClientRequest.Get(default, call.Key, ParseReadOptions(call));
        var isRaw = call.Query.GetFlag(ApiQueryParameters.RawValue.Name);
        var response = await call.Client.SubmitAsync(get, call.CancellationToken);
        OperationDetails.AddIfRequested(call, response);
        return ReadResults.FromRead(call, response, isRaw);
    }

    private static async Task<IResult> DeleteAsync(ApiRequestContext call)
    {
        RoutingEndpoints.AddOffer(call);
        var options = ParseWriteOptions(call);
        var context = ParseContext(call.Key, await ReadDeleteContextAsync(call.Http));
        var delete = new ClientRequest.Delete(default, call.Key, options, context);
        var conditions = Preconditions.ParseForWrite(call.Http.Request.Headers, context);
        var (response, failure) = conditions is not null
            ? await ConditionalWrite.SubmitAsync(call.Client, delete, conditions, call.CancellationToken)
            : (await call.Client.SubmitAsync(delete, call.CancellationToken), null);
        OperationDetails.AddIfRequested(call, response);
        return failure is null
            ? DataResults.FromDelete(call, response)
            : DataResults.PreconditionFailed(call, failure);
    }

    public static RequestOptions ParseReadOptions(ApiRequestContext call) => new(
        Read: ParseQuorumParameter(call, ApiQueryParameters.ReadQuorum, 1),
        PrimariesRead: ParseQuorumParameter(call, ApiQueryParameters.PrimaryReadQuorum, 0),
        Timeout: ParseTimeout(call),
        IsSloppy: ParseSloppy(call));

    public static RequestOptions ParseWriteOptions(ApiRequestContext call) => new(
        IsSloppy: ParseSloppy(call),
        Write: ParseQuorumParameter(call, ApiQueryParameters.WriteQuorum, 1),
        PrimariesWrite: ParseQuorumParameter(call, ApiQueryParameters.PrimaryWriteQuorum, 0),
        Timeout: ParseTimeout(call));

    private static bool? ParseSloppy(ApiRequestContext call)
    {
        var isSloppy = call.Query.GetOptionalFlag(ApiQueryParameters.Sloppy.Name);
        return WriteLimits.FindSloppyProblem(isSloppy, call.Session.Options) is { } problem
            ? throw ApiException.BadRequest(problem)
            : isSloppy;
    }

    private static int? ParseQuorumParameter(ApiRequestContext call, QueryParameter parameter, int low) =>
        call.Query.GetInteger(parameter.Name, low, call.Session.Options.Quorum.N);

    private static TimeSpan? ParseTimeout(ApiRequestContext call) =>
        call.Query.GetInteger(ApiQueryParameters.Timeout.Name, 1, ApiQueryParameters.MaxTimeoutMilliseconds) is { } wait ? TimeSpan.FromMilliseconds(wait) : null;

    public static CausalContext? ParseContext(Key key, string? text) => text is null ? null
        : CausalContext.TryDecodeFor(key, text, out var context, out var error) ? context
        : throw ApiException.BadRequest(error);

    private static string? GetHeader(HttpRequest request, string name) =>
        request.Headers.TryGetValue(name, out var values) ? values.ToString() : null;

    private static async Task<(WriteContent Content, string? Context, EnvelopeKind Envelope)> ReadContentAsync(
        ApiRequestContext call)
    {
        var http = call.Http;
        var ttl = ParseTimeToLive(call.Query);
        if (!RequestBody.IsJson(http.Request))
        {
            var bytes = await RequestBody.ReadValueAsync(http);
            var content = new WriteContent(bytes, GetContentType(http.Request))
            {
                TimeToLive = ApplyExpiration(call, ttl),
            };
            var envelope = PutEnvelope.Classify(call.Key, content);
            return MistakenPut.FindProblem(http.Request, content, envelope) is { } problem
                ? throw ApiException.BadRequest(problem)
                : (content, GetHeader(http.Request, ContextHeader), envelope);
        }

        var body = await RequestBody.ReadJsonAsync(http);
        var value = ReadEnvelopeValue(body);
        RequestBody.ValidateValueSize(Encoding.UTF8.GetByteCount(value));
        ttl = ApplyExpiration(call, ResolveTimeToLive(ParseTimeToLive(body), ttl));
        var text = WriteContent.Text(value) with { TimeToLive = ttl };
        return (text, GetContextText(http.Request, body), EnvelopeKind.None);
    }

    // A body of another shape is most likely a document that the caller meant to store.
    private static string ReadEnvelopeValue(JsonElement body)
    {
        try
        {
            return RequestBody.ValidateFields(body, PutBodyFields).GetOptionalString("value")
                ?? throw ApiException.BadRequest("The required field 'value' is missing. Send {\"value\": \"...\"}.");
        }
        catch (ApiException error)
        {
            throw ApiException.BadRequest(
                $"{error.Message} To store a JSON document, send it with the content type "
                + "application/vnd.dynamokv.value+json, or serialize it to a string in the field 'value'.");
        }
    }

    private static TimeSpan? ApplyExpiration(ApiRequestContext call, TimeSpan? ttl)
    {
        if (call.Query.GetText(ApiQueryParameters.ExpiresAt.Name) is not { } text)
        {
            return ttl;
        }

        return ttl is null
            ? ExpiryParameter.Parse(text, call.Session)
            : throw ApiException.BadRequest("Specify either ttl_seconds or expires_at_ms, not both.");
    }

    private static TimeSpan? ResolveTimeToLive(TimeSpan? fromBody, TimeSpan? fromQuery) =>
        fromBody is null || fromQuery is null || fromBody == fromQuery ? fromBody ?? fromQuery
        : throw ApiException.BadRequest(
            "The request body and the query string specify different values for ttl_seconds. Specify it only once.");

    /// <summary>Returns the context from the JSON body or the header. If both are present, they must match.</summary>
    private static string? GetContextText(HttpRequest request, JsonElement body)
    {
        var (fromBody, header) = (body.GetOptionalString("context"), GetHeader(request, ContextHeader));
        return fromBody is null || header is null || fromBody == header
            ? fromBody ?? header
            : throw ApiException.BadRequest(
                $"The request body and the {ContextHeader} header contain different contexts. Send only the context "
                + "from your most recent read.");
    }

    private static async Task<string?> ReadDeleteContextAsync(HttpContext http)
    {
        if (http.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody != true || http.Request.ContentLength == 0)
        {
            return GetHeader(http.Request, ContextHeader);
        }

        return RequestBody.IsJson(http.Request)
            ? GetContextText(http.Request, await RequestBody.ReadObjectAsync(http, "context"))
            : throw ApiException.BadRequest(
                $"The body of a delete request must be {{\"context\": \"...\"}}, sent as application/json. "
                + $"Alternatively, omit the body and send the context in the {ContextHeader} header.");
    }

    public static TimeSpan? ParseTimeToLive(IQueryCollection query)
    {
        var seconds = query.GetInteger(ApiQueryParameters.TimeToLive.Name, 1, (int)WriteContent.MaxTimeToLive.TotalSeconds);
        return seconds is { } ttl ? TimeSpan.FromSeconds(ttl) : null;
    }

    public static TimeSpan? ParseTimeToLive(JsonElement body)
    {
        if (!body.TryGetProperty("ttl_seconds", out var ttl) || ttl.ValueKind == JsonValueKind.Null)
        {
            return null;
        }

        return ValidateTimeToLive(ttl.ValueKind == JsonValueKind.Number && ttl.TryGetInt64(out var seconds) ? seconds : 0);
    }

    public static TimeSpan ValidateTimeToLive(long seconds) => WriteLimits.FindTimeToLiveProblem(seconds) is { } problem
        ? throw ApiException.BadRequest(problem)
        : TimeSpan.FromSeconds(seconds);

    private static string GetContentType(HttpRequest request) => ValidateContentType(request.ContentType ?? RawContentType);

    public static string ValidateContentType(string type) =>
        WriteLimits.FindContentTypeProblem(type) is { } problem ? throw ApiException.BadRequest(problem) : type;
}
