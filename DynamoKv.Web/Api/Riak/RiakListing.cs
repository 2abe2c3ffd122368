using System.Text.Json;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Lists Riak buckets and keys. Fails if too few nodes respond for a complete list.</summary>
internal static class RiakListing
{
    public const int MaxNamesPerChunk = 100;

    private const int PageRows = 500;

    /// <summary>Lists the nonempty buckets of a bucket type, in order.</summary>
    public static async IAsyncEnumerable<string> ListBucketsAsync(RiakRequestContext call)
    {
        var prefix = RiakResourceName.GetKeyPrefix(call.Name.Type);
        var last = (string?)null;
        await foreach (var key in ListLiveKeysAsync(call, prefix))
        {
            if (RiakResourceName.ExtractBucket(key, prefix) is { } bucket && bucket != last)
            {
                yield return last = bucket; // Keys are sorted, so the keys of a bucket are adjacent.
            }
        }
    }

    public static async IAsyncEnumerable<string> ListKeysAsync(RiakRequestContext call)
    {
        var prefix = RiakResourceName.GetKeyPrefix(call.Name.Type, call.Name.Bucket);
        await foreach (var key in ListLiveKeysAsync(call, prefix))
        {
            if (key.Length > prefix.Length)
            {
                yield return key[prefix.Length..];
            }
        }
    }

    /// <summary>Streams the names as JSON objects, one per chunk. An empty list marks the end.</summary>
    public static async Task StreamAsync(RiakRequestContext call, string field, IAsyncEnumerable<string> names, Action<Utf8JsonWriter>? writePreamble)
    {
        var response = call.Http.Response;
        response.ContentType = "application/json";
        response.Headers.CacheControl = "no-store";
        if (call.IsHead)
        {
            return;
        }

        await foreach (var chunk in names.Chunk(MaxNamesPerChunk))
        {
            await WriteChunkAsync(chunk);
        }

        await WriteChunkAsync([]);

        // The preamble waits for the first chunk, so that a listing that fails at once can still set the status.
        async Task WriteChunkAsync(string[] chunk)
        {
            if (writePreamble is not null && !response.HasStarted)
            {
                await response.Body.WriteAsync(RiakJson.SerializeObject(writePreamble), call.Cancellation);
            }

            await response.Body.WriteAsync(RiakJson.SerializeObject(json => RiakJson.WriteStringArray(json, field, chunk)), call.Cancellation);
            await response.Body.FlushAsync(call.Cancellation);
        }
    }

    private static async IAsyncEnumerable<string> ListLiveKeysAsync(RiakRequestContext call, string prefix)
    {
        var session = call.Session;
        for (KeyListPage? page = null; page is not { NextAfter: null };)
        {
            await session.RefreshAsync(call.Cancellation); // The members can change during a long listing.
            page = await KeyListing.ListAsync(
                session, session.Current.Head, prefix, period: null, page?.NextAfter, PageRows, ListingBudget.Unlimited,
                call.Cancellation);
            if (!page.IsComplete)
            {
                throw new RiakApiException(
                    StatusCodes.Status503ServiceUnavailable,
                    IncompleteScanText.Describe("The list", page.UnresponsiveNodes, page.TimedOutNodes) + "\n");
            }

            foreach (var row in page.Rows)
            {
                yield return row.Key.Text;
            }
        }
    }
}
