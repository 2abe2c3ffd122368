using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Links;

/// <summary>Converts runs to shareable URL parameters, and those parameters to scenarios. Thread-safe.</summary>
/// <param name="findBuiltIn">Finds the built-in scenario that a link names, or returns null.</param>
internal sealed class RunRecipeConverter(Func<string, ScenarioFile?> findBuiltIn)
{
    private static ScenarioFile Demo { get; } = DemoFile.Create(new SimulationOptions().Seed, Quorum.Default);

    private static ScenarioFile Carts { get; } = CartsScenario.CreateLinkBase(Demo.Seed, Quorum.Default);

    public RunRecipe CreateRecipe(SimulationSession run)
    {
        var file = run.GetScenarioWithInterventions();
        if (FindBaseScenario(file) is not { } from)
        {
            return new RunRecipe(null, null, null, UrlTextCodec.Encode(ScenarioWriter.Write(file)));
        }

        var actions = file.ManualActions.Length == from.File.ManualActions.Length ? null : string.Join('\n', file.ManualActions.Select(action => action.ToScenarioLine()));
        return new RunRecipe(
            from.Name ?? (run.Name == RunRegistry.MainName ? null : Demo.Name), file.Seed == from.File.Seed ? null : file.Seed, actions is null ? null : UrlTextCodec.Encode(actions), null);
    }

    /// <summary>
    /// Returns the query string that reproduces the run elsewhere. Empty if the run is not simulated or the query would
    /// be too long.
    /// </summary>
    public string GetShareQueryString(IClusterSession run)
    {
        if (AuthorizedRun.Unwrap(run) is not SimulationSession simulated)
        {
            return "";
        }

        var recipe = CreateRecipe(simulated);
        // Name the demo explicitly; otherwise the link would open the other server's main run, whose history differs.
        return (recipe == RunRecipe.Default ? recipe with { Scenario = Demo.Name } : recipe).ToQueryString();
    }

    /// <exception cref="InvalidDataException">This version cannot load the recipe.</exception>
    public ScenarioFile ToScenario(RunRecipe recipe)
    {
        if (recipe.Text is not null)
        {
            return ParseScenario(UrlTextCodec.Decode(recipe.Text));
        }

        var from = recipe.Scenario is null || recipe.Scenario == Demo.Name ? Demo : FindNamed(recipe.Scenario)
            ?? throw new InvalidDataException($"The link uses the scenario '{recipe.Scenario}', which this version of DynamoKv does not include. Open the link in a newer version.");
        var seeded = WithoutSweep(from) with { Seed = recipe.Seed ?? from.Seed };
        return recipe.Acts is null ? seeded : ParseScenario(SavedScenario.WithActs(ScenarioWriter.Write(seeded with { ManualActions = [] }), UrlTextCodec.Decode(recipe.Acts).Split('\n')));
    }

    /// <summary>Returns true if two scenarios produce the same run apart from manual actions.</summary>
    public static bool HaveSameSetup(ScenarioFile first, ScenarioFile second) =>
        first.Seed == second.Seed && Normalize(first) == Normalize(second);

    private (string? Name, ScenarioFile File)? FindBaseScenario(ScenarioFile file)
    {
        var normalized = Normalize(file);
        if (file.Name == Demo.Name)
        {
            return Normalize(Demo) == normalized ? (null, Demo) : null;
        }

        foreach (var reference in ScenarioMigration.ListReferences(file.Name))
        {
            if (FindNamed(reference) is { } from && Normalize(from) == normalized)
            {
                return (reference, from);
            }
        }

        return null;
    }

    private ScenarioFile? FindNamed(string name) => name == Carts.Name ? Carts : findBuiltIn(name);

    private static ScenarioFile WithoutSweep(ScenarioFile file) => file with { Repeat = 1, Sweep = [] };

    /// <summary>Serializes a scenario without its explanation, seed, sweep and manual actions, for comparison.</summary>
    private static string Normalize(ScenarioFile file) =>
        ScenarioWriter.Write(WithoutSweep(file) with { Explanation = "", Seed = 0, ManualActions = [] });

    private static ScenarioFile ParseScenario(string text)
    {
        var reading = ScenarioReader.ReadStored(text);
        return reading.File ?? throw new InvalidDataException($"This version of DynamoKv cannot load the run in this link ({reading.Problems[0]}). Open the link in a newer version.");
    }
}
