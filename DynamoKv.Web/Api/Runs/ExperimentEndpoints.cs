using DynamoKv.Engine.Archive.Experiments;
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Api.Runs;

/// <summary>Maps the /experiments routes. On a real node, these routes return 409.</summary>
internal static class ExperimentEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/experiments", ListExperiments)
            .Describe<ExperimentsAnswer>(ApiTag.Experiments, "listExperiments", "List experiments",
                "Returns all experiments, newest first. The 'published' field lists the published results that you "
                + "can reproduce by name. Experiments require the simulator, so a real cluster returns 409.", 400, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance);
        routes.MapApi("POST", "/experiments", StartAsync)
            .DescribeCreated<ExperimentCreatedAnswer>(ApiTag.Experiments, "startExperiment", "Start an experiment",
                "To reproduce a published result, send {\"name\": \"figure-3\", \"size\": \"quick\"}. The size is "
                + "quick or full. To run a scenario's sweep and repeats, send the scenario as application/json or "
                + "application/yaml, or send {\"scenario\": \"scenario text\", \"seed\": n}. Every cell (combination "
                + "of parameter values) in the sweep uses the same seeds. The experiment is queued and runs in the "
                + "background. Returns 201 on success, 400 with 'problems' if the scenario is invalid, 503 if the "
                + "queue is full, and 409 on a real cluster.",
                400, 409, 413, 415, 503)
            .WithMetadata(
                SkipsSnapshotRefresh.Instance,
                RequestBodyMetadata.Required(
                    ("name", ApiValueKind.Text), ("size", ApiValueKind.Text), ("scenario", ApiValueKind.Text),
                    ("seed", ApiValueKind.Number)).OrScenarioFile());
        routes.MapApi("GET", "/experiments/{number}", call => JsonBodyResult.Create(ToResponse(call, GetStoredExperiment(call))))
            .Describe<ExperimentAnswer>(ApiTag.Experiments, "getExperiment", "Get an experiment",
                "Returns the experiment's progress, speed and estimated time remaining.", 400, 404, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance);
        routes.MapApi("POST", "/experiments/{number}/control", ControlAsync)
            .Describe<ExperimentAnswer>(ApiTag.Experiments, "controlExperiment", "Cancel or resume an experiment",
                "{\"action\": \"cancel\"} stops the experiment and keeps its completed parts. {\"action\": "
                + "\"resume\"} runs the remaining parts.", 400, 404, 409, 415)
            .WithMetadata(SkipsSnapshotRefresh.Instance, RequestBodyMetadata.Required(("action", ApiValueKind.Text))
                .WithRequiredFields("action"));
        routes.MapApi("GET", "/experiments/{number}/result", call => JsonBodyResult.Create(GetResults(call).Document))
            .Describe<ReportDocument>(ApiTag.Experiments, "getExperimentResults", "Get experiment results",
                "Returns the results so far: measured and reference values, sweep cells and plot data.", 400, 404, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance);
        routes.MapApi("GET", "/experiments/{number}/export/{kind}", ExportResults)
            .Describe<ReportDocument>(ApiTag.Experiments, "exportExperimentResults", "Export experiment results",
                "The csv format has one row per metric, and the json format is the same as the response from GET "
                + "/api/v1/experiments/{number}/result. A sweep has these tables instead of csv: "
                + "runs (one row per run), means (one row per cell), verdicts (the "
                + "assertion results), timeline (one row per cell and time interval) and periods (before, during and "
                + "after the faults).",
                400, 404, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance, new AlternativeContentTypes("text/csv"));
        routes.MapApi("DELETE", "/experiments/{number}", DeleteExperiment)
            .Describe<ExperimentDeletedAnswer>(ApiTag.Experiments, "deleteExperiment", "Delete an experiment",
                "Stops the experiment and permanently deletes its results from the archive.", 400, 404, 409)
            .WithMetadata(SkipsSnapshotRefresh.Instance);
    }

    private static JsonBodyResult ListExperiments(ApiRequestContext call)
    {
        var scheduler = GetScheduler(call);
        return JsonBodyResult.Create(new ExperimentsAnswer(
            [.. scheduler.GetAll().Select(stored => ToResponse(call, stored))],
            [.. PublishedResults.Of(ExperimentSize.Quick).Select(one => new KnownExperiment(one.Name, one.Title, one.Claim, one.Source))]));
    }

    private static async Task<IResult> StartAsync(ApiRequestContext call)
    {
        var scheduler = GetScheduler(call);
        var request = await StartRunRequest.ReadAsync(call.Http, "name", "size");
        if (request.Problems.Count > 0)
        {
            return ProblemResults.FromScenarioErrors(request.Problems, call.Time);
        }

        var (name, size) = (request.WrapperObject?.GetOptionalString("name"), request.WrapperObject?.GetOptionalString("size"));
        if (request.File is { } file)
        {
            return name is null && size is null
                ? BuildCreatedResponse(call, scheduler.Enqueue(file.Name, ExperimentKind.Scenario, ScenarioWriter.Write(file with { Seed = request.Seed ?? file.Seed })))
                : throw ApiException.BadRequest("The fields 'name' and 'size' cannot be combined with a scenario. Remove them.");
        }

        if (name is null || request.Seed is not null)
        {
            throw ApiException.BadRequest(
                "Send either a scenario or the name of a published result, such as {\"name\": \"figure-3\", \"size\": "
                + "\"quick\"}. Use GET /api/v1/experiments to list the names.");
        }

        var published = size switch
        {
            null or "quick" => ExperimentSize.Quick,
            "full" => ExperimentSize.Full,
            _ => throw ApiException.BadRequest($"Unknown size '{InputExcerpt.Truncate(size)}'. Use quick or full."),
        };
        return BuildCreatedResponse(call, scheduler.Enqueue(name, ExperimentKind.Published, published.ToString()));
    }

    private static async Task<IResult> ControlAsync(ApiRequestContext call)
    {
        var (scheduler, stored) = (GetScheduler(call), GetStoredExperiment(call));
        switch ((await AdminRequestBody.ReadAsync(call, "action")).GetOptionalString("action"))
        {
            case "cancel":
                scheduler.Cancel(stored.Id);
                break;
            case "resume" when stored.State == ExperimentState.Done:
                throw new ApiException(StatusCodes.Status409Conflict,
                    "The experiment cannot be resumed, because it has already finished.");
            case "resume" when stored.HasPartsOfOtherVersion:
                throw new ApiException(StatusCodes.Status409Conflict, ExperimentScheduler.OtherVersionRefusal);
            case "resume":
                scheduler.Resume(stored.Id);
                break;
            default:
                throw ApiException.BadRequest("The field 'action' must be cancel or resume.");
        }

        return JsonBodyResult.Create(ToResponse(call, GetStoredExperiment(call)));
    }

    private static JsonBodyResult DeleteExperiment(ApiRequestContext call)
    {
        var stored = GetStoredExperiment(call);
        GetScheduler(call).Remove(stored.Id);
        return JsonBodyResult.Create(new ExperimentDeletedAnswer(stored.Id, $"Experiment '{stored.Name}' and its results were deleted."));
    }

    private static TextDownloadResult ExportResults(ApiRequestContext call)
    {
        var (experiment, report, document) = GetResults(call);
        var kind = (string)call.Http.Request.RouteValues["kind"]!;
        return kind switch
        {
            "csv" when report.Cells.IsEmpty =>
                new TextDownloadResult($"{document.Name}.csv", "text/csv", ReportText.VerdictsToCsv(report)),
            "json" => new TextDownloadResult($"{document.Name}.json", "application/json", ReportText.ToJson(experiment, report)),
            "runs" when !report.Cells.IsEmpty => CreateCsvFile(SweepTables.Runs(document.Name, report.Cells)),
            "means" when !report.Cells.IsEmpty => CreateCsvFile(SweepTables.Means([(document.Name, report.Cells)])),
            "verdicts" when !report.Cells.IsEmpty => CreateCsvFile(ReportText.VerdictsToCsv(report)),
            "timeline" when !report.Cells.IsEmpty =>
                CreateCsvFile(TimelineTables.FormatIntervals([(document.Name, report.Cells)])),
            "periods" when !report.Cells.IsEmpty =>
                CreateCsvFile(TimelineTables.FormatPeriods([(document.Name, report.Cells)])),
            _ => throw new ApiException(
                StatusCodes.Status404NotFound,
                $"Unknown export format '{InputExcerpt.Truncate(kind)}'. Use "
                + (report.Cells.IsEmpty ? "csv or json." : "json, runs, means, verdicts, timeline or periods.")),
        };

        TextDownloadResult CreateCsvFile(string text) => new($"{document.Name}-{kind}.csv", "text/csv", text);
    }

    private static (IExperiment Experiment, ExperimentReport Report, ReportDocument Document) GetResults(ApiRequestContext call)
    {
        var (scheduler, stored) = (GetScheduler(call), GetStoredExperiment(call));
        return scheduler.GetExperiment(stored) is { } experiment && scheduler.BuildReport(stored) is { } report
            ? (experiment, report, ReportDocument.Of(experiment, report))
            : throw new ApiException(StatusCodes.Status409Conflict,
                "This version of DynamoKv no longer supports this experiment. You can only delete it.");
    }

    private static ExperimentScheduler GetScheduler(ApiRequestContext call) => call.Http.RequestServices.GetService<ExperimentScheduler>()
        ?? throw new SimulationRequiredException("Experiments require the simulator, but this server is running a real node.");

    private static StoredExperiment GetStoredExperiment(ApiRequestContext call)
    {
        var text = (string)call.Http.Request.RouteValues["number"]!;
        return long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id) && GetScheduler(call).Find(id) is { } stored
            ? stored
            : throw new ApiException(StatusCodes.Status404NotFound,
                $"Experiment '{InputExcerpt.Truncate(text)}' was not found. Use GET /api/v1/experiments to list the experiments.");
    }

    private static ExperimentAnswer ToResponse(ApiRequestContext call, StoredExperiment stored)
    {
        var progress = GetScheduler(call).GetProgress(stored.Id);
        return new ExperimentAnswer(
            stored.Id, stored.Name, stored.Kind.ToString().ToLowerInvariant(), stored.State.ToString().ToLowerInvariant(), stored.Parts, progress?.CompletedParts ?? stored.Done,
            progress?.PartsPerSecond, progress?.TimeRemaining?.TotalSeconds, stored.BegunAt / 1000.0, stored.EndedAt / 1000.0,
            stored.Message, GetExperimentUrl(call, stored.Id));
    }

    private static JsonBodyResult BuildCreatedResponse(ApiRequestContext call, long id)
    {
        var url = GetExperimentUrl(call, id);
        call.Http.Response.Headers.Location = url;
        return JsonBodyResult.Create(new ExperimentCreatedAnswer(id, url), StatusCodes.Status201Created);
    }

    private static string GetExperimentUrl(ApiRequestContext call, long id) =>
        call.Http.Request.ToPublicPath(string.Create(CultureInfo.InvariantCulture, $"/api/v1/experiments/{id}"));
}
