using System.CommandLine;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>The --profile option of 'run' and 'hunt', which overrides a scenario's "cluster.profile".</summary>
internal static class ProfileOption
{
    public const string Plain = "plain", Production = "production";

    private static readonly string[] ProfilePaths = ["cluster", "cluster.profile"];

    public static Option<string> Create() => CliOptions.CreateChoice(
        "--profile", [Plain, Production],
        "Protocol to simulate: as in the paper (plain), or as real nodes (production). "
        + "Default: the value in the scenario file, or production.");

    /// <summary>Sets a scenario's profile, also in its bytes, so that a saved copy reproduces the results.</summary>
    /// <param name="value">The option's value, or null if it was not specified.</param>
    /// <exception cref="SettingException">The scenario's sweep would overwrite the profile.</exception>
    public static ScenarioSource Apply(ScenarioSource source, string? value)
    {
        if (value is null)
        {
            return source;
        }

        if (FindSweptPath(source.File) is { } path)
        {
            throw InputFile.CreateError(
                $"{source.Path}: Option --profile cannot be used, because the sweep over '{path}' sets the profile "
                + "of each cell. Remove the option, or remove that field from the sweep.");
        }

        var profile = value == Production ? ProtocolProfile.Production : ProtocolProfile.Plain;
        if (profile == source.File.Cluster.Profile)
        {
            return source;
        }

        var file = ProductionDefaults.SetProfile(source.File, profile);
        return ScenarioSource.Parse(source.Path, Encoding.UTF8.GetBytes(ScenarioWriter.Write(file)));
    }

    private static string? FindSweptPath(ScenarioFile file) => file.Sweep.Select(axis => axis.Path)
        .FirstOrDefault(path => ProfilePaths.Contains(path, StringComparer.OrdinalIgnoreCase));
}
