using System.Reflection;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Static;

/// <summary>
/// The files that a server has in a folder beside it: they come in the program, and stand in the runtime's file system,
/// which is in memory.
/// </summary>
internal static class EmbeddedFiles
{
    private const string Scenarios = "scenarios/";
    private const string Lessons = Scenarios + "lessons/";

    /// <summary>
    /// A scenario of the library by its name; null: there is none. It alone is read: the library reads all, which takes
    /// a second here.
    /// </summary>
    public static ScenarioFile? Find(string scenario)
    {
        var program = Assembly.GetExecutingAssembly();
        var name = program.GetManifestResourceNames().FirstOrDefault(name => !name.StartsWith(Lessons, StringComparison.Ordinal) && name.EndsWith($"/{scenario}.yaml", StringComparison.Ordinal));
        if (name is null)
        {
            return null;
        }

        using var text = new StreamReader(program.GetManifestResourceStream(name)!);
        return ScenarioReader.Read(text.ReadToEnd()).File;
    }

    /// <summary>Makes a library once the files are where it looks for them: the first page has no need of them.</summary>
    public static TLibrary WithFiles<TLibrary>(Func<TLibrary> make)
    {
        if (!Directory.Exists(BuiltInScenarios.StandardRoot))
        {
            Unpack();
        }

        return make();
    }

    private static void Unpack()
    {
        var program = Assembly.GetExecutingAssembly();
        foreach (var name in program.GetManifestResourceNames().Where(name => name.StartsWith(Scenarios, StringComparison.Ordinal)))
        {
            var path = Path.Combine(BuiltInScenarios.StandardRoot, name[Scenarios.Length..]);
            Directory.CreateDirectory(Path.GetDirectoryName(path)!);
            using var from = program.GetManifestResourceStream(name)!;
            using var to = File.Create(path);
            from.CopyTo(to);
        }
    }
}
