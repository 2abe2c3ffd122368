using DynamoKv.Engine.Listings;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.ImportExport;

/// <summary>
/// Streams an export with one line per live key. The export is a point-in-time snapshot only in a simulation. If too
/// few members respond, the export fails instead of silently omitting keys. Only an export that is known to
/// be complete has an end mark.
/// </summary>
internal sealed class ExportStreamResult(IReadOnlyCluster session, ClusterScan scan) : IResult
{
    /// <summary>The header that reports how many members responded, such as "2 of 3".</summary>
    public const string CoverageHeader = "X-Dynamo-Coverage";

    /// <summary>The header that reports whether the responding members include one of every write quorum.</summary>
    public const string CompleteHeader = "X-Dynamo-Complete";

    public const string AllowPartialQuery = "partial=true";

    private const string NoKeysMessage =
        "The export found no keys, but it is incomplete, so the cluster may have some. Export again when all members "
        + "are healthy.";

    private const int PageRows = 2_000;

    private ScanCoverage Coverage => scan.Coverage;

    public static async Task<IResult> CreateAsync(ApiRequestContext call)
    {
        var scan = await ClusterScan.StartAsync(call.Session, call.LatestSnapshot, call.CancellationToken);
        var coverage = scan.Coverage;
        if (coverage.IsComplete || call.Query.GetFlag(ApiQueryParameters.AllowPartial.Name))
        {
            return coverage.Sources.Count > 0 ? new ExportStreamResult(call.Session, scan) : throw new ApiException(
                StatusCodes.Status503ServiceUnavailable,
                "Nothing can be exported, because every member is down or checking its data after a disk rollback. "
                + "Start the stopped members, and try again.");
        }

        var missing = coverage.Missing;
        throw new ApiException(
            StatusCodes.Status503ServiceUnavailable,
            DescribeTimeout(scan, missing)
            ?? ($"{string.Join(", ", missing)} {(missing.Length == 1 ? "is" : "are")} not responding or checking data "
                + "after a disk rollback, and the other members may lack keys. Retry when all members are healthy, or "
                + $"use ?{AllowPartialQuery} to export the available data."));
    }

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var cluster = await ServingCluster.QueryIdentityAsync(httpContext, session);
        var response = httpContext.Response;
        SetHeaders(response);
        var prefix = httpContext.Request.Query.GetText(ApiQueryParameters.Prefix.Name) ?? "";
        var lost = new List<NodeId>();

        // A hint may be the only copy of a write that the responding members have.
        var query = new RowQuery(null, prefix, PageRows) { IsKeyListing = true };
        var merge = new RowMerge(Coverage.Sources, session.Options.VersionRules, query, ListingBudget.Unlimited);
        var rows = RowScanner.ScanMergedAsync(scan.ReadRowsAsync, merge, lost.Add, httpContext.RequestAborted);
        var now = session.Now;
        using var lines = new NdjsonWriter(response.BodyWriter);
        var count = 0L;
        (Key Key, SiblingSet Versions)? pending = null; // Held back until it is known whether it is the last row.
        await foreach (var (key, stored) in rows.TakeWhile(_ => TryContinueWithout(lost, response)))
        {
            if (stored.AsOf(now) is { HasLiveValue: true } versions)
            {
                await WritePendingAsync(isLast: false);
                pending = (key, versions);
            }
        }

        var toleratesProblem = httpContext.Request.Query.GetFlag(ApiQueryParameters.AllowPartial.Name)
            && TryContinueWithout(lost, response);
        var problem = await FindProblemAsync(httpContext, lost);
        var isComplete = problem is null && Coverage.IsComplete;
        await WritePendingAsync(isLast: isComplete);
        if (problem is not null && !toleratesProblem)
        {
            await AbortExportAsync(httpContext, lines, problem);
        }
        else if (!isComplete && count == 0)
        {
            lines.Write(new ExportErrorLine(NoKeysMessage), ApiJson.Default.ExportErrorLine);
        }

