using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using Microsoft.AspNetCore.Http.Features;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>Maps GET /export and POST /import.</summary>
internal static class ImportExportEndpoints
{
    public const string NdjsonContentType = "application/x-ndjson";

    /// <summary>Requires an NDJSON body and removes the body size limit, because each line has its own limit.</summary>
    public static void RequireNdjsonBody(HttpRequest request)
    {
        if (request.ContentType?.Split(';')[0].Trim().ToLowerInvariant() is not (NdjsonContentType or "application/ndjson" or "application/json"))
        {
            throw new ApiException(StatusCodes.Status415UnsupportedMediaType, $"Send the body as {NdjsonContentType}.");
        }

        if (request.HttpContext.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } size)
        {
            size.MaxRequestBodySize = null;
        }
    }

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi(
                "GET", "/export", ExportAsync, ApiQueryParameters.Prefix, ApiQueryParameters.AllowPartial)
            .DescribeNdjson<ExportedKey>(ApiTag.Backup, "exportData", "Export all live data",
                "Streams one JSON object per key, in key order, merged from the members' rows and hints. If too few "
                + "members respond for a complete key listing, the request fails with 503 unless you specify "
                + "partial=true. The X-Dynamo-Coverage header reports how many members responded, and "
                + "X-Dynamo-Complete reports whether they are enough. The X-Dynamo-Hints header reports the number of "
                + "undelivered hints. A partial export that may lack keys has no end mark, like a truncated one.",
                400, 404, 503, 504)
            .WithMetadata(new AlternativeResponseSchemas(typeof(ExportErrorLine)));
        routes.MapApi(
                "POST", "/import", call => new ImportStreamResult(call), ImportParameters.Overwrite,
                ImportParameters.DryRun, ImportParameters.ChangedFrom, ImportParameters.ChangedUntil,
                ImportParameters.DeletedKeysMayReturn, ImportParameters.ListSkipped, ImportParameters.SourceDeletes)
            .DescribeNdjson<ImportSummary>(ApiTag.Backup, "importData", "Import data",
                "Imports lines in the export format. By default, a line is skipped if the cluster already has its "
                + "value, or if the key was updated or may have been deleted after the exported value was written. "
                + "With overwrite=true, every line is written, and the 'replaced' field of the summary counts the keys "
                + "that had changed. An invalid line does not affect the others. The "
                + "response has one line per error, then in a dry run one line per key that would change, and then a "
                + "summary line.", 400, 404, 409, 415, 503)
            .WithMetadata(
                SkipsSnapshotRefresh.Instance, ImportPartHeader.Instance,
                new AlternativeResponseSchemas(typeof(ImportProblem), typeof(ImportChange), typeof(ImportSkip)),
                new RequestBodyMetadata(IsRequired: true, NdjsonContentType, ImportLineSchema.Create))
            .RequireAuthorization(AccessPolicies.Write);
    }

    private static async Task<IResult> ExportAsync(ApiRequestContext call)
    {
        if (call.TestConnection is { } connection)
        {
            await connection.TakeBulkTurnAsync();
            connection.RecordListing("exports the data");
        }

        return await ExportStreamResult.CreateAsync(call);
    }
}
