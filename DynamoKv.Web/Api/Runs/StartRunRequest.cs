// Parses requests to start a run or an experiment.
using System.Text.Json;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Runs;

/// <summary>A request to run a scenario or the demo cluster.</summary>
/// <param name="File">The scenario, or null if none was sent or it is invalid.</param>
/// <param name="Seed">The seed that overrides the scenario's seed, if any.</param>
internal sealed record StartRunRequest(ScenarioFile? File, ulong? Seed, IReadOnlyList<ScenarioProblemInfo> Problems)
{
    /// <summary>The JSON object with the scenario and run options, or null if the body is only a scenario.</summary>
    public JsonElement? WrapperObject { get; private init; }

    private const string ScenarioProperty = "scenario";
    private const string SeedProperty = "seed";
    /// <summary>Parses a YAML or JSON request body. A JSON object may also contain the extra fields.</summary>
    public static async Task<StartRunRequest> ReadAsync(HttpContext http, params string[] extraFields)
    {
        if (RequestBody.IsYaml(http.Request))
        {
            return FromScenario(ScenarioReader.Read((await RequestBody.ReadBytesAsync(http)).Span), seed: null);
        }

        if (!RequestBody.IsJson(http.Request))
        {
            throw new ApiException(StatusCodes.Status415UnsupportedMediaType,
                "Send the body as application/json. A scenario can also be sent as application/yaml.");
        }

        var bytes = await RequestBody.ReadBytesAsync(http);
        var body = RequestBody.Parse(bytes);
        return body.ValueKind == JsonValueKind.Object && body.TryGetProperty("dynamokv", out _)
            ? FromScenario(ScenarioReader.Read(bytes.Span), seed: null)
            : FromWrapperObject(RequestBody.ValidateFields(body, [SeedProperty, ScenarioProperty, .. extraFields])) with { WrapperObject = body };
    }

    private static StartRunRequest FromWrapperObject(JsonElement body)
    {
        ulong? seed = body.TryGetProperty(SeedProperty, out var number) ? ParseSeed(number) : null;
        return !body.TryGetProperty(ScenarioProperty, out var scenario) ? new StartRunRequest(null, seed, [])
            : scenario.ValueKind == JsonValueKind.String ? FromScenario(ScenarioReader.Read(body.GetOptionalString(ScenarioProperty)!), seed)
            : FromScenario(ScenarioReader.Read(scenario.GetRawText()), seed);
    }

    private static StartRunRequest FromScenario(ScenarioReading reading, ulong? seed) =>
        new(reading.File, seed, ToProblemInfos(reading.Problems));

    public static IReadOnlyList<ScenarioProblemInfo> ToProblemInfos(IEnumerable<ScenarioProblem> problems) =>
        [.. problems.Select(problem => new ScenarioProblemInfo(problem.At.Line, problem.At.Column, problem.Path, problem.Reason, problem.ToString()))];

    private static ulong ParseSeed(JsonElement seed) => seed.ValueKind == JsonValueKind.Number && seed.TryGetUInt64(out var value)
        ? value
        : throw ApiException.BadRequest("The field 'seed' must be an integer from 0 to 18446744073709551615.");
}

/// <summary>Parses a seed from a query parameter.</summary>
internal static class SeedQueryExtensions
{
    public static ulong? GetSeed(this IQueryCollection query, string name) => query.GetText(name) is not { } text ? null
        : ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed) ? seed
        : throw ApiException.BadRequest(
            $"The query parameter '{name}' must be an integer from 0 to 18446744073709551615, not '{InputExcerpt.Truncate(text)}'.");
}
