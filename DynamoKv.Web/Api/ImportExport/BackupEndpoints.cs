// The endpoints that stream a backup of the rows on a real node, and record that it was saved.
using System.Text.Json;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Maps GET /backup and POST /backup/confirm.</summary>
internal static class BackupEndpoints
{
    private static readonly QueryParameter ConfirmedNode =
        new("node", ApiValueKind.Text, "The node that sent the backup. Required.");

    public static void Map(IEndpointRouteBuilder routes)
    {
        MapDownload(routes);
        routes.MapApi("POST", "/backup/confirm", HandleConfirmation, ConfirmedNode)
            .Describe<BackupConfirmedAnswer>(ApiTag.Backup, "confirmBackup", "Confirm that a backup was saved",
                "Resets the metric dynamokv_backup_age_seconds. Send this request after you have saved a backup that "
                + $"you requested with the {BackupConfirmationHeader.Name} header. Any other node than the specified "
                + "one responds with 409.", 400, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance)
            .RequireAuthorization(AccessPolicies.Admin);
    }

    private static void MapDownload(IEndpointRouteBuilder routes) => routes
        .MapApi("GET", "/backup", HandleBackup, ApiQueryParameters.AllowPartial)
        .DescribeNdjson<BackupHeader>(ApiTag.Backup, "backUpNode", "Back up this node",
            "Streams the node's stored data, including versions and tombstones. The first line is a header with a "
            + "timestamp, each following line contains one stored row and its checksum, and the last line contains "
            + "the row count and a digest. Hints are not included, although a hint can be the only copy of a "
            + "write. If the node has corrupt rows, the backup ends with an error line. With "
            + "partial=true, the last line counts them in corrupt_rows instead.", 400, 409, 503)
        .WithMetadata(SkipsSnapshotRefresh.Instance, BackupConfirmationHeader.Instance)
        .WithMetadata(new AlternativeResponseSchemas(typeof(BackupRowLine), typeof(BackupFooterLine), typeof(ExportErrorLine)))
        .RequireAuthorization(AccessPolicies.Admin);

    private static BackupStreamResult HandleBackup(ApiRequestContext call) =>
        new(GetHost(call), call.Time, call.Http.RequestServices.GetService<IBackupObserver>());

    private static JsonBodyResult HandleConfirmation(ApiRequestContext call)
    {
        var self = GetHost(call).Id.Value;
        var node = call.Query.GetText(ConfirmedNode.Name) ?? throw ApiException.BadRequest(
            "The query parameter 'node' is missing. Specify the node that sent the backup.");
        if (node != self)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"This node is {self}, not '{InputExcerpt.Truncate(node)}'. Confirm the backup at the node that sent "
                + "it, without a load balancer.");
        }

        call.Http.RequestServices.GetService<IBackupObserver>()?.OnBackupCompleted(call.Time.GetUtcNow());
        return JsonBodyResult.Create(new BackupConfirmedAnswer(self));
    }

    private static INodeHost GetHost(ApiRequestContext call) =>
        call.Http.RequestServices.GetService<INodeHost>()
        ?? throw new ApiException(StatusCodes.Status409Conflict,
            "Simulated nodes cannot be backed up. Use GET /api/v1/export to export the run's live data.");
}

/// <summary>The response to the confirmation of a backup.</summary>
internal sealed record BackupConfirmedAnswer(string Node);

/// <summary>The header line of a backup.</summary>
internal sealed record BackupHeader(int DynamokvBackup, string Node, long Incarnation, long Keys, long Timestamp)
{
    public long? GraceSeconds { get; init; }

    public bool? Complete { get; init; }

    public bool? Rebuilding { get; init; }

    public string? Cluster { get; init; }

    public string? Ring { get; init; }

    public int? ReplicationFactor { get; init; }
}

/// <summary>A stored row in a backup. The versions are in the node's binary format, encoded as base64.</summary>
internal sealed record BackupRowLine(string Key, string Versions, string Checksum);

/// <summary>The last line of a backup. A backup without this line is truncated.</summary>
internal sealed record BackupFooterLine(long Rows, string Digest)
{
    public int? CorruptRows { get; init; }

