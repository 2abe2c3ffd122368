using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Cli;

/// <summary>A scenario and the bytes after its schema comment, which are hashed and saved with results.</summary>
internal sealed record ScenarioSource(string Path, byte[] Bytes, ScenarioFile File)
{
    public string FileName => $"{File.Name}.yaml"; // JSON is also valid YAML.

    /// <summary>A line that says what the current format would change, or null if the file is in that format.</summary>
    public string? FormatNotice =>
        ScenarioMigration.DescribeChanges(File, Bytes) is { } changes ? $"{File.Name}: {changes}" : null;

    public static bool HasScenarioExtension(string path) =>
        System.IO.Path.GetExtension(path) is ".yaml" or ".yml" or ".json";

    /// <summary>
    /// Returns the path of the bundled file that has the given name or path under "scenarios". An argument that is an
    /// existing path, or that matches no bundled file, is returned as it is.
    /// </summary>
    public static string Resolve(string argument)
    {
        var root = BuiltInScenarios.DefaultRoot;
        if (System.IO.Path.Exists(argument) || !Directory.Exists(root))
        {
            return argument;
        }

        var wanted = argument.Replace('\\', '/');
        return Directory.EnumerateFiles(root, "*.yaml", SearchOption.AllDirectories).FirstOrDefault(file =>
        {
            var relative = System.IO.Path.GetRelativePath(root, file).Replace('\\', '/');
            return wanted == System.IO.Path.GetFileNameWithoutExtension(file)
                || wanted == relative || wanted == $"scenarios/{relative}" || wanted == $"./scenarios/{relative}";
        }) ?? argument;
    }

    /// <summary>Returns the path that <see cref="Resolve"/> finds, which must exist.</summary>
    /// <exception cref="SettingException">The argument is neither a path nor a bundled scenario.</exception>
    public static string ResolveExisting(string argument) => Resolve(argument) is var path && System.IO.Path.Exists(path)
        ? path
        : throw InputFile.CreateMissingError(
            argument, SuggestName(argument, "To list the bundled scenarios, run 'dynamokv scenarios'."));

    /// <summary>Suggests the closest bundled scenario or other name, or else returns the fallback sentence.</summary>
    public static string SuggestName(string argument, string fallback, params IEnumerable<string> otherNames) =>
        SpellingSuggestions.FormatSuggestion(
            System.IO.Path.GetFileNameWithoutExtension(argument),
            BuiltInScenarios.Default.Ids.Concat(otherNames),
            fallback);

    /// <summary>Lists the scenario files in a folder, sorted by name. Any other path is returned as it is.</summary>
    public static string[] ListFiles(string path) => Directory.Exists(path)
        ? [.. Directory.GetFiles(path).Where(HasScenarioExtension).Order(StringComparer.Ordinal)]
        : [path];

    /// <summary>Loads a scenario that the user specified.</summary>
    /// <exception cref="SettingException">The file is unreadable or invalid. Each error has its own line.</exception>
    public static ScenarioSource Load(string path) => Parse(path, InputFile.Read(path));

    /// <inheritdoc cref="Load"/>
    public static ScenarioSource Parse(string path, byte[] bytes)
    {
        var (file, problems) = ScenarioReader.Read(bytes);
        return new(
            path, SchemaComment.Remove(bytes),
            file ?? throw InputFile.CreateError(problems.Select(problem => $"{path}: {problem}")));
    }

    /// <summary>Reads a scenario file. Returns null if the file is not a valid scenario.</summary>
    public static ScenarioSource? Read(string path)
    {
        var bytes = System.IO.File.ReadAllBytes(path);
        return ScenarioReader.Read(bytes).File is { } file ? new ScenarioSource(path, bytes, file) : null;
    }

    /// <summary>Reads the scenarios that are saved in a results folder, ignoring other YAML files.</summary>
    public static IEnumerable<ScenarioSource> ReadAll(string folder) =>
        Directory.GetFiles(folder, "*.yaml").Select(Read).OfType<ScenarioSource>().Where(source =>
            source.FileName.Equals(System.IO.Path.GetFileName(source.Path), StringComparison.OrdinalIgnoreCase));

    /// <summary>
    /// Returns true if the two scenarios differ only in comments, titles, summaries or seeds, so their runs can be
    /// combined.
    /// </summary>
    public bool IsCompatibleWith(ScenarioSource other) => Normalize(File) == Normalize(other.File);

    private static string Normalize(ScenarioFile file) =>
        ScenarioWriter.Write(file with { Title = "", Summary = "", Explanation = "", Seed = 0, Repeat = 1 });
}
