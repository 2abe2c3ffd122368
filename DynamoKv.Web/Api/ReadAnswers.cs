using DynamoKv.Web.Api.Riak;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api;

/// <summary>The answer to a read: 200 with one value, 300 with concurrent ones, 404 with none that is live.</summary>
internal static class ReadAnswers
{
    public static IResult Get(ApiCall call, ClientResponse response, bool isRaw)
    {
        if (response is not ClientResponse.Read read)
        {
            return DataAnswers.Other(call, response);
        }

        if (!read.Versions.HasLiveValue)
        {
            // A write after it must not be blind; the body has a context only of tombstones, by which clients tell that the key was deleted.
            var seen = read.Context.Encode();
            return DataAnswers.WithContext(call, seen, DataAnswers.NotFound(call, read.Versions.IsEmpty ? null : seen));
        }

        var (tag, lastModified) = (VersionTag.Of(read.Versions), VersionTag.LastModified(read.Versions));
        call.Http.Response.Headers.ETag = tag;
        call.Http.Response.Headers.LastModified = HeaderUtilities.FormatDate(lastModified);
        var isConflict = read.Versions.Siblings.Length > 1;
        var context = read.Context.Encode();
        // A condition counts only where the answer without it would be a success (RFC 9110, section 13.2.1): siblings
        // are always shown.
        if (!isConflict && Preconditions.Of(call.Http.Request.Headers) is { } conditions && conditions.StatusOfRead(tag, lastModified) is not 200 and var status)
        {
            return DataAnswers.WithContext(call, context, Conditional(call, read, status));
        }

        IResult answer = isRaw && !isConflict ? new RawAnswer(read.Versions.Siblings[0]) : Json(call, read, context, isConflict);
        return DataAnswers.WithContext(call, context, answer);
    }

    private static JsonAnswer Json(ApiCall call, ClientResponse.Read read, string context, bool isConflict)
    {
        var siblings = Shapes.Siblings(read.Versions);
        var only = isConflict ? null : siblings[0];
        return JsonAnswer.Of(
            new GetAnswer(
                call.Key.Text, only?.Value, only?.Encoding, context, siblings, isConflict,
                DataAnswers.Responsible(call), read.Coordinator.Value, DataAnswers.Asked(read), Shapes.Read(read.Replicas, true, read.Repaired),
                only?.VectorClock ?? Shapes.Clock(read.Versions.Context), call.Now),
            isConflict ? StatusCodes.Status300MultipleChoices : StatusCodes.Status200OK);
    }

    private static IResult Conditional(ApiCall call, ClientResponse.Read read, int status) => status == StatusCodes.Status304NotModified
        ? Results.StatusCode(status)
        : DataAnswers.Other(call, new ClientResponse.Changed(read.Operation, read.Coordinator, read.Replicas, read.Context));

    /// <summary>
    /// The value's own bytes. Always a download and never a page: a stored value must not run as this site's markup
    /// or script.
    /// </summary>
    private sealed class RawAnswer(Sibling sibling) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext)
        {
            var response = httpContext.Response;
            response.ContentType = sibling.ContentType;
            response.ContentLength = sibling.Value.Length;
            response.Headers.ContentSecurityPolicy = "default-src 'none'; sandbox";
            response.Headers.ContentDisposition = "attachment";
            response.Headers.ContentEncoding = RiakMetadata.ContentEncodingOf(sibling);
            response.Headers.CacheControl = "no-store";
            return HttpMethods.IsHead(httpContext.Request.Method)
                ? Task.CompletedTask
                : response.Body.WriteAsync(sibling.Value, httpContext.RequestAborted).AsTask();
        }
    }
}
