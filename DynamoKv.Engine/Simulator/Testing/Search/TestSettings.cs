using System.Numerics;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Validated <see cref="SimulateOptions"/>, with the environment variables applied.</summary>
/// <param name="File">The seed, the cluster, the network and the limits on faults.</param>
/// <param name="OutputFolder">A full path.</param>
internal sealed record TestSettings(ScenarioFile File, int Runs, string OutputFolder)
{
    private static readonly string[] Sections = ["cluster", "network", "hunt"];

    public static TestSettings From(SimulateOptions options, TestProcess process)
    {
        ArgumentNullException.ThrowIfNull(options);
        if (FindProblem(options) is { } problem)
        {
            throw new ArgumentException($"SimulateOptions.{problem}", nameof(options));
        }

        ScenarioFile file;
        try
        {
            file = ParseSections(options.Scenario, Sections);
        }
        catch (FormatException exception)
        {
            throw new ArgumentException($"SimulateOptions.Scenario is invalid: {exception.Message}", nameof(options));
        }

        if (FindFaultObstacle(file) is { } obstacle)
        {
            throw new ArgumentException($"SimulateOptions.Scenario is invalid: {obstacle}", nameof(options));
        }

        return new TestSettings(
            file with { Seed = ReadVariable(process, "DYNAMOKV_SEED", 0UL) ?? options.Seed ?? file.Seed },
            ReadVariable(process, "DYNAMOKV_RUNS", 1) ?? options.Runs,
            Path.GetFullPath(options.OutputFolder ?? Path.Combine(AppContext.BaseDirectory, "dynamokv-replays")));
    }

    /// <summary>Explains why none of the faults that a scenario allows can occur. Returns null if one can.</summary>
    public static string? FindFaultObstacle(ScenarioFile file)
    {
        var obstacles = file.Hunt?.Faults.Select(kind => HuntFaultKinds.FindObstacle(kind, file.Cluster)).ToArray();
        return obstacles is not null && obstacles.All(obstacle => obstacle is not null)
            ? $"No fault in 'hunt.faults' can affect this cluster. {string.Join(' ', obstacles.Distinct())}"
            : null;
    }

    /// <summary>Parses part of a scenario file, which has no version and no name.</summary>
    /// <exception cref="FormatException">The text is invalid, or has a field that is not allowed.</exception>
    public static ScenarioFile ParseSections(string? text, string[] allowed, int format = ScenarioFile.Language)
    {
        TextNode root;
        try
        {
            root = YamlText.Parse(string.IsNullOrWhiteSpace(text) ? "{}" : text);
        }
        catch (TextException exception)
        {
            throw new FormatException($"{exception.At}: {exception.Message}", exception);
        }

        var advice = $"The allowed sections are: {string.Join(", ", allowed)}.";
        if (root is not TextNode.Mapping sections)
        {
            throw new FormatException($"Expected YAML such as 'cluster: {{ nodes: [A, B, C] }}', not {root.Kind}.");
        }

        if (sections.Entries.FirstOrDefault(entry => !allowed.Any(entry.IsCalled)) is { Name: var name })
        {
            throw new FormatException($"{name.At}: '{name.Value}' cannot be used in a test. {advice}");
        }

        var (file, problems) = ScenarioReader.Read(sections
            .With("dynamokv", new TextNode.Scalar(root.At, format.ToString(CultureInfo.InvariantCulture)))
            .With("name", new TextNode.Scalar(root.At, "test")));
        return file ?? throw new FormatException(string.Join('\n', problems));
    }

    private static string? FindProblem(SimulateOptions options) => options switch
    {
        { Runs: < 1 } => $"Runs must be at least 1, but it is {options.Runs}.",
        _ when options.BlockTimeout < RunWatchdog.PollInterval =>
            $"BlockTimeout must be at least one second, but it is {options.BlockTimeout}.",
        { OutputFolder: { } folder } when string.IsNullOrWhiteSpace(folder) || folder.Contains('\0') =>
            "OutputFolder is not a valid path. Specify a folder, or null for the default.",
        _ => null,
    };

    private static T? ReadVariable<T>(TestProcess process, string name, T minimum)
        where T : struct, IBinaryInteger<T>, IMinMaxValue<T>
    {
        var text = process.GetVariable(name);
        if (string.IsNullOrWhiteSpace(text))
        {
            return null;
        }

        return T.TryParse(text, NumberStyles.Integer, CultureInfo.InvariantCulture, out var value) && value >= minimum
            ? value
            : throw new FormatException($"The environment variable {name} is '{text}'. "
                + $"Set it to a whole number from {minimum} to {T.MaxValue}, or unset it.");
    }
}
