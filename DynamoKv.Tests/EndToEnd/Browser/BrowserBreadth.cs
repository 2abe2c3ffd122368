using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Browser;

/// <summary>Selects the bundled content that the browser tests visit.</summary>
internal static class BrowserBreadth
{
    /// <summary>
    /// Returns the given questions, or all questions and the paper's experiments with DYNAMOKV_SCENARIOS=all. Each name
    /// starts with its folder.
    /// </summary>
    public static IEnumerable<string> SelectExperiments(params string[] questions) => IsAll("DYNAMOKV_SCENARIOS")
        ? ListScenarios("questions").Concat(ListScenarios("paper"))
        : questions.Select(name => $"questions/{name}");

    /// <summary>Returns the given lessons, or every lesson with DYNAMOKV_LESSONS=all.</summary>
    public static IEnumerable<string> SelectLessons(params string[] defaults) =>
        IsAll("DYNAMOKV_LESSONS") ? LessonFiles.Names : defaults;

    private static IEnumerable<string> ListScenarios(string folder) =>
        Directory.GetFiles(Repository.GetPath($"scenarios/{folder}"))
            .Select(path => $"{folder}/{Path.GetFileNameWithoutExtension(path)}");

    private static bool IsAll(string variable) => Environment.GetEnvironmentVariable(variable) == "all";
}
