using System.Text.Json;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.TestClusters;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Api.Runs;

/// <summary>Maps the routes that list, create, control and delete runs.</summary>
internal static class RunEndpoints
{
    private const string PlayToEndValue = "to_end";
    private const string RealTimeValue = "real_time";
    private const string OnDemandValue = "on_demand";
    private const string TestPresetValue = "test";

    private static readonly QueryParameter SeedParameter = new("seed", ApiValueKind.Number, "Overrides the scenario's seed.");
    private static readonly QueryParameter PlayParameter = new("play", ApiValueKind.Text,
        "Specify 'to_end' to run the scenario to completion and return its verdicts.");

    private static readonly QueryParameter ClockParameter = new("clock", ApiValueKind.Text,
        "Specify 'real_time' to let time pass between requests, as it does in the run 'main'. Default: 'on_demand', "
        + "in which waiting has no effect on the run.");

    private static readonly QueryParameter PresetParameter = new("preset", ApiValueKind.Text,
        "Specify 'test' to create a test cluster, and use its 'base_url' as the server's address. The optional body "
        + "has the 'cluster' and 'network' sections of a scenario.");

    public static void MapRunCollection(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/runs", call =>
                JsonBodyResult.Create(RunDtoMapper.BuildRunList(call.Http.Request, call.Runs)))
            .Describe<RunsAnswer>(ApiTag.Runs, "listRuns", "List runs",
                "Returns the shared run 'main' and all other open runs. The 'stored' field lists the stored runs that "
                + "are not open, newest first.", 400);
        routes.MapApi("POST", "/runs", CreateAsync, SeedParameter, PlayParameter, ClockParameter, PresetParameter)
            .DescribeCreated<RunCreatedAnswer>(ApiTag.Runs, "startRun", "Start a run",
                "With no body, starts a new run of the built-in demo cluster. Send {\"seed\": n} to choose its "
                + "seed. To run a scenario, send the scenario as application/json or application/yaml, or send "
                + "{\"scenario\": \"scenario text\", \"seed\": n}. With \"play\": \"to_end\" or ?play=to_end, the "
                + "scenario runs to completion, and the response includes its verdicts. An invalid scenario returns "
                + "400 with 'problems', which lists the line, reason and any suggested keyword for each error. "
                + "Starting a run requires the simulator, so a real cluster returns 409.", 400, 409, 413, 415, 503)
            .WithMetadata(
                SkipsCatchUp.Instance,
                RequestBodyMetadata.Optional(
                    ("seed", ApiValueKind.Number), ("scenario", ApiValueKind.Text), ("play", ApiValueKind.Text),
                    ("clock", ApiValueKind.Text)).OrScenarioFile());
    }

    public static void MapSingleRun(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "", call => call.StoredRun is { } stored
                ? JsonBodyResult.Create(RunDtoMapper.ToDto(call.Http.Request, stored))
                : JsonBodyResult.Create(RunDtoMapper.ToDto(call.Http.Request, call.Session)))
            .Describe<RunAnswer>(ApiTag.Runs, "getRun", "Get a run",
                "Returns the current state of an open run, or the saved summary of a stored run such as stored-17.", 400, 404)
            .WithMetadata(SupportsStoredRuns.Instance, new AlternativeResponseSchemas(typeof(StoredRunAnswer)));
        routes.MapApi("POST", "/control", ControlAsync).Describe<RunAnswer>(
            ApiTag.Runs, "controlRun", "Control a run",
            "Set \"action\" to play (resume), pause, step (advance to the next event), speed, seek or fork. "
            + "{\"action\": \"speed\", \"speed\": n} sets the speed to n simulated seconds per second. {\"action\": "
            + "\"seek\", \"to\": n} advances the run to n simulated seconds, or returns 503 if the run reaches its "
            + "limit on events. {\"action\": \"fork\", \"event\": n} "
            + "starts a new run that is identical to this one up to event n. A test cluster also accepts settle, "
            + "start_faults, lose_write_response, advance with \"seconds\", and begin_test and end_test with a "
            + "\"name\". The action begin_test replaces the cluster with an empty one at the same address. If the "
            + "run is stored in the archive, the server reopens it under a new name. Use the name from the response "
            + "in later requests. Returns 409 for a real cluster, a recording, or a run that belongs to a classroom "
            + "session.", 400, 404, 409, 415, 503)
            .ProducesResponse<RunCreatedAnswer>(StatusCodes.Status201Created, "application/json")
            .WithMetadata(
                SupportsStoredRuns.Instance,
                RequestBodyMetadata.Required(
                    ("action", ApiValueKind.Text), ("speed", ApiValueKind.Decimal), ("to", ApiValueKind.Decimal),
                    ("event", ApiValueKind.Number), (TestClusterRequests.SecondsField, ApiValueKind.Decimal),
                    (TestClusterRequests.NameField, ApiValueKind.Text))
                .WithRequiredFields("action"));
        routes.MapApi("DELETE", "", DeleteAsync)
            .Describe<RunDeletedAnswer>(ApiTag.Runs, "deleteRun", "Delete a run",
                "Closes the run if it is open, and permanently deletes it from the archive. Returns 409 for the "
                + "shared run 'main' and for runs that belong to a classroom session.", 400, 404, 409, 503)
            .WithMetadata(SupportsStoredRuns.Instance);
        RunReportEndpoints.Map(routes);
    }

    private static async Task<IResult> CreateAsync(ApiRequestContext call)
    {
        var seed = call.Query.GetSeed(SeedParameter.Name);
        var playToEnd = IsPlayToEnd(call.Query.GetText(PlayParameter.Name));
        var isRealTime = IsRealTime(call.Query.GetText(ClockParameter.Name));
        if (IsTestPreset(call.Query.GetText(PresetParameter.Name)))
        {
            return playToEnd || isRealTime == true
                ? throw ApiException.BadRequest(
                    "Time passes in a test cluster only on request. Remove 'play' and 'clock', and use the action "
                    + "'advance' instead.")
                : BuildCreatedResponse(call, await TestClusterRequests.CreateAsync(call, seed));
        }

        if (!playToEnd && call.Http.Request.ContentLength is null or 0 && call.Http.Request.ContentType is null)
        {
            return BuildCreatedResponse(call, WithClock(Publish(call.Runs.CreateDemo(seed)), isRealTime));
        }

        var request = await StartRunRequest.ReadAsync(call.Http, PlayParameter.Name, ClockParameter.Name);
        if (request.Problems.Count > 0)
        {
            return ProblemResults.FromScenarioErrors(request.Problems, call.Time);
        }

        playToEnd |= IsPlayToEnd(request.WrapperObject?.GetOptionalString(PlayParameter.Name));
        var isRealTimeInBody = IsRealTime(request.WrapperObject?.GetOptionalString(ClockParameter.Name));
        isRealTime ??= isRealTimeInBody; // As with the seed, the query parameter overrides the body.
        if (playToEnd && request.File is null)
        {
            throw ApiException.BadRequest($"The '{PlayParameter.Name}' option requires a scenario, because the demo runs indefinitely.");
        }

        var session = Publish(request.File is { } file
            ? call.Runs.Create(file, seed ?? request.Seed)
            : call.Runs.CreateDemo(seed ?? request.Seed));
        if (!playToEnd)
        {
            return BuildCreatedResponse(call, WithClock(session, isRealTime));
        }

        await Task.Run(() => session.Controls!.AdvanceTo(session.EndTime!.Value, call.Http.RequestAborted), call.Http.RequestAborted);
        return BuildCreatedResponse(call, session, await RunReportEndpoints.EvaluateVerdictsAsync(session, call.Http.RequestAborted));
    }

    private static bool IsTestPreset(string? preset) => preset switch
    {
        null => false,
        TestPresetValue => true,
        _ => throw ApiException.BadRequest(
            $"Invalid value '{InputExcerpt.Truncate(preset)}' for '{PresetParameter.Name}'. Use {TestPresetValue}."),
    };

    private static bool? IsRealTime(string? clock) => clock switch
    {
        null => null,
        RealTimeValue => true,
        OnDemandValue => false,
        _ => throw ApiException.BadRequest(
            $"Invalid value '{InputExcerpt.Truncate(clock)}' for '{ClockParameter.Name}'. Use {RealTimeValue} or "
            + $"{OnDemandValue}."),
    };

    private static IClusterSession WithClock(IClusterSession session, bool? isRealTime)
    {
        if (isRealTime == true && session is SimulationSession simulation)
        {
            simulation.EnableRealTimeClock();
        }

        return session;
    }

    private static bool IsPlayToEnd(string? play) => play switch
    {
        null => false,
        PlayToEndValue => true,
        _ => throw ApiException.BadRequest(
            $"Invalid value '{InputExcerpt.Truncate(play)}' for '{PlayParameter.Name}'. Use {PlayToEndValue}, or omit the option to play the run at "
            + "its normal speed."),
    };

    private static async Task<IResult> ControlAsync(ApiRequestContext call)
    {
        var body = await ReadJsonBodyAsync(
            call, "action", "speed", "to", "event", TestClusterRequests.SecondsField, TestClusterRequests.NameField);
        var action = body.GetOptionalString("action");
        RejectInapplicableField(body, action, "speed", "speed");
        RejectInapplicableField(body, action, "to", "seek");
        RejectInapplicableField(body, action, "event", "fork");
        RejectInapplicableField(body, action, TestClusterRequests.SecondsField, TestClusterRequests.AdvanceAction);
        RejectInapplicableField(
            body, action, TestClusterRequests.NameField, TestClusterRequests.BeginTestAction,
            TestClusterRequests.EndTestAction);
        if (TestClusterRequests.IsAction(action))
        {
            if (action == TestClusterRequests.AdvanceAction && call.TestConnection is { } connection)
            {
                await connection.TakeOnlyTurnAsync(action);
            }

            var cluster = await Task.Run(() => TestClusterRequests.Control(call, action, body));
            return JsonBodyResult.Create(RunDtoMapper.ToDto(call.Http.Request, cluster));
        }

        if (action is not ("play" or "pause" or "step" or "speed" or "seek" or "fork"))
        {
            throw ApiException.BadRequest(
                "The field 'action' must be play, pause, step, speed, seek or fork. A test cluster also accepts "
                + "begin_test, end_test, start_faults, settle, advance and lose_write_response.");
        }

        var session = call.StoredRun is { } stored ? await Task.Run(() => call.Runs.Open(stored.Id, new ReplayMonitor(_ => { }, call.Http.RequestAborted))) : call.Session;
        if (action == "fork")
        {
            var number = ParseEventNumber(body, session.Current.Playback.LastEvent);
            return BuildCreatedResponse(call, await ForkAsync(call, session, number));
        }

        var controls = session.Controls ?? throw new SimulationRequiredException(session.Restrictions.SpeedDisabledReason ?? "This run cannot be controlled.");
        switch (action)
        {
            case "play":
                controls.Resume();
                break;
            case "pause":
                controls.Pause();
                break;
            case "step":
                controls.StepForward();
                break;
            case "speed":
                controls.SetSpeed(ParseSpeed(body));
                break;
            default:
                await SeekAsync(session, controls, body, call.Http.RequestAborted);
                break;
        }

        return JsonBodyResult.Create(RunDtoMapper.ToDto(call.Http.Request, session));
    }

    private static async Task<IClusterSession> ForkAsync(ApiRequestContext call, IClusterSession session, long number)
    {
        var fork = await session.ForkAsync(number, new ReplayMonitor(_ => { }, call.Http.RequestAborted));

        // The whole class has seen a presented run, and an API client could not own a private fork of it.
        return session is ReservedRun || session.Privacy.IsPublic ? Publish(fork) : fork;
    }

    /// <summary>Publishes a script's new run, because no browser owns it.</summary>
    private static IClusterSession Publish(IClusterSession run)
    {
        (run as SimulationSession)?.SetPrivacy(RunPrivacy.Public);
        return run;
    }

    private static async Task SeekAsync(
        IRunInfo session, IRunControls controls, JsonElement body, CancellationToken cancellation)
    {
        var isTime = body.TryGetProperty("to", out var to) && to.ValueKind == JsonValueKind.Number;
        if (!isTime || !to.TryGetDouble(out var seconds) || seconds < 0 || seconds > TimeSpan.FromDays(3_650).TotalSeconds)
        {
            throw ApiException.BadRequest(
                "The field 'to' must be a number of simulated seconds between 0 and 315360000 (ten years).");
        }

        var time = Instant.After(TimeSpan.FromSeconds(seconds));
        if (time < session.Now)
        {
            throw new ApiException(
                StatusCodes.Status409Conflict,
                $"Cannot seek backward, because the run is already at {session.Now} s. To go back, fork the run at an "
                + "earlier event.");
        }

        await Task.Run(() => controls.AdvanceTo(time, cancellation), cancellation);
        if (session.Current.Playback is { StopReason: { } reason, HasReachedEnd: false } stopped)
        {
            throw new RunStoppedException($"The seek to {time} s stopped at {stopped.Now} s. {reason}");
        }
    }

    private static Task<IResult> DeleteAsync(ApiRequestContext call)
    {
        if (call.Http.Request.Path.Value?.EndsWith('/') == true)
        {
            throw ApiException.BadRequest(
                "The run was not deleted, because the path ends with a slash. HTTP clients send that path when they "
                + "normalize the key '..'. To delete that key, use curl --path-as-is or a batch. To delete the run, "
                + "remove the slash.");
        }

        var stored = call.StoredRun?.Id;
        if (stored is null)
        {
            var session = call.Session;
            stored = session.ArchiveStatus.ArchiveId;
            try
            {
                call.Runs.Close(session.Name);
            }
            catch (ArgumentException shared)
            {
                throw new ApiException(StatusCodes.Status409Conflict, shared.Message);
            }

            stored ??= session.ArchiveStatus.ArchiveId;
        }

        var wasDeleted = stored is { } id && call.Runs.DeleteStored(id);
        return Task.FromResult<IResult>(JsonBodyResult.Create(new RunDeletedAnswer(call.RunName, wasDeleted ?
            "The run was closed and deleted from the archive." : "The run was closed. It was not in the archive.")));
    }

    private static void RejectInapplicableField(
        JsonElement body, string? action, string property, params string[] actions)
    {
        if (!actions.Any(one => one == action) && body.TryGetProperty(property, out _))
        {
            throw ApiException.BadRequest(
                $"The field '{property}' is valid only with the action '{string.Join("' or '", actions)}'.");
        }
    }

    private static Task<JsonElement> ReadJsonBodyAsync(ApiRequestContext call, params string[] allowed) => RequestBody.IsJson(call.Http.Request)
        ? RequestBody.ReadObjectAsync(call.Http, allowed)
        : throw new ApiException(StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.");

    private static double ParseSpeed(JsonElement body) =>
        body.TryGetProperty("speed", out var speed) && speed.ValueKind == JsonValueKind.Number && speed.TryGetDouble(out var value)
            && value is >= SimulationOptions.MinSpeed and <= SimulationOptions.MaxSpeed
            ? value
            : throw ApiException.BadRequest(
                $"The field 'speed' must be a number from {SimulationOptions.MinSpeed} to "
                + $"{SimulationOptions.MaxSpeed:F0} (simulated seconds per second).");

    private static long ParseEventNumber(JsonElement body, long last)
    {
        if (!body.TryGetProperty("event", out var property))
        {
            return last;
        }

        return property.ValueKind == JsonValueKind.Number && property.TryGetInt64(out var number) && number >= 0 && number <= last
            ? number
            : throw ApiException.BadRequest($"The field 'event' must be an integer from 0 to {last} (the most recent event).");
    }

    private static JsonBodyResult BuildCreatedResponse(ApiRequestContext call, IRunInfo session, VerdictsAnswer? result = null)
    {
        var url = RunDtoMapper.GetRunUrl(call.Http.Request, session.Name);
        call.Http.Response.Headers.Location = url;
        var answer = new RunCreatedAnswer(session.Name, url, result)
        {
            BaseUrl = session.IsTestCluster ? TestClusterRequests.GetBaseUrl(call.Http.Request, session.Name) : null,
        };
        return JsonBodyResult.Create(answer, StatusCodes.Status201Created);
    }
}
