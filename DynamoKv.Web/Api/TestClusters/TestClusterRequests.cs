using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.TestClusters;

/// <summary>Handles the requests that create and control a test cluster.</summary>
internal static class TestClusterRequests
{
    public const string SecondsField = "seconds";
    public const string AdvanceAction = "advance";

    private const string SettleAction = "settle";
    private const string StartFaultsAction = "start_faults";
    private const string LoseResponseAction = "lose_write_response";

    public static bool IsAction([NotNullWhen(true)] string? action) =>
        action is SettleAction or AdvanceAction or StartFaultsAction or LoseResponseAction;

    public static async Task<IClusterSession> CreateAsync(ApiRequestContext call, ulong? seed)
    {
        var file = await ReadScenarioAsync(call.Http);
        return call.Runs.CreateTestCluster(new WorldCase(file with { Seed = seed ?? file.Seed }, []));
    }

    /// <summary>Returns the address that a client uses in place of a server's.</summary>
    public static string GetBaseUrl(HttpRequest request, string run) =>
        $"{request.Scheme}://{request.Host.ToUriComponent()}{request.ToPublicPath(TestClusterMiddleware.GetBasePath(run))}";

    public static void Control(ApiRequestContext call, string action, JsonElement body)
    {
        var cluster = call.TestCluster ?? throw new ApiException(
            StatusCodes.Status409Conflict,
            $"The action '{action}' requires a test cluster. Create one with POST /api/v1/runs?preset=test.");
        string? error = null;
        switch (action)
        {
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

        if (error is not null)
        {
            throw new ApiException(StatusCodes.Status409Conflict, error);
        }
    }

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
