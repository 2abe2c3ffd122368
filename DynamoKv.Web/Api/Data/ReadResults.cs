using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Riak;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api.Data;

/// <summary>Creates the response to a read: 200 for one value, 300 for siblings, 404 for no live value.</summary>
internal static class ReadResults
{
    public static IResult FromRead(ApiRequestContext call, ClientResponse response, bool isRaw)
    {
        if (response is not ClientResponse.Read read)
        {
            return DataResults.FromFailure(call, response);
        }

        if (!read.Versions.HasLiveValue)
        {
            // Always send a context header, so that the client's next write has a causal context. The body includes a
            // context only if the key was deleted.
            var missingKeyContext = read.Context.EncodeFor(call);
            return DataResults.WithContextHeader(call, missingKeyContext, DataResults.NotFound(call, read.Versions.IsEmpty ? null : missingKeyContext));
        }

        var tag = VersionTags.GetETag(read.Versions);
        var lastModified = HttpDateConverter.FromInstant(VersionTags.GetLastWriteTime(read.Versions));
        var isConflict = read.Versions.Siblings.Length > 1;
        // Preconditions apply only to a response that would otherwise succeed (RFC 9110, section 13.2.1), so siblings
        // are always returned.
        var conditions = isConflict ? null : Preconditions.Parse(call.Http.Request.Headers);
        var status = conditions?.GetReadStatus(tag, lastModified);
        if (status == StatusCodes.Status412PreconditionFailed)
        {
            // The client does not get the value, so it gets neither a context nor an ETag that could replace the value.
            call.Http.Response.Headers.Remove(OperationDetails.Header);
            return DataResults.PreconditionFailed(call, PreconditionMessages.ReadFailed);
        }

        call.Http.Response.Headers.ETag = tag;
        call.Http.Response.Headers.LastModified = HeaderUtilities.FormatDate(lastModified);
        call.Http.Response.Headers.Vary = ShortResponses.PreferHeader;
        var (context, first) = (read.Context.EncodeFor(call), read.Versions.Siblings[0]);
        var result = status == StatusCodes.Status304NotModified ? Results.StatusCode(StatusCodes.Status304NotModified)
            : !isConflict && ShortResponses.TryAddReadHeaders(call, context, first)
                ? new RawValueResult(first, "no-store, no-transform") // A proxy must not rewrite HTML or an image.
            : !isConflict && isRaw ? new RawValueResult(first, "no-store")
            : (IResult)CreateJsonResult(call, read, context, isConflict);
        return DataResults.WithContextHeader(call, context, result);
    }

    private static JsonBodyResult CreateJsonResult(ApiRequestContext call, ClientResponse.Read read, string context, bool isConflict)
    {
        var siblings = ApiDtoMapper.ToSiblingInfos(read.Versions);
        var only = isConflict ? null : siblings[0];
        return JsonBodyResult.Create(
            new GetAnswer(
                call.Key.Text, only?.Value, only?.Encoding, context, siblings, isConflict,
                DataResults.GetFirstPrimaryReplica(call), read.Coordinator.Value, DataResults.GetContactedNodes(read), ApiDtoMapper.ToReadResult(read.Replicas, true, read.Repaired),
                only?.VectorClock ?? ApiDtoMapper.ToCounterMap(read.Versions.Context), call.UnixTimeNow),
            isConflict ? StatusCodes.Status300MultipleChoices : StatusCodes.Status200OK);
    }

    /// <summary>Sends a value as a download, so that it cannot run as HTML or script on this site.</summary>
    private sealed class RawValueResult(Sibling sibling, string cacheControl) : IResult
    {
        public Task ExecuteAsync(HttpContext httpContext)
        {
            var response = httpContext.Response;
            response.ContentType = sibling.ContentType;
            response.ContentLength = sibling.Value.Length;
            response.Headers.ContentSecurityPolicy = "default-src 'none'; sandbox";
            response.Headers.ContentDisposition = "attachment";
            response.Headers.ContentEncoding = RiakMetadata.GetContentEncoding(sibling);
            response.Headers.CacheControl = cacheControl;
            return HttpMethods.IsHead(httpContext.Request.Method)
                ? Task.CompletedTask
                : response.Body.WriteAsync(sibling.Value, httpContext.RequestAborted).AsTask();
        }
    }
}
