namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>Finds the shell command that starts this program again in the way that it was started.</summary>
internal static class LaunchCommand
{
    public const string Installed = "dynamokv";

    public static string Current =>
        Find(Environment.ProcessPath, AppContext.BaseDirectory, Environment.CurrentDirectory);

    /// <param name="programFolder">The folder that contains the program's assemblies.</param>
    public static string Find(string? executable, string programFolder, string workingFolder)
    {
        var folders = programFolder.Split(['/', '\\'], StringSplitOptions.RemoveEmptyEntries);
        var isDotnet = Path.GetFileNameWithoutExtension(executable) == "dotnet";
        return folders switch
        {
            [.., "tools", _, "any"] => isDotnet ? "dotnet " + Installed : Installed,
            _ when isDotnet => "dotnet " + FormatPath(Path.Combine(programFolder, "DynamoKv.Web.dll")),
            [.., "DynamoKv.Web", "bin", _, _] =>
                $"dotnet run --project {FormatPath(Path.Combine(programFolder, "..", "..", ".."))} --",
            _ => executable is null ? Installed : Quote(executable),
        };

        string FormatPath(string path) => Quote(Path.GetRelativePath(workingFolder, path));
    }

    private static string Quote(string path) => path.Contains(' ', StringComparison.Ordinal) ? $"\"{path}\"" : path;
}
