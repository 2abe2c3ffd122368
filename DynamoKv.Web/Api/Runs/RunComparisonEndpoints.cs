using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios.Reports;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Comparisons;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api.Runs;

/// <summary>Maps GET /compare, which compares two runs.</summary>
internal static class RunComparisonEndpoints
{
    private static readonly QueryParameter FirstRunParameter = new("a", ApiValueKind.Text, "The name of the first run. Default: 'main'.");
    private static readonly QueryParameter SecondRunParameter = new("b", ApiValueKind.Text, "The name of the second run.");

    public static void Map(IEndpointRouteBuilder routes) => routes.MapApi("GET", "/compare", CompareAsync, FirstRunParameter, SecondRunParameter)
        .Describe<RunComparisonAnswer>(ApiTag.Runs, "compareRuns", "Compare two runs",
            "Returns the first event at which the event logs of the two runs differ, and the metrics and verdicts "
            + "of both runs so far. To compare a run that is stored in the archive, first open it with POST "
            + "/api/v1/runs/{run}/control.",
            400, 404, 409)
        .WithMetadata(SkipsSnapshotRefresh.Instance);

    private static async Task<IResult> CompareAsync(ApiRequestContext call)
    {
        var second = call.Query.GetText(SecondRunParameter.Name) ?? throw ApiException.BadRequest(
            "The query parameter 'b' is required. Set it to the name of the run to compare with.");
        var (one, other) = (GetOpenRun(call, call.Query.GetText(FirstRunParameter.Name) ?? RunRegistry.MainName), GetOpenRun(call, second));
        var compared = await SessionComparison.CompareAsync(one, other, call.Http.RequestAborted);
        return JsonBodyResult.Create(ToResponse(call.Http.Request, compared));
    }

    private static IClusterSession GetOpenRun(ApiRequestContext call, string name) =>
        call.Runs.Find(name) ?? (RunArchiveService.ParseRunId(name) is { } id && call.Runs.StoredRuns?.Find(id) is not null
            ? throw new ApiException(
                StatusCodes.Status409Conflict,
                $"Run '{name}' is stored but not open. Open it with POST /api/v1/runs/{name}/control "
                + $"{{\"action\":\"pause\"}}, then use the run name from the response.")
            : throw new ApiException(StatusCodes.Status404NotFound,
                $"Run '{InputExcerpt.Truncate(name)}' was not found. Use GET /api/v1/runs to list the runs."));

    private static RunComparisonAnswer ToResponse(HttpRequest request, SessionComparison compared)
    {
        var result = compared.Result;
        return new RunComparisonAnswer(
            ToRunInfo(request, compared.First), ToRunInfo(request, compared.Second),
            result.PartAt, result.SharedEvents, result.IsCut, FormatLogEntry(result.Left), FormatLogEntry(result.Right),
            compared.FirstClientDifference is { } difference ? new ClientDifferenceInfo(difference.Left.Process, ToOperationDto(difference.Left), ToOperationDto(difference.Right)) : null,
            [.. result.Figures.Select(metric => new FigurePairInfo(metric.Name, metric.Unit, metric.Left, metric.Right, metric.Difference))],
            [.. result.Verdicts.Select(pair => new VerdictPairInfo(pair.Id, pair.Left?.Outcome.ToString().ToLowerInvariant(), pair.Right?.Outcome.ToString().ToLowerInvariant(), pair.Differs))]);
    }

    private static ComparedRunInfo ToRunInfo(HttpRequest request, RunComparisonSide side) =>
        new(side.Session.Name, side.Session.Title, side.Session.Seed, RunDtoMapper.GetRunUrl(request, side.Session.Name),
            side.Session.LastEvent, side.LastAnalyzedEvent);

    private static ToldOperation ToOperationDto(HistoryRow row) =>
        new(ClientDifference.Tell(row), row.BeginLine, row.EndLine);

    private static string? FormatLogEntry(LogEntry? entry) => entry is null ? null : LogLine.Format(entry);
}
