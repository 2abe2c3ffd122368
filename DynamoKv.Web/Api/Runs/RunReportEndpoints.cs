using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Export;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Api.Runs;

/// <summary>
/// Maps the routes for a run's event log, verdicts and exports. Most of these routes can serve an archived run without
/// opening it.
/// </summary>
internal static class RunReportEndpoints
{
    private static readonly QueryParameter FromParameter = new("from", ApiValueKind.Number,
        "The number of the first event to return. Default: 1.");
    private static readonly QueryParameter ToParameter = new("to", ApiValueKind.Number,
        "The number of the last event to return. Default: the most recent event.");

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/log", GetLog, FromParameter, ToParameter)
            .DescribeNdjson<LogLineAnswer>(ApiTag.Runs, "getRunLog", "Get a run's event log",
                "Streams one JSON object per event, in the canonical format from which the log hash is computed. "
                + "For a run that is stored in the archive, returns only the events that were saved with the run.", 400, 404)
            .WithMetadata(SupportsStoredRuns.Instance);
        routes.MapApi("GET", "/verdicts", GetVerdictsAsync)
            .Describe<VerdictsAnswer>(ApiTag.Runs, "getRunVerdicts", "Get a run's verdicts",
                "Returns the current verdict for each assertion in the run's scenario. Each verdict is pass, fail "
                + "or unknown.", 400, 404)
            .WithMetadata(SupportsStoredRuns.Instance);
        routes.MapApi("GET", "/export/{format}", Export)
            .DescribeNdjson<LogLineAnswer>(ApiTag.Runs, "exportRun", "Export a run",
                "The log format is the event log. The scenario format is a YAML file that reproduces the run exactly, "
                + "including all user actions. The shiviz format is for the ShiViz visualization tool. The html "
                + "format is a standalone replay that works offline.", 400, 404, 409)
            .WithMetadata(new AlternativeContentTypes("application/yaml", "text/plain", "text/html"))
            .WithMetadata(SupportsStoredRuns.Instance)
            // The Lab links to these files, so the sign-in cookie is accepted.
            .RequireAuthorization(AccessPolicies.BrowserRead);
    }

    private static RunLogStreamResult GetLog(ApiRequestContext call)
    {
        var from = call.Query.GetInteger(FromParameter.Name, 1, int.MaxValue) ?? 1;
        var to = call.Query.GetInteger(ToParameter.Name, 1, int.MaxValue) ?? int.MaxValue;
        return to >= from ? new RunLogStreamResult(GetRunSource(call), from, to) : throw ApiException.BadRequest(
            $"The query parameter 'to' ({to}) cannot be less than 'from' ({from}).");
    }

    private static async Task<IResult> GetVerdictsAsync(ApiRequestContext call) => JsonBodyResult.Create(call.StoredRun is { } stored
        ? RunDtoMapper.BuildVerdictsResponse(call.RunName, stored.IsOver, stored.Verdicts, stored.Figures)
        : await EvaluateVerdictsAsync(call.Session, call.Http.RequestAborted));

    public static async Task<VerdictsAnswer> EvaluateVerdictsAsync(IReadOnlyRun session, CancellationToken stop)
    {
        var verdicts = await session.CheckAssertionsAsync(progress: null, stop);
        return RunDtoMapper.BuildVerdictsResponse(session.Name, session.EndTime is { } end && session.Now >= end, verdicts, session.Metrics);
    }

    private static IResult Export(ApiRequestContext call)
    {
        var format = (string)call.Http.Request.RouteValues["format"]!;
        var source = GetRunSource(call);
        return format switch
        {
            "log" => new RunLogStreamResult(source, 1, int.MaxValue, $"{source.FileName}.ndjson"),
            "scenario" => new TextDownloadResult($"{source.FileName}.yaml", "application/yaml", ExportScenario(call, source)),
            "shiviz" => new ShivizStreamResult(source),
            "html" => new TextDownloadResult($"{source.FileName}.html", "text/html", RenderReplayPage(call)),
            _ => throw new ApiException(StatusCodes.Status404NotFound,
                $"Unknown export format '{InputExcerpt.Truncate(format)}'. Use log, scenario, shiviz or html."),
        };
    }

    private static RunExportSource GetRunSource(ApiRequestContext call) =>
        call.StoredRun is { } stored ? RunExportSource.From(stored, call.RunName, call.Runs.StoredRuns!) : RunExportSource.From(call.Session);

    private static string ExportScenario(ApiRequestContext call, RunExportSource source)
    {
        var text = call.StoredRun is { } stored ? call.Runs.StoredRuns!.GetScenarioText(stored.Id) : call.Session.SaveAsScenario() is { } file ? ScenarioWriter.Write(file) : null;
        return text is null
            ? throw new ApiException(StatusCodes.Status409Conflict, "A real cluster cannot be exported as a scenario.")
            : SchemaComment.AddForDownload(source.AddHeaderComment(text));
    }

    private static string RenderReplayPage(ApiRequestContext call) => call.Http.RequestServices.GetRequiredService<IReplayPageRenderer>().Render(call.StoredRun is { } stored
        ? throw new ApiException(StatusCodes.Status409Conflict,
            $"Run '{call.RunName}' is not open. Open it first with POST {call.RouteRoot}/control {{\"action\":\"pause\"}}.")
        : call.Session);
}