        await lines.FlushAsync(httpContext.RequestAborted);

        async ValueTask WritePendingAsync(bool isLast)
        {
            if (pending is { } row)
            {
                var position = new ExportPosition(++count, isLast, cluster);
                var line = ExportLineFactory.Create(row.Key, row.Versions, session.Now, position);
                lines.Write(line, ApiJson.Default.ExportedKey);
            }

            if (lines.NeedsFlush)
            {
                await lines.FlushAsync(httpContext.RequestAborted);
            }
        }
    }

    private static string? DescribeTimeout(ClusterScan scan, ImmutableArray<NodeId> missing) =>
        scan.TimedOut is [_, ..] slow ? IncompleteScanText.Describe("The export", missing, slow) : null;

    // Clears the list of lost nodes if the remaining nodes are enough for a complete export.
    private bool TryContinueWithout(List<NodeId> lost, HttpResponse response)
    {
        if (lost.Count == 0)
        {
            return true;
        }

        lost.ForEach(Coverage.Remove);
        if (!Coverage.IsComplete)
        {
            return false;
        }

        lost.Clear();
        if (!response.HasStarted)
        {
            SetCoverageHeaders(response);
        }

        return true;
    }

    private void SetHeaders(HttpResponse response)
    {
        response.ContentType = ImportExportEndpoints.NdjsonContentType;
        response.Headers.CacheControl = "no-store";
        response.Headers.ContentDisposition = "attachment; filename=\"dynamokv.ndjson\"";
        SetCoverageHeaders(response);
        response.Headers["X-Dynamo-Hints"] =
            session.Current.Head.Nodes.Values.Sum(node => node.HintCount).ToString(CultureInfo.InvariantCulture);
    }

    private void SetCoverageHeaders(HttpResponse response)
    {
        var memberCount = Coverage.Members.Length;
        response.Headers[CoverageHeader] = $"{memberCount - Coverage.Missing.Length} of {memberCount}";
        response.Headers[CompleteHeader] = Coverage.IsComplete ? "true" : "false";
    }

    private async Task<string?> FindProblemAsync(HttpContext http, List<NodeId> lost)
    {
        var statuses = session.Mode == SessionMode.Live ? await QuerySourcesAsync(lost, http.RequestAborted) : [];
        if (!TryContinueWithout(lost, http.Response))
        {
            ImmutableArray<NodeId> missing = [.. Coverage.Missing.Union(lost)];
            return DescribeTimeout(scan, missing)
                ?? ($"{string.Join(", ", missing)} stopped responding, so keys could be missing. "
                    + $"Run the export again, and use ?{AllowPartialQuery} if a member is still down.");
        }

        return statuses.Exists(HasRingChanged)
            ? "A change of the members or of N finished during the export, so the keys that it moved could be missing. "
                + "Run the export again."
            : statuses.Select(status => CorruptRowText.Describe(status.Self, status.CorruptRows))
                .FirstOrDefault(damage => damage is not null);
    }

    // After such a change, a node may have dropped rows that moved during the export.
    private bool HasRingChanged(NodeSnapshot status) => status.Placement?.Epoch > Coverage.Placement.Epoch
        && RingChangeDetector.HasChanged(Coverage.Placement, status.Placement);

    // Only a status from after the scan shows that a node skipped no rows, so a node without one counts as lost.
    private async Task<List<NodeSnapshot>> QuerySourcesAsync(List<NodeId> lost, CancellationToken cancellation)
    {
        var sources = Coverage.Sources.Except(lost).ToList();
        var statuses = await Task.WhenAll(sources.Select(node => scan.QueryStatusAsync(node, cancellation)));
        lost.AddRange(sources.Where((_, index) => statuses[index] is null));
        return [.. statuses.OfType<NodeSnapshot>()];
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
}
