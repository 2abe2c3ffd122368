using System.Reflection;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Wasm;

/// <summary>Extracts the embedded scenarios, lessons and challenges into the WebAssembly in-memory file system.</summary>
internal static class EmbeddedScenarioFiles
{
    private const string ScenariosPrefix = "scenarios/";
    private const string LessonsPrefix = ScenariosPrefix + "lessons/";
    private const string ChallengesPrefix = ScenariosPrefix + "challenges/";

    /// <summary>
    /// Loads the built-in scenario that a link names, or returns null. Avoids loading the whole library, which takes
    /// about a second in the browser.
    /// </summary>
    public static ScenarioFile? FindScenario(string reference) => ScenarioMigration.ReadReference(reference, FindText);

    private static string? FindText(string scenario)
    {
        var (name, _) = ListFiles().FirstOrDefault(file =>
            !file.Path.StartsWith(LessonsPrefix, StringComparison.Ordinal)
            && !file.Path.StartsWith(ChallengesPrefix, StringComparison.Ordinal)
            && file.Path.EndsWith($"/{scenario}.yaml", StringComparison.Ordinal));
        if (name is null)
        {
            return null;
        }

        using var text = new StreamReader(Open(name));
        return text.ReadToEnd();
    }

    /// <summary>Extracts the files on first use, because not every page needs them.</summary>
    public static TLibrary CreateAfterExtracting<TLibrary>(Func<TLibrary> createLibrary)
    {
        if (!Directory.Exists(BuiltInScenarios.DefaultRoot))
        {
            ExtractAll();
        }

        return createLibrary();
    }

    private static void ExtractAll()
    {
        foreach (var file in ListFiles())
        {
            var path = Path.Combine(BuiltInScenarios.DefaultRoot, file.Path[ScenariosPrefix.Length..]);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            using var from = Open(file.Name);
            using var to = File.Create(path);
            from.CopyTo(to);
        }
    }

    // In a build made on Windows, resource names contain backslashes, which a browser does not treat as separators.
    private static IEnumerable<(string Name, string Path)> ListFiles() =>
        Assembly.GetExecutingAssembly().GetManifestResourceNames()
            .Where(name => name.StartsWith(ScenariosPrefix, StringComparison.Ordinal))
            .Select(name => (name, name.Replace('\\', '/')));

    private static Stream Open(string name) => Assembly.GetExecutingAssembly().GetManifestResourceStream(name)!;
}
