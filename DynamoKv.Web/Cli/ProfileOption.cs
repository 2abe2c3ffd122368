using System.CommandLine;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>The --profile option of 'run' and 'hunt', which overrides a scenario's "cluster.profile".</summary>
internal static class ProfileOption
{
    public const string Plain = "plain", Production = "production";

    public const string Advice = "To simulate the protocol of real nodes, add '--profile production'.";

    private static readonly string[] ProfilePaths = ["cluster", "cluster.profile"];

    public static Option<string> Create() => CliOptions.CreateChoice(
        "--profile", [Plain, Production],
        "Protocol to simulate: as in the paper (plain), or as real nodes (production). "
        + "Default: the value in the scenario file, or plain.");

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

        var file = source.File with { Cluster = source.File.Cluster with { Profile = profile } };
        return source with { File = file, Bytes = Encoding.UTF8.GetBytes(ScenarioWriter.Write(file)) };
    }

    /// <summary>Returns true if a scenario uses the paper's protocol only because its text names none.</summary>
    public static bool IsOmitted(ScenarioSource source) =>
        FindSweptPath(source.File) is null && !YamlFileReader.Read(source.Bytes, HasProfileField, _ => false);

    private static bool HasProfileField(TextNode root) =>
        root is TextNode.Mapping file
        && file.Find("cluster") is TextNode.Mapping cluster
        && cluster.Find("profile") is not null;

    private static string? FindSweptPath(ScenarioFile file) => file.Sweep.Select(axis => axis.Path)
        .FirstOrDefault(path => ProfilePaths.Contains(path, StringComparer.OrdinalIgnoreCase));
}
