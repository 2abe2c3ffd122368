namespace DynamoKv.Web.Cli.Programs;

/// <summary>Finds the file of a program, and explains why it cannot be started.</summary>
internal static class ProgramFile
{
    // Linux reads no more of a script to find its interpreter.
    private const int MaxFirstLineBytes = 256;

    /// <summary>Returns the full path of a program.</summary>
    /// <exception cref="Hosting.Configuration.SettingException">The program is missing or cannot start.</exception>
    public static string Resolve(string name)
    {
        var path = Find(name) ?? throw InputFile.CreateError(DescribeAbsence(name));
        return !OperatingSystem.IsWindows() && FindScriptProblem(ReadFirstLine(path)) is { } problem
            ? throw InputFile.CreateError($"Cannot run '{name}', because {problem}")
            : path;
    }

    /// <summary>Searches as a shell does. Process.Start would prefer our own folder and the working folder.</summary>
    private static string? Find(string name)
    {
        var folders = Path.GetFileName(name) != name ? [""] : ReadList("PATH");
        var extensions = OperatingSystem.IsWindows() && !Path.HasExtension(name) ? ReadList("PATHEXT") : [""];
        return folders.SelectMany(folder => extensions.Select(extension => Path.Combine(folder, name + extension)))
            .Where(IsExecutable)
            .Select(Path.GetFullPath)
            .FirstOrDefault();

        static string[] ReadList(string variable) =>
            (Environment.GetEnvironmentVariable(variable) ?? "").Split(Path.PathSeparator);
    }

    private static string DescribeAbsence(string name) =>
        !File.Exists(name)
            ? $"The program '{name}' was not found. Check its name and the PATH variable, and pass each of its "
                + "arguments separately."
        : IsExecutable(name)
            ? $"Cannot run '{name}', because its folder is not in the PATH variable. Specify it as './{name}'."
        : $"Cannot run '{name}', because it has no execute permission. Put its interpreter first, as in "
            + "'python3 check_cart.py', or run 'chmod +x' on the file and specify its path, as in './check_cart.py'.";

    // The system reports most of these as a missing file, although the script exists.
    private static string? FindScriptProblem(string line)
    {
        if (!line.StartsWith("#!", StringComparison.Ordinal))
        {
            return line.StartsWith("\uFEFF#!", StringComparison.Ordinal)
                ? "a byte order mark precedes the '#!' in its first line. Save the file as UTF-8 without one."
                : null;
        }

        if (line.EndsWith('\r'))
        {
            return "its first line ends in CRLF, as on Windows. Save the file with LF line endings.";
        }

        var missing = line[2..].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries) switch
        {
            [var interpreter, ..] when !IsExecutable(interpreter) => interpreter,
            ["/usr/bin/env", [not '-', ..] interpreter] when Find(interpreter) is null => interpreter,
            _ => null,
        };
        return missing is null
            ? null
            : $"the interpreter '{missing}' in its first line was not found. Install it, or correct that line.";
    }

    private static string ReadFirstLine(string path)
    {
        try
        {
            using var file = File.OpenHandle(path);
            var bytes = new byte[MaxFirstLineBytes];
            return Encoding.UTF8.GetString(bytes, 0, RandomAccess.Read(file, bytes, 0)).Split('\n')[0];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return ""; // A binary program needs no read permission.
        }
    }

    private static bool IsExecutable(string path)
    {
        const UnixFileMode Execute = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;
        try
        {
            return File.Exists(path) && (OperatingSystem.IsWindows() || (File.GetUnixFileMode(path) & Execute) != 0);
        }
        catch (IOException)
        {
            return false; // The path is a broken link.
        }
    }
}
