using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Challenges;

/// <summary>Applies the settings of a Fix it answer to the challenge's scenario.</summary>
internal static class FixItScenario
{
    /// <summary>Returns the scenario with the chosen settings, or the reason that the choices are not valid.</summary>
    public static ConversionResult<ScenarioFile> Configure(
        ScenarioFile scenario, FixIt rules, IReadOnlyDictionary<string, string> choices)
    {
        string[] known = [.. rules.Settings.Select(setting => setting.Id)];
        if (choices.Keys.FirstOrDefault(id => !known.Contains(id)) is { } unknown)
        {
            return Failure($"This challenge has no setting '{unknown}'. Its settings are: {string.Join(", ", known)}.");
        }

        var chosen = ImmutableArray.CreateBuilder<SweepAxis>();
        foreach (var setting in rules.Settings)
        {
            var choice = choices.GetValueOrDefault(setting.Id, setting.Start);
            if (setting.Choices.IndexOf(choice) is not (>= 0 and var index))
            {
                var offered = string.Join(", ", setting.Choices);
                return Failure($"'{choice}' is not a choice for '{setting.Id}'. Choose from: {offered}.");
            }

            chosen.Add(new SweepAxis(setting.Path, [setting.Values[index]]));
        }

        var root = (TextNode.Mapping)YamlText.Parse(ScenarioWriter.Write(scenario));
        foreach (var (index, axis) in ScenarioMigration.CompleteAxes(scenario, chosen.ToImmutable()).Index())
        {
            var (changed, problem) = SweepPath.Set(root, axis.Path, axis.Values[0]);
            if (changed is null)
            {
                return Failure($"The setting '{known.ElementAtOrDefault(index)}' cannot be applied. {problem}");
            }

            root = changed;
        }

        var (file, problems) = ScenarioReader.Read(root);
        return file is null
            ? Failure($"These settings are not valid together. {problems[0].Reason}")
            : ProductionDefaults.Remove(file);
    }

    private static ConversionResult<ScenarioFile> Failure(string problem) =>
        ConversionResult<ScenarioFile>.Failure(problem);
}
