using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api;

/// <summary>PUT, GET, HEAD and DELETE of /data/{key}.</summary>
internal static class DataRoutes
{
    /// <summary>Carries a context to the server with raw values, and back with every answer that has one.</summary>
    public const string ContextHeader = "X-Dynamo-Context";

    /// <summary>What the JSON body of a put may say.</summary>
    public static readonly string[] BodyWords = ["value", "context", "ttl_seconds"];

    private const string Pattern = "/data/{key}";
    private const string RawContentType = "application/octet-stream";
    private const int MaxContentTypeLength = 255;

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi(
            "PUT", Pattern, PutAsync,
            Parameters.W, Parameters.PrimariesWrite, Parameters.Sloppy, Parameters.Timeout, Parameters.Via, Parameters.TimeToLive)
            .Describe<PutAnswer>(
                "Write a value",
                "A JSON body {\"value\", \"context\"?, \"ttl_seconds\"?}, or any other content type with the value's bytes as body "
                + "and the context in X-Dynamo-Context. Without a context the write is blind: it supersedes what its coordinator holds. "
                + "If-Match with the ETag of a read writes only where that is still what is stored, If-None-Match: * only where nothing live is. "
                + "After ttl_seconds the value reads as deleted. "
                + "The answer has the ETag of what was written, unless siblings stand beside it; "
                + "its message says when JSON was stored as it came, because it was sent as another type.",
                400, 409, 412, 413, 415, 503, 504)
            .WithMetadata(NeedsNoPicture.Instance, TakesConditions.Instance).Requires(AccessScope.Write);
        routes.MapApi("GET", Pattern, GetAsync, Parameters.R, Parameters.PrimariesRead, Parameters.Timeout, Parameters.Raw, Parameters.Via)
            .Describe<GetAnswer>("Read a value", "300 with every sibling when versions are concurrent; 404 with a context in the header, and in the body where a tombstone is known. "
                + "With raw=true the value's bytes, of the type that they were stored with. 304 without a body when the client has the version that If-None-Match names.",
                400, 404, 409, 412, 503, 504)
            .Answers<GetAnswer>(StatusCodes.Status300MultipleChoices, "application/json")
            .Produces(StatusCodes.Status304NotModified)
            .WithMetadata(new OtherTypes("*/*"), NeedsNoPicture.Instance, TakesConditions.Instance);
        routes.MapApi("HEAD", Pattern, GetAsync, Parameters.R, Parameters.PrimariesRead, Parameters.Timeout, Parameters.Raw, Parameters.Via)
            .Describe<GetAnswer>("Read a value's headers", "As GET, without a body.", 400, 404, 409, 412, 503, 504)
            .Answers<GetAnswer>(StatusCodes.Status300MultipleChoices, "application/json")
            .Produces(StatusCodes.Status304NotModified)
            .WithMetadata(NeedsNoPicture.Instance, TakesConditions.Instance);
        routes.MapApi("DELETE", Pattern, DeleteAsync, Parameters.W, Parameters.PrimariesWrite, Parameters.Sloppy, Parameters.Timeout, Parameters.Via)
            .Describe<DeleteAnswer>("Delete a value", "With the context in X-Dynamo-Context; without one it reads first and deletes exactly what it saw. "
                + "If-Match with the ETag of a read deletes only where that is still what is stored.", 400, 404, 409, 412, 415, 503, 504)
            .WithMetadata(NeedsNoPicture.Instance, TakesConditions.Instance).Requires(AccessScope.Write);
    }

    private static async Task<IResult> PutAsync(ApiCall call)
    {
        var options = WriteOptions(call);
        var conditions = Preconditions.Of(call.Http.Request.Headers);
        var (content, contextText) = await ReadContentAsync(call);
        var context = Context(contextText);
        var put = new ClientRequest.Put(default, call.Key, options, content, context, OnlyIfAbsent: false);
        var response = conditions is { BindWrites: true }
            ? await ConditionalWrite.SubmitAsync(call.Client, put, conditions, call.Cancellation)
            : await call.Client.SubmitAsync(put, call.Cancellation);
        var message = RequestBody.IsJson(call.Http.Request) ? null : UnannouncedJson.NoteOn(content);
        return DataAnswers.Put(call, response, content, message);
    }

    /// <summary>Writes whatever is stored, and answers.</summary>
    public static async Task<IResult> WriteAsync(ApiCall call, RequestOptions options, WriteContent content, CausalContext? context)
    {
        var response = await call.Client.SubmitAsync(
            new ClientRequest.Put(default, call.Key, options, content, context, OnlyIfAbsent: false), call.Cancellation);
        return DataAnswers.Put(call, response, content);
    }

    /// <summary>Reads, and answers.</summary>
    public static async Task<IResult> ReadAsync(ApiCall call, RequestOptions options, bool isRaw)
    {
        var response = await call.Client.SubmitAsync(new ClientRequest.Get(default, call.Key, options), call.Cancellation);
        return ReadAnswers.Get(call, response, isRaw);
    }

    private static Task<IResult> GetAsync(ApiCall call)
    {
        var options = new RequestOptions(
            Read: Count(call, Parameters.R, 1), PrimariesRead: Count(call, Parameters.PrimariesRead, 0), Timeout: Timeout(call));
        return ReadAsync(call, options, call.Query.Flag(Parameters.Raw.Name));
    }

    private static async Task<IResult> DeleteAsync(ApiCall call)
    {
        var options = WriteOptions(call);
        var delete = new ClientRequest.Delete(default, call.Key, options, Context(await DeleteContextAsync(call.Http)));
        var response = Preconditions.Of(call.Http.Request.Headers) is { BindWrites: true } conditions
            ? await ConditionalWrite.SubmitAsync(call.Client, delete, conditions, call.Cancellation)
            : await call.Client.SubmitAsync(delete, call.Cancellation);
        return DataAnswers.Delete(call, response);
    }

    private static RequestOptions WriteOptions(ApiCall call)
    {
        var isSloppy = call.Query.Choice(Parameters.Sloppy.Name);
        if (isSloppy == true && call.Session.Options.Handoff is null)
        {
            throw ApiException.BadRequest("This cluster has no hinted handoff, so sloppy=true can't be: leave it out, writes go to the key's primaries only.");
        }

        return new RequestOptions(
            Write: Count(call, Parameters.W, 1), PrimariesWrite: Count(call, Parameters.PrimariesWrite, 0), Timeout: Timeout(call), IsSloppy: isSloppy);
    }

    private static int? Count(ApiCall call, QueryParameter parameter, int low) =>
        call.Query.Number(parameter.Name, low, call.Session.Options.Quorum.N);

    private static TimeSpan? Timeout(ApiCall call) =>
        call.Query.Number(Parameters.Timeout.Name, 1, Parameters.MaxTimeoutMilliseconds) is { } wait ? TimeSpan.FromMilliseconds(wait) : null;

    private static CausalContext? Context(string? text)
    {
        if (text is null)
        {
            return null;
        }

        return CausalContext.TryDecode(text, out var context, out var error) ? context : throw ApiException.BadRequest(error);
    }

    private static string? Header(HttpRequest request, string name) =>
        request.Headers.TryGetValue(name, out var values) ? values.ToString() : null;

    private static async Task<(WriteContent Content, string? Context)> ReadContentAsync(ApiCall call)
    {
        var http = call.Http;
        var life = TimeToLive(call.Query);
        if (!RequestBody.IsJson(http.Request))
        {
            var bytes = await RequestBody.ReadValueAsync(http);
            return (new WriteContent(bytes, ContentType(http.Request)) { TimeToLive = life }, Header(http.Request, ContextHeader));
        }

        var body = await RequestBody.ReadObjectAsync(http, BodyWords);
        var value = body.Text("value") ?? throw ApiException.BadRequest("The body has no 'value': send {\"value\": \"...\"}.");
        RequestBody.RefuseLargeValue(Encoding.UTF8.GetByteCount(value));
        return (WriteContent.Text(value) with { TimeToLive = OneOf(TimeToLive(body), life) }, ContextOf(http.Request, body));
    }

    private static TimeSpan? OneOf(TimeSpan? ofBody, TimeSpan? ofQuery) =>
        ofBody is null || ofQuery is null || ofBody == ofQuery ? ofBody ?? ofQuery
        : throw ApiException.BadRequest("The body and the query parameter name different ttl_seconds: give them once.");

    /// <summary>The context of a JSON body, or of the header.</summary>
    private static string? ContextOf(HttpRequest request, JsonElement body)
    {
        var (said, header) = (body.Text("context"), Header(request, ContextHeader));
        return said is null || header is null || said == header
            ? said ?? header
            : throw ApiException.BadRequest($"The body and {ContextHeader} name different contexts: send the one of the newest read.");
    }

    /// <summary>A delete may send its context as a put does.</summary>
    private static async Task<string?> DeleteContextAsync(HttpContext http)
    {
        if (http.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody != true || http.Request.ContentLength == 0)
        {
            return Header(http.Request, ContextHeader);
        }

        return RequestBody.IsJson(http.Request)
            ? ContextOf(http.Request, await RequestBody.ReadObjectAsync(http, "context"))
            : throw ApiException.BadRequest($"A delete takes no body but {{\"context\": \"...\"}} as application/json: send none, and the context in {ContextHeader}.");
    }

    private static TimeSpan? TimeToLive(IQueryCollection query)
    {
        var seconds = query.Number(Parameters.TimeToLive.Name, 1, (int)WriteContent.MaxTimeToLive.TotalSeconds);
        return seconds is { } life ? TimeSpan.FromSeconds(life) : null;
    }

    private static TimeSpan? TimeToLive(JsonElement body)
    {
        if (!body.TryGetProperty("ttl_seconds", out var life) || life.ValueKind == JsonValueKind.Null)
        {
            return null;
        }

        return CheckedTimeToLive(life.ValueKind == JsonValueKind.Number && life.TryGetInt64(out var seconds) ? seconds : 0);
    }

    /// <summary>A time to live that a value can have.</summary>
    public static TimeSpan CheckedTimeToLive(long seconds)
    {
        var most = (long)WriteContent.MaxTimeToLive.TotalSeconds;
        return seconds >= 1 && seconds <= most
            ? TimeSpan.FromSeconds(seconds)
            : throw ApiException.BadRequest($"ttl_seconds must be a whole number of seconds from 1 to {most} (ten years): leave it out for a value that stays.");
    }

    private static string ContentType(HttpRequest request) => CheckedContentType(request.ContentType ?? RawContentType);

    /// <summary>A content type that can be stored and sent as a header.</summary>
    public static string CheckedContentType(string type)
    {
        if (type.Length > MaxContentTypeLength)
        {
            throw ApiException.BadRequest($"The content type has {type.Length} characters: at most {MaxContentTypeLength} are kept.");
        }

        return WriteContent.IsContentType(type)
            ? type
            : throw ApiException.BadRequest("The content type may hold printable ASCII characters only: name the type of the bytes, such as image/png.");
    }
}
