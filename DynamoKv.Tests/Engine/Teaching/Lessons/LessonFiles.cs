using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Lessons;

/// <summary>Loads the lesson files in scenarios/lessons.</summary>
internal static class LessonFiles
{
    /// <summary>The sorted lesson file names, without extensions.</summary>
    public static string[] Names { get; } =
        [.. Directory.EnumerateFiles(Repository.GetPath("scenarios/lessons"), "*.yaml").Select(path => Path.GetFileNameWithoutExtension(path)).Order(StringComparer.Ordinal)];

    public static string ReadText(string name) => File.ReadAllText(Repository.GetPath($"scenarios/lessons/{name}.yaml"));

    /// <summary>Parses lesson text, resolving scenario references from the repository.</summary>
    public static LessonReading Parse(string text) => LessonReader.Read(text, name =>
        Repository.GetPath($"scenarios/{name}.yaml") is var path && File.Exists(path) ? ScenarioReader.Read(File.ReadAllText(path)).File : null);

    /// <summary>Parses the bytes of a lesson file, resolving every scenario reference to a default scenario.</summary>
    public static LessonReading Parse(byte[] bytes) => LessonReader.Read(bytes, _ => new ScenarioFile());

    /// <summary>Loads the named lesson, or throws if the lesson is invalid.</summary>
    public static Lesson Load(string name) => Parse(ReadText(name)) is { Lesson: { } lesson } ? lesson : throw new InvalidOperationException($"The lesson {name} has problems.");
}
