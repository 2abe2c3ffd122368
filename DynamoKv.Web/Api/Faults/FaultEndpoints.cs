using System.Net;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.Runs;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Api.Faults;

/// <summary>Maps POST, GET and DELETE /faults, but only if fault injection is enabled.</summary>
internal static class FaultEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        if (!routes.ServiceProvider.GetRequiredService<IServiceProviderIsService>().IsService(typeof(IFaultRegistry)))
        {
            return;
        }

        routes.MapApi("POST", "/faults", InjectAsync).DescribeCreated<FaultCreatedAnswer>(
            ApiTag.Faults, "injectFault", "Inject a fault",
            "A simulation accepts any fault that is valid in the 'faults' section of a scenario (see the "
            + "[scenario language](../help/manual/reference/scenario-language.html)). "
            + "Examples: {\"for\": \"10s\", \"crash\": {\"node\": \"primary(cart)\"}}, "
            + "{\"partition\": {\"shape\": \"halves\"}}, {\"disk\": {\"node\": \"random(1)\", \"bitflip\": {\"keys\": "
            + "3}}}, {\"join\": {\"node\": \"F\"}}. The fault starts immediately unless you specify 'at', 'on' or "
            + "'every'. It ends after 'for', at the scenario's 'until', or when it is healed, whichever is first. "
            + "expires_at is the simulated second by which it ends. If "
            + "the fault is invalid, the response is 400, and its 'problems' field lists the errors. A real node "
            + "accepts these faults: {\"partition\": {\"groups\": [[\"a\"], [\"b\", \"c\"]]}}, {\"cut\": {\"from\": "
            + "\"a\", \"to\": [\"b\"]}}, {\"link\": {\"from\": \"a\", \"to\": \"b\", \"delay\": \"300ms\", \"loss\": "
            + "\"5%\", \"duplicate\": 0.02}}, {\"clock\": {\"node\": \"a\", \"offset\": \"-5s\", \"drift_ppm\": "
            + "200}}, {\"disk\": {\"node\": \"a\", \"full\": true}} and {\"disk\": {\"node\": \"a\", \"slow\": "
            + "\"50ms\"}}. The fields 'id' and 'for' are optional. A real node applies the fault only to itself, and "
            + "the fault expires after the duration in 'for' (default: 60s, maximum: 10m). If a partition, cut or "
            + "link fault names a node that is not a member, a real node accepts the fault, because that node may "
            + "join later, and the response has a 'warning' field. A simulation refuses an unknown node with 409.",
            400, 404, 409, 415, 503)
            .WithMetadata(
                new RequestBodyMetadata(IsRequired: true, "application/json", FaultRequestSchema.Create),
                SkipsSnapshotRefresh.Instance)
            .RequireAuthorization(AccessPolicies.Chaos);
        routes.MapApi("GET", "/faults", call => JsonBodyResult.Create(new FaultsAnswer([.. GetFaultRegistry(call).GetActiveFaults(call.Session).Select(ToFaultInfo)], call.UnixTimeNow)))
            .Describe<FaultsAnswer>(ApiTag.Faults, "listFaults", "List active faults",
                "Returns the active faults, sorted by ID. In a simulation, injected faults that have not started "
                + "are also included, and a scenario's faults are listed by their active parts. If "
                + "expires_at is null, the fault lasts until it is healed.", 400, 404)
            .WithMetadata(SkipsSnapshotRefresh.Instance).RequireAuthorization(AccessPolicies.Chaos);
        routes.MapApi("DELETE", "/faults/{id}", HealFault)
            .Describe<FaultHealedAnswer>(ApiTag.Faults, "healFault", "Heal a fault",
                "Stops the fault and cancels any of its effects that are scheduled for later. Specify a listed "
                + "ID, or the ID of a fault in the scenario. A simulation advances "
                + "until any node that the heal restarts is up, and then responds. Returns 404 if no active fault has "
                + "this ID.",
                400, 404, 409, 503)
            .WithMetadata(SkipsSnapshotRefresh.Instance).RequireAuthorization(AccessPolicies.Chaos);
    }

    private static async Task<IResult> InjectAsync(ApiRequestContext call)
    {
        if (GetFaultRegistry(call) is INodeFaultInjector node)
        {
            var (fault, duration) = FaultRequestParser.Parse(await AdminRequestBody.ReadAsync(call, FaultRequestParser.AllowedFields));
            return BuildCreatedResponse(call, node.Inject(fault, duration, DescribeCaller(call), isShared: false));
        }

        var reading = await ReadSimulatedFaultAsync(call);
        return reading.Fault is { } planned
            ? BuildCreatedResponse(call, SimulatedFaultRegistry.Inject(call.Session, planned))
            : ProblemResults.FromScenarioErrors(StartRunRequest.ToProblemInfos(reading.Problems), call.Time);
    }

    private static async Task<FaultReading> ReadSimulatedFaultAsync(ApiRequestContext call)
    {
        if (!RequestBody.IsJson(call.Http.Request))
        {
            throw new ApiException(StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.");
        }

        var bytes = await RequestBody.ReadBytesAsync(call.Http);
        RequestBody.Parse(bytes, example: """{"crash":{"node":"A"}}""");
        return FaultReading.Of(TextDecoding.Decode(bytes.Span), call.Session.Scenario?.Cluster.Racks.Select(rack => rack.Name) ?? []);
    }

    private static JsonBodyResult BuildCreatedResponse(ApiRequestContext call, InjectedFault fault)
    {
        call.Http.Response.Headers.Location = $"{call.RouteRoot}/faults/{Uri.EscapeDataString(fault.Id)}";
        var answer = new FaultCreatedAnswer(fault.Id, ToUnixSeconds(fault.ExpiresAt), fault.Description)
        {
            Warning = fault.Warning,
        };
        return JsonBodyResult.Create(answer, StatusCodes.Status201Created);
    }

    private static JsonBodyResult HealFault(ApiRequestContext call)
    {
        // Routing decodes everything except %2F, and IDs such as "p1/B" contain a slash.
        var id = ((string)call.Http.Request.RouteValues["id"]!).Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        if (!GetFaultRegistry(call).Heal(call.Session, id, DescribeCaller(call)))
        {
            throw new ApiException(StatusCodes.Status404NotFound,
                $"No active fault has the ID '{id}'. Use GET {call.RouteRoot}/faults to list the active faults.");
        }

        var isSimulation = call.Session.Mode == SessionMode.Simulation;
        var warning = isSimulation && SimulatedFaultRegistry.CompleteRestarts(call.Session) is [_, ..] starting
            ? $" These nodes have not finished starting: {string.Join(", ", starting)}. Check for a slow disk."
            : "";
        return JsonBodyResult.Create(new FaultHealedAnswer(id, $"Fault '{id}' was healed.{warning}"));
    }

    private static IFaultRegistry GetFaultRegistry(ApiRequestContext call) => call.Http.RequestServices.GetRequiredService<IFaultRegistry>();

    private static string DescribeCaller(ApiRequestContext call) =>
        $"{call.Http.User.Identity?.Name ?? "an anonymous client"} from {call.Http.Connection.RemoteIpAddress ?? IPAddress.None}";

    private static FaultInfo ToFaultInfo(InjectedFault fault) =>
        new(fault.Id, fault.Description, ToUnixSeconds(fault.ExpiresAt));

    private static double? ToUnixSeconds(DateTimeOffset? at) => at?.ToUnixTimeMilliseconds() / 1000.0;
}
