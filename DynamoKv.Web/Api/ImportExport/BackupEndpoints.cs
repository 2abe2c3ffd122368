// The endpoint that streams a backup of the rows on a real node.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Maps GET /backup.</summary>
internal static class BackupEndpoints
{
    public static void Map(IEndpointRouteBuilder routes) => routes.MapApi("GET", "/backup", HandleBackup)
        .DescribeNdjson<BackupHeader>(ApiTag.Backup, "backUpNode", "Back up this node",
            "Streams the node's stored data, including versions and tombstones. The first line is a header with a "
            + "timestamp, each following line contains one stored row and its checksum, and the last line contains "
            + "the row count and a digest. Hints are not included, because their target nodes can get the data from "
            + "other replicas.", 400, 409, 503)
        .WithMetadata(SkipsSnapshotRefresh.Instance)
        .WithMetadata(new AlternativeResponseSchemas(typeof(BackupRowLine), typeof(BackupFooterLine)))
        .RequireAuthorization(AccessPolicies.Admin);

    private static BackupStreamResult HandleBackup(ApiRequestContext call) => new(
        call.Http.RequestServices.GetService<INodeHost>()
        ?? throw new ApiException(StatusCodes.Status409Conflict,
            "Simulated nodes cannot be backed up. Use GET /api/v1/export to export the run's live data."),
        call.Time, call.Http.RequestServices.GetService<IBackupObserver>());
}

/// <summary>The header line of a backup.</summary>
internal sealed record BackupHeader(int DynamokvBackup, string Node, long Incarnation, long Keys, long Timestamp);

/// <summary>A stored row in a backup. The versions are in the node's binary format, encoded as base64.</summary>
internal sealed record BackupRowLine(string Key, string Versions, string Checksum);

/// <summary>The last line of a backup. A backup without this line is truncated.</summary>
internal sealed record BackupFooterLine(long Rows, string Digest);

/// <summary>Streams a backup one page at a time to bound memory use. Pages are read on the node's event loop.</summary>
internal sealed class BackupStreamResult(INodeHost host, TimeProvider time, IBackupObserver? observer) : IResult
{
    private const int MaxPageRows = 64;
    private const int MaxPageBytes = 1 << 20;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var (response, cancellation) = (httpContext.Response, httpContext.RequestAborted);
        var createdAt = Instant.Zero + (time.GetUtcNow() - DateTimeOffset.UnixEpoch);
        var (incarnation, keys) = await ReadHeaderFieldsAsync(cancellation);
        response.ContentType = ImportExportEndpoints.NdjsonContentType;
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = $"attachment; filename=\"{host.Id}.backup\"";
        var text = new BackupText(host.Id, incarnation);
        await WriteLineAsync(response, text.Header(keys, createdAt), cancellation);
        for (Key? last = null; await ReadPageAsync(last, cancellation) is { Count: > 0 } page; last = page[^1].Key)
        {
            foreach (var (key, versions) in page)
            {
                await WriteLineAsync(response, text.Row(key, versions), cancellation);
            }
        }

        await WriteLineAsync(response, text.Footer(), cancellation);
        observer?.OnBackupCompleted(time.GetUtcNow());
    }

    private Task<IReadOnlyList<KeyValuePair<Key, SiblingSet>>> ReadPageAsync(Key? after, CancellationToken cancellation) =>
        host.LookAsync(node => node.Disk.Scan(after, MaxPageRows, MaxPageBytes), cancellation);

    private async Task<(long Incarnation, long Keys)> ReadHeaderFieldsAsync(CancellationToken cancellation)
    {
        try
        {
            return await host.LookAsync(node => (node.Snapshot().Incarnation, node.Disk.Statistics.Keys), cancellation);
        }
        catch (Exception exception) when (exception is NodeBusyException or NodeStoppedException)
        {
            throw new ApiException(StatusCodes.Status503ServiceUnavailable, exception.Message);
        }
    }

    private static async Task WriteLineAsync(HttpResponse response, string line, CancellationToken cancellation) =>
        await response.Body.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), cancellation);
}
