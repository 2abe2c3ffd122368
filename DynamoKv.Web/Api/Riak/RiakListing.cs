using System.Text.Json;
using DynamoKv.Engine.Projections;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Riak;

/// <summary>Lists Riak buckets and keys by merging the rows of all running nodes.</summary>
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

        if (writePreamble is not null)
        {
            await response.Body.WriteAsync(RiakJson.SerializeObject(writePreamble), call.Cancellation);
        }

        await foreach (var chunk in names.Chunk(MaxNamesPerChunk))
        {
            await WriteChunkAsync(chunk);
        }

        await WriteChunkAsync([]);

        async Task WriteChunkAsync(string[] chunk)
        {
            await response.Body.WriteAsync(RiakJson.SerializeObject(json => RiakJson.WriteStringArray(json, field, chunk)), call.Cancellation);
            await response.Body.FlushAsync(call.Cancellation);
        }
    }

    private static async IAsyncEnumerable<string> ListLiveKeysAsync(RiakRequestContext call, string prefix)
    {
        var session = call.Session;
        await session.RefreshAsync(call.Cancellation);
        var nodes = session.Current.Head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id).ToList();
        var rules = VersionRules.For(session.Options.VersionMode);
        var rows = RowScanner.ScanMergedAsync(session.Rows, nodes, rules, session.Now, new RowQuery(null, prefix, PageRows), unresponsive: null, call.Cancellation);
        await foreach (var (key, versions) in rows)
        {
            if (versions.HasLiveValue)
            {
                yield return key.Text;
            }
        }
    }
}
