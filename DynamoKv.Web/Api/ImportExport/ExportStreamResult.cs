using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>
/// Streams an export with one line per live key. The export is a point-in-time snapshot only in a simulation. If a
/// member stops responding, the export fails instead of silently omitting keys.
/// </summary>
internal sealed class ExportStreamResult(IClusterStorage session, IReadOnlyList<NodeId> members, IReadOnlyList<NodeId> unresponsive) : IResult
{
    /// <summary>The header that reports how many members responded, such as "2 of 3".</summary>
    public const string CoverageHeader = "X-Dynamo-Coverage";

    public const string AllowPartialQuery = "partial=true";

    private const int PageRows = 2_000;

    // JSON escaping can expand one byte to six. Above this total size, a key's values are exported as base64 so that
    // the line stays within the import limit.
    private const int MaxTextBytes = ImportLine.MaxBytes / 8;

    public static IResult Create(ApiRequestContext call)
    {
        var members = call.Session.Ring.Members.Select(member => member.Id).ToList();
        var unresponsive = members.Where(member => call.LatestSnapshot.Nodes.GetValueOrDefault(member)?.Condition != NodeCondition.Up).ToList();
        return unresponsive.Count == 0 || call.Query.GetFlag(ApiQueryParameters.AllowPartial.Name)
            ? new ExportStreamResult(call.Session, members, unresponsive)
            : throw new ApiException(
                StatusCodes.Status503ServiceUnavailable,
                $"{string.Join(", ", unresponsive)} {(unresponsive.Count == 1 ? "is" : "are")} not responding, so the export could "
                + $"be missing keys. Retry when all members are up, or use ?{AllowPartialQuery} to export the available "
                + "data.");
    }

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var response = httpContext.Response;
        response.ContentType = ImportExportEndpoints.NdjsonContentType;
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = "attachment; filename=\"dynamokv.ndjson\"";
        response.Headers[CoverageHeader] = $"{members.Count - unresponsive.Count} of {members.Count}";
        response.Headers["X-Dynamo-Hints"] = session.Current.Head.Nodes.Values.Sum(node => node.HintCount).ToString(CultureInfo.InvariantCulture);
        var prefix = httpContext.Request.Query.GetText(ApiQueryParameters.Prefix.Name) ?? "";
        var lost = new List<NodeId>();
        var rows = RowScanner.ScanMergedAsync(
            session.Rows, [.. GetSourceNodes()], VersionRules.For(session.Options.VersionMode), session.Now, new RowQuery(null, prefix, PageRows), lost,
            httpContext.RequestAborted);
        using var lines = new NdjsonWriter(response.BodyWriter);
        var count = 0L;
        (Key Key, SiblingSet Versions)? pending = null; // Held back until it is known whether it is the last row.
        await foreach (var (key, versions) in rows.TakeWhile(_ => lost.Count == 0))
        {
            if (versions.HasLiveValue)
            {
                await WritePendingAsync(isLast: false);
                pending = (key, versions);
            }
        }

        var problem = await FindProblemAsync(httpContext, lost);
        await WritePendingAsync(isLast: problem is null);
        if (problem is not null)
        {
            await AbortExportAsync(httpContext, lines, problem);
        }

        await lines.FlushAsync(httpContext.RequestAborted);

        async ValueTask WritePendingAsync(bool isLast)
        {
            if (pending is { } row)
            {
                var position = new ExportPosition(++count, isLast);
                lines.Write(ToExportedKey(row.Key, row.Versions, position), ApiJson.Default.ExportedKey);
            }

            if (lines.NeedsFlush)
            {
                await lines.FlushAsync(httpContext.RequestAborted);
            }
        }
    }

    private async Task<string?> FindProblemAsync(HttpContext http, List<NodeId> lost)
    {
        if (lost.Count > 0)
        {
            return $"{string.Join(", ", lost)} stopped responding during the export, so keys could be missing. Run the "
                + $"export again, and use ?{AllowPartialQuery} if a member is still down.";
        }

        foreach (var node in http.Request.Query.GetFlag(ApiQueryParameters.AllowPartial.Name) ? [] : GetSourceNodes())
        {
            if (await session.Rows.GetStorageInfoAsync(node, http.RequestAborted) is { CorruptRows: > 0 } storage)
            {
                return CorruptRowText.Describe(node, storage.CorruptRows);
            }
        }

        return null;
    }

    // If the status code has already been sent, write the error as the last line and throw to close the connection.
    private static async Task AbortExportAsync(HttpContext http, NdjsonWriter lines, string message)
    {
        if (!http.Response.HasStarted)
        {
            throw new NodeUnresponsiveException(message);
        }

        lines.Write(new ExportErrorLine(message), ApiJson.Default.ExportErrorLine);
        await lines.FlushAsync(http.RequestAborted);
        throw new ResponseAbortedException(message);
    }

    /// <summary>Returns all running nodes, including former members that may still hold untransferred data.</summary>
    private IEnumerable<NodeId> GetSourceNodes() => session.Current.Head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id);

    private ExportedKey ToExportedKey(Key key, SiblingSet versions, ExportPosition position)
    {
        var clock = versions.Context;
        var mayBeText = versions.Siblings.Sum(sibling => (long)sibling.Value.Length) <= MaxTextBytes;
        return new ExportedKey(key.Text, [.. versions.Siblings.Where(sibling => !sibling.IsTombstone).Select(sibling => ToExportedValue(sibling, mayBeText))])
        {
            Context = position.ToContext(clock.Count <= CausalContext.MaxEntries ? clock : VectorClock.Empty).Encode(),
            ExportedAt = ApiDtoMapper.ToSeconds(session.Now),
        };
    }

    private static ExportedValue ToExportedValue(Sibling sibling, bool mayBeText)
    {
        var (value, encoding) = mayBeText ? ApiDtoMapper.EncodeValue(sibling.Value) : ApiDtoMapper.EncodeAsBase64(sibling.Value);
        return new ExportedValue(value, encoding, sibling.ContentType, ImportComparison.GetOriginalWriteTime(sibling))
        {
            Dot = sibling.Dot.ToString(),
            Metadata = ImportOrigin.RemoveFrom(sibling.Metadata) is { Length: > 0 } metadata ? metadata : null,
            ExpiresAt = sibling.ExpiresAt is { } due ? ApiDtoMapper.ToSeconds(due) : null,
        };
    }
}
