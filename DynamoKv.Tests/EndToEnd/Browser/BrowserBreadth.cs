using DynamoKv.Tests.Lessons;

namespace DynamoKv.Tests.Browser;

/// <summary>Selects the bundled content that the browser tests visit.</summary>
internal static class BrowserBreadth
{
    /// <summary>The gallery's questions, and with DYNAMOKV_SCENARIOS=all, the paper's experiments too.</summary>
    public static IEnumerable<string> Experiments =>
        (IsAll("DYNAMOKV_SCENARIOS") ? (string[])["questions", "paper"] : ["questions"])
            .SelectMany(folder => Directory.GetFiles(Repository.GetPath($"scenarios/{folder}")));

    /// <summary>Returns the given lessons, or every lesson with DYNAMOKV_LESSONS=all.</summary>
    public static IEnumerable<string> SelectLessons(params string[] defaults) =>
        IsAll("DYNAMOKV_LESSONS") ? LessonFiles.Names : defaults;

    private static bool IsAll(string variable) => Environment.GetEnvironmentVariable(variable) == "all";
}
