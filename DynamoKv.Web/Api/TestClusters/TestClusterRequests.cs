using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>Handles the requests that create and control a test cluster.</summary>
internal static class TestClusterRequests
{
    public const string SecondsField = "seconds";
    public const string AdvanceAction = "advance";
    public const string NameField = "name";
    public const string BeginTestAction = "begin_test";
    public const string EndTestAction = "end_test";

    private const int MaxNameLength = 1_000;
    private const string SettleAction = "settle";
    private const string StartFaultsAction = "start_faults";
    private const string LoseResponseAction = "lose_write_response";

    public static bool IsAction([NotNullWhen(true)] string? action) =>
        action is BeginTestAction or EndTestAction or SettleAction or AdvanceAction or StartFaultsAction
            or LoseResponseAction;

    public static async Task<IClusterSession> CreateAsync(ApiRequestContext call, ulong? seed)
    {
        var file = await ReadScenarioAsync(call.Http);
        return call.Runs.CreateTestCluster(new WorldCase(file with { Seed = seed ?? file.Seed }, []));
    }

    /// <summary>Returns the address that a client uses in place of a server's.</summary>
    public static string GetBaseUrl(HttpRequest request, string run) =>
        $"{request.Scheme}://{request.Host.ToUriComponent()}{request.ToPublicPath(TestClusterMiddleware.GetBasePath(run))}";

    /// <summary>Performs an action, and returns the run that now has the test cluster's name.</summary>
    public static IClusterSession Control(ApiRequestContext call, string action, JsonElement body)
    {
        var cluster = call.TestCluster ?? throw new ApiException(
            StatusCodes.Status409Conflict,
            $"The action '{action}' requires a test cluster. Create one with POST /api/v1/runs?preset=test.");
        string? error = null;
        switch (action)
        {
            case BeginTestAction:
                error = BeginTest(call.Runs, (SimulationSession)call.Session, ParseName(body));
                break;
            case EndTestAction:
                var name = ParseName(body);
                error = ((SimulationSession)call.Session).TestSuite?.CheckEndOfTest(name);
                break;
            case SettleAction:
                error = cluster.Settle();
                break;
            case StartFaultsAction:
                error = cluster.EndSetup();
                break;
            case AdvanceAction:
                cluster.Advance(ParseDuration(body, cluster.RemainingTime));
                break;
            default:
                cluster.LoseNextWriteResponse(TestClusterMiddleware.GetUser(call.Http));
                break;
        }

        return error is null
            ? call.Runs.Find(call.RunName) ?? call.Session
            : throw new ApiException(StatusCodes.Status409Conflict, error);
    }

    private static string? BeginTest(IRunRegistry runs, SimulationSession cluster, string name)
    {
        if (cluster.TestSuite is { } suite)
        {
            return suite.BeginTest(name);
        }

        runs.ReplaceTestCluster(cluster.Name, cluster.TestCase!);
        return null;
    }

    // The name becomes the value of an environment variable, and a part of one line of a report.
    private static string ParseName(JsonElement body) =>
        body.GetOptionalString(NameField) is { Length: <= MaxNameLength } name
        && !string.IsNullOrWhiteSpace(name) && !name.Any(char.IsControl)
            ? name
            : throw ApiException.BadRequest(string.Create(
                CultureInfo.InvariantCulture,
                $"The field '{NameField}' must be the name of the test: 1 to {MaxNameLength:N0} characters, not "
                + $"only spaces, and without line breaks or other control characters."));

    private static async Task<ScenarioFile> ReadScenarioAsync(HttpContext http)
    {
        var body = await RequestBody.ReadBytesAsync(http);
        if (!body.IsEmpty && !RequestBody.IsJson(http.Request) && !RequestBody.IsYaml(http.Request))
        {
            throw new ApiException(
                StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json or application/yaml.");
        }

        try
        {
            return TestClusterScenario.Parse(Encoding.UTF8.GetString(body.Span).TrimStart('\uFEFF'));
        }
        catch (FormatException invalid)
        {
            throw ApiException.BadRequest($"The test cluster's scenario is invalid: {invalid.Message}");
        }
    }

    private static TimeSpan ParseDuration(JsonElement body, TimeSpan remaining)
    {
        var limit = Math.Max(0, Math.Ceiling(remaining.TotalSeconds) - 1);
        return body.TryGetProperty(SecondsField, out var field) && field.ValueKind == JsonValueKind.Number
            && field.TryGetDouble(out var seconds) && seconds >= 0 && seconds <= limit
            ? TimeSpan.FromSeconds(seconds)
            : throw ApiException.BadRequest(string.Create(
                CultureInfo.InvariantCulture,
                $"The field '{SecondsField}' must be a number of simulated seconds from 0 to {limit:F0}."));
    }
}