    public bool? RingChanged { get; init; }

    /// <summary>The time of the cluster's latest reaped delete in Unix seconds, or 0 if there is none.</summary>
    public long? ReapedUntil { get; init; }
}

/// <summary>Streams a backup one page at a time to bound memory use. Pages are read on the node's event loop.</summary>
internal sealed class BackupStreamResult(INodeHost host, TimeProvider time, IBackupObserver? observer) : IResult
{
    private const int MaxPageRows = 256;
    private const int MaxPageBytes = 1 << 20;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var (response, cancellation) = (httpContext.Response, httpContext.RequestAborted);
        var awaitsConfirmation = BackupConfirmationHeader.IsSet(httpContext.Request);
        var createdAt = Instant.Zero + (time.GetUtcNow() - DateTimeOffset.UnixEpoch);
        var (incarnation, keys, origin, placement) = await ReadHeaderFieldsAsync(cancellation);
        response.ContentType = ImportExportEndpoints.NdjsonContentType;
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = $"attachment; filename=\"{host.Id}.backup\"";
        var text = new BackupText(host.Id, incarnation)
        {
            Grace = host.Options.Reaping?.Grace,
            Origin = origin,
            IsComplete = !httpContext.Request.Query.GetFlag(ApiQueryParameters.AllowPartial.Name),
        };
        if (text.IsComplete && awaitsConfirmation)
        {
            response.Headers[BackupConfirmationHeader.NodeName] = host.Id.Value;
        }

        await WriteLineAsync(response, text.Header(keys, createdAt), cancellation);
        try
        {
            await WriteRowsAsync(response, text, placement, cancellation);
        }
        catch (Exception error) when (error is StoreFailedException or NodeBusyException or NodeStoppedException)
        {
            var line = JsonSerializer.Serialize(new ExportErrorLine(error.Message), ApiJson.Default.ExportErrorLine);
            await WriteLineAsync(response, line, cancellation);
            throw new ResponseAbortedException(error.Message);
        }

        await WriteLineAsync(response, text.Footer(), cancellation);
        if (text.IsComplete && !awaitsConfirmation)
        {
            observer?.OnBackupCompleted(time.GetUtcNow());
        }
    }

    private async Task WriteRowsAsync(
        HttpResponse response, BackupText text, Placement? initialPlacement, CancellationToken cancellation)
    {
        Key? last = null;
        for (var isDone = false; !isDone;)
        {
            var (page, corrupt, placement, reapedUntil) = await host.LookAsync(
                node => (node.Disk.ScanAudited(this, last, MaxPageRows, MaxPageBytes), node.Disk.CorruptRowCount,
                    node.Scope.Placement, node.Scope.Roles.ReapedUntil),
                cancellation);
            if (text.IsComplete && CorruptRowText.Describe(host.Id, corrupt) is { } damage)
            {
                throw new StoreFailedException(damage);
            }

            // A row that was skipped stays missing from the backup even if the node repairs it meanwhile.
            text.CorruptRows = text.IsComplete ? null : Math.Max(text.CorruptRows ?? 0, corrupt);
            text.HasRingChanged |= RingChangeDetector.HasChanged(initialPlacement, placement);
            text.ReapedUntil = reapedUntil ?? Instant.Zero;
            foreach (var (key, versions) in page ?? [])
            {
                await WriteLineAsync(response, text.Row(key, versions), cancellation);
                last = key;
            }

            isDone = page is [];
        }
    }

    private async Task<(long Incarnation, long Keys, BackupOrigin Origin, Placement? Placement)> ReadHeaderFieldsAsync(
        CancellationToken cancellation)
    {
        try
        {
            return await host.LookAsync(
                node => (node.Snapshot().Incarnation, node.Disk.Statistics.Keys, BackupOrigin.FromNode(node),
                    node.Scope.Placement),
                cancellation);
        }
        catch (Exception exception) when (exception is NodeBusyException or NodeStoppedException)
        {
            throw new ApiException(StatusCodes.Status503ServiceUnavailable, exception.Message);
        }
    }

    private static async Task WriteLineAsync(HttpResponse response, string line, CancellationToken cancellation) =>
        await response.Body.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), cancellation);
}
