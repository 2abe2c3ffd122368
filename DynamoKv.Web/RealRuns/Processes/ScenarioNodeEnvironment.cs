namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Chooses the environment variables of a scenario node.</summary>
internal static class ScenarioNodeEnvironment
{
    // Variables can hold secrets, proxies and runtime settings, so a node inherits only what loads the runtime.
    private static readonly string[] InheritedNames =
    [
        "PATH", "HOME", "LD_LIBRARY_PATH", "DYLD_LIBRARY_PATH",
        "SystemRoot", "SystemDrive", "windir", "ProgramFiles", "USERPROFILE", "LOCALAPPDATA",
    ];

    private static readonly string[] InheritedPrefixes = ["DOTNET_ROOT", "DOTNET_ROLL_FORWARD"];

    /// <summary>
    /// Replaces the inherited variables. The program's runtime configuration already turns off thread pool spinning
    /// and background garbage collection, and keeps generation 0 small.
    /// </summary>
    public static void Apply(IDictionary<string, string?> variables, string temporaryFolder)
    {
        foreach (var name in variables.Keys.Where(name => !IsInherited(name)).ToList())
        {
            variables.Remove(name);
        }

        // A killed node cannot delete its temporary files or its diagnostics socket.
        variables["TMPDIR"] = variables["TMP"] = variables["TEMP"] = temporaryFolder;
        variables["DOTNET_EnableDiagnostics"] = "0";

        // Profile-guided optimization compiles each hot method once more, which a short-lived node does not earn back.
        variables["DOTNET_TieredPGO"] = "0";
    }

    private static bool IsInherited(string name) =>
        InheritedNames.Contains(name, StringComparer.OrdinalIgnoreCase)
        || InheritedPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));
}
