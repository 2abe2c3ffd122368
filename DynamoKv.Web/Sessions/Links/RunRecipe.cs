namespace DynamoKv.Web.Sessions.Links;

/// <summary>The URL parameters that are needed to reproduce a run on another server.</summary>
/// <param name="Scenario">The reference to a built-in scenario, or null for the demo of version 0.1.0.</param>
/// <param name="Seed">The seed, or null to use the scenario's seed.</param>
/// <param name="Acts">The compressed manual actions, or null if there are none.</param>
/// <param name="Text">
/// The compressed text of a custom scenario and its actions, or null for a built-in scenario.
/// </param>
internal sealed record RunRecipe(string? Scenario, ulong? Seed, string? Acts, string? Text)
{
    public static string[] ParameterNames { get; } = ["s", "seed", "did", "file"];

    /// <summary>The parameters that reproduce the unmodified demo run.</summary>
    public static RunRecipe Default { get; } = new(null, null, null, null);

    /// <summary>Parses the query parameters. Returns <see cref="Default"/> if none are present.</summary>
    public static RunRecipe FromQuery(IReadOnlyDictionary<string, string> parameters) => new(
        parameters.GetValueOrDefault("s"), ulong.TryParse(parameters.GetValueOrDefault("seed"), CultureInfo.InvariantCulture, out var seed) ? seed : null,
        parameters.GetValueOrDefault("did"), parameters.GetValueOrDefault("file"));

    /// <summary>Formats the query string without a question mark. Empty if it would be too long.</summary>
    public string ToQueryString()
    {
        string?[] values = [Scenario, Seed?.ToString(CultureInfo.InvariantCulture), Acts, Text];
        var all = string.Join('&', ParameterNames.Zip(values).Where(one => one.Second is not null).Select(one => $"{one.First}={Uri.EscapeDataString(one.Second!)}"));
        return all.Length <= LinkLimits.MaxContentLength ? all : "";
    }
}
