using System.Security.Cryptography;
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Handles Riak requests to read, store, create and delete objects.</summary>
internal static class RiakObjectEndpoints
{
    private const string VclockHeader = "X-Riak-Vclock";

    public static async Task ReadAsync(RiakRequestContext call)
    {
        var bucket = await call.GetBucketPropertiesAsync();
        var found = await FetchObjectAsync(call, bucket, RiakQueryParser.GetReadOptions(call, bucket));
        if (found.IsMissing)
        {
            await RiakResponseWriter.WriteNotFoundAsync(call, found);
        }
        else if (call.Query.GetText("vtag") is { } vtag)
        {
            await RiakResponseWriter.WriteSingleSiblingAsync(call, found, GetSiblingByVtag(found, vtag));
        }
        else
        {
            await (Preconditions.Parse(call.Http.Request.Headers)?.GetReadStatus(found.ETag, found.LastModified) switch
            {
                StatusCodes.Status304NotModified => RiakResponseWriter.WriteNotModifiedAsync(call, found),
                StatusCodes.Status412PreconditionFailed => throw RiakApiException.PreconditionFailed(),
                _ => RiakResponseWriter.WriteObjectAsync(call, found),
            });
        }
    }

    public static async Task StoreAsync(RiakRequestContext call)
    {
        var bucket = await call.GetBucketPropertiesAsync();
        var options = RiakQueryParser.GetWriteOptions(call, bucket);
        var content = await RiakContentReader.ReadAsync(call);
        var vclock = ParseVclockHeader(call);
        var conditions = Preconditions.ParseForWrite(call.Http.Request.Headers, vclock);
        var isOnlyIfAbsent = conditions is { IsOnlyIfAbsent: true };
        var stored = conditions is not null && !isOnlyIfAbsent
            ? await CheckPreconditionsAsync(
                call, bucket, conditions, vclock, RiakQueryParser.GetPreconditionReadOptions(call, bucket))
            : null;
        if (stored is not null && conditions!.HasSpecificETags)
        {
            (vclock, options) = (stored.Context, WithOnlyIfUnchanged(options));
        }

        var context = vclock ?? await GetImplicitContextAsync(call, bucket, stored);
        options = isOnlyIfAbsent ? WithOnlyIfUnchanged(RiakQueryParser.GetWriteIfAbsentOptions(call, bucket, options)) : options;
        var written = await PutAsync(call, bucket, options, content, context, isOnlyIfAbsent);
        await WriteStoreResponseAsync(call, bucket, written, StatusCodes.Status204NoContent, StatusCodes.Status200OK);
    }

    public static async Task CreateAsync(RiakRequestContext call)
    {
        var bucket = await call.GetBucketPropertiesAsync();
        var options = RiakQueryParser.GetWriteOptions(call, bucket);
        if (Preconditions.Parse(call.Http.Request.Headers)?.AllowsWrite(tag: null, default) == false)
        {
            throw RiakApiException.PreconditionFailed(); // The object does not exist yet, so If-Match cannot succeed.
        }

        var key = RiakObject.ToBase62(BitConverter.ToUInt128(RandomNumberGenerator.GetBytes(16)));
        var created = call.WithName(call.Name with { Key = key });
        var content = await RiakContentReader.ReadAsync(created);
        var written = await PutAsync(created, bucket, options, content, null, onlyIfAbsent: false);
        call.Http.Response.Headers.Location = call.Http.Request.ToPublicPath(call.Name.GetObjectPath(key));
        await WriteStoreResponseAsync(created, bucket, written, StatusCodes.Status201Created, StatusCodes.Status201Created);
    }

    public static async Task DeleteAsync(RiakRequestContext call)
    {
        var bucket = await call.GetBucketPropertiesAsync();
        var options = RiakQueryParser.GetDeleteOptions(call, bucket);
        var vclock = ParseVclockHeader(call);
        if (Preconditions.ParseForWrite(call.Http.Request.Headers, vclock) is { } conditions)
        {
            var read = RiakQueryParser.GetDeletePreconditionOptions(call, bucket, options);
            var stored = await CheckPreconditionsAsync(call, bucket, conditions, vclock, read, isDelete: true);
            (vclock, options) = conditions.HasSpecificETags ? (stored.Context, WithOnlyIfUnchanged(options)) : (vclock ?? stored.Context, options);
        }

        var response = await call.SubmitAsync(new ClientRequest.Delete(default, call.Name.ObjectKey, options, vclock));
        call.Http.Response.StatusCode = response is ClientResponse.Deleted ? StatusCodes.Status204NoContent : throw RiakErrorMapper.ToException(response, options);
    }

    /// <summary>Reads the stored object and checks the write's preconditions against it.</summary>
    /// <exception cref="RiakApiException">
    /// A precondition fails (412), or the object to delete does not exist (404).
    /// </exception>
    private static async Task<RiakObject> CheckPreconditionsAsync(
        RiakRequestContext call, BucketProperties bucket, Preconditions conditions, CausalContext? vclock,
        RequestOptions read, bool isDelete = false)
    {
        var stored = await FetchObjectAsync(call, bucket, read);
        if (stored.IsMissing && isDelete)
        {
            throw RiakApiException.NotFound();
        }

        if (stored.IsMissing
            ? conditions.AllowsWrite(tag: null, default)
            : conditions.AllowsWrite(stored.ETag, stored.LastModified) && !WouldHide(call, bucket, vclock, stored))
        {
            return stored;
        }

        call.Session.OperationObserver?.RecordPreconditionFailure(isDelete ? OperationKind.Delete : OperationKind.Put);
        throw RiakApiException.PreconditionFailed();
    }

