// Compares a transcript with its reviewed golden file.
using System.Runtime.CompilerServices;

namespace DynamoKv.Tests.Simulation;

internal static class GoldenFile
{
    /// <summary>
    /// The environment variable that regenerates the golden files when set to 1. Review the diff before committing.
    /// </summary>
    private const string UpdateVariableName = "DYNAMOKV_ACCEPT_GOLDEN";

    public static void AssertMatches(string name, IEnumerable<string> lines, [CallerFilePath] string caller = "")
    {
        var path = Path.Combine(Path.GetDirectoryName(caller)!, "golden", $"{name}.txt");
        var actual = string.Concat(lines.Select(line => line + "\n"));
        if (Environment.GetEnvironmentVariable(UpdateVariableName) == "1")
        {
            File.WriteAllText(path, actual);
        }

        Assert.True(File.Exists(path), $"{path} is missing: run once with {UpdateVariableName}=1 and review it.");
        Assert.Equal(File.ReadAllText(path), actual);
    }
}