    /// <summary>
    /// Returns true if a write with If-Unmodified-Since has missed a version of the same second. That version would
    /// become a sibling, which is as good as lost in a bucket that shows only the newest one.
    /// </summary>
    private static bool WouldHide(
        RiakRequestContext call, BucketProperties bucket, CausalContext? vclock, RiakObject stored) =>
        !bucket.KeepsSiblings && HasDateCondition(call) && vclock?.Clock.Covers(stored.Siblings[0].Dot) == false;

    private static bool HasDateCondition(RiakRequestContext call) =>
        call.Http.Request.Headers is { IfUnmodifiedSince.Count: > 0 } headers
        && Preconditions.Parse(headers) is { HasSpecificETags: false };

    private static RequestOptions WithOnlyIfUnchanged(RequestOptions options) => options with { OnlyIfUnchanged = true };

    private static async Task<RiakObject> FetchObjectAsync(RiakRequestContext call, BucketProperties bucket, RequestOptions options) =>
        ToRiakObject(await call.GetAsync(call.Name.ObjectKey, options), bucket, options);

    private static RiakObject ToRiakObject(ClientResponse result, BucketProperties bucket, RequestOptions options) => result is ClientResponse.Read read
        ? RiakObject.FromVersions(read.Versions, read.Context, bucket)
        : throw RiakErrorMapper.ToException(result, options);

    /// <summary>
    /// Returns the context for a write that has no vclock, or null if the bucket does not keep siblings. The context
    /// supersedes only the tombstones of a deleted object, which Riak would reap within seconds.
    /// </summary>
    private static async Task<CausalContext?> GetImplicitContextAsync(RiakRequestContext call, BucketProperties bucket, RiakObject? stored)
    {
        if (!bucket.KeepsSiblings)
        {
            return null;
        }

        var emptyContext = new CausalContext(VectorClock.Empty, null);
        if (stored is null)
        {
            var options = new RequestOptions(Replicas: RiakQueryParser.GetReplicaCountOverride(call, bucket));
            var result = await call.GetAsync(call.Name.ObjectKey, options);
            if (result is ClientResponse.QuorumMissed { Replicas.LacksOwn: true })
            {
                return emptyContext; // Accept the write even though no primary replica could be read.
            }

            stored = ToRiakObject(result, bucket, options);
        }

        return stored.IsMissing ? stored.Context : emptyContext;
    }

    private static async Task<ClientResponse.Written> PutAsync(
        RiakRequestContext call, BucketProperties bucket, RequestOptions options, WriteContent content, CausalContext? context, bool onlyIfAbsent)
    {
        var mayDropContext = !options.OnlyIfUnchanged && !HasDateCondition(call);
        var effectiveContext = bucket.LastWriteWins && mayDropContext ? null : context;
        var response = await SubmitAsync(effectiveContext);
        // Stale vclocks can leave hidden siblings in a bucket that exposes only one value. Writing without a context
        // discards them.
        return response is ClientResponse.TooManySiblings && !bucket.KeepsSiblings
            && effectiveContext is not null && mayDropContext
            ? RequireWritten(await SubmitAsync(null))
            : RequireWritten(response);

        Task<ClientResponse> SubmitAsync(CausalContext? writeContext) => call.SubmitAsync(
            new ClientRequest.Put(default, call.Name.ObjectKey, options, content, onlyIfAbsent ? null : writeContext, onlyIfAbsent));

        ClientResponse.Written RequireWritten(ClientResponse result) => result as ClientResponse.Written ?? throw RiakErrorMapper.ToException(result, options);
    }

    private static Task WriteStoreResponseAsync(RiakRequestContext call, BucketProperties bucket, ClientResponse.Written written, int statusWithoutBody, int statusWithBody)
    {
        if (!"true".Equals(call.Query.GetText("returnbody"), StringComparison.OrdinalIgnoreCase))
        {
            call.Http.Response.StatusCode = statusWithoutBody;
            return Task.CompletedTask;
        }

        var context = new CausalContext(written.Versions.Context, written.Coordinator);
        return RiakResponseWriter.WriteObjectAsync(call, RiakObject.FromVersions(written.Versions, context, bucket), statusWithBody);
    }

    private static Sibling GetSiblingByVtag(RiakObject found, string vtag)
    {
        foreach (var content in found.Siblings)
        {
            if (RiakObject.GetVtag(content) == vtag)
            {
                return content;
            }
        }

        throw RiakApiException.NotFound();
    }

    private static CausalContext? ParseVclockHeader(RiakRequestContext call) =>
        call.Http.Request.Headers.TryGetValue(VclockHeader, out var text)
            ? RiakObject.ParseVclock(call.Name.ObjectKey, text.ToString())
            : null;
}
