namespace DynamoKv.Web.Cli;

/// <summary>Compares paths by the location that they refer to, following symbolic links.</summary>
internal static class RealPath
{
    private static readonly StringComparison Comparison =
        OperatingSystem.IsLinux() ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;

    public static bool AreSame(string first, string second) => Resolve(first).Equals(Resolve(second), Comparison);

    /// <summary>Returns true if a path is the folder itself or anything within it.</summary>
    public static bool IsWithin(string path, string folder) =>
        AddSeparator(Resolve(path)).StartsWith(AddSeparator(Resolve(folder)), Comparison);

    private static string AddSeparator(string path) =>
        Path.EndsInDirectorySeparator(path) ? path : path + Path.DirectorySeparatorChar;

    /// <summary>Returns the full path of a file or folder, with every symbolic link resolved.</summary>
    public static string Resolve(string path)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Path.GetDirectoryName(full) is not { } parent)
        {
            return full;
        }

        var entry = new FileInfo(Path.Combine(Resolve(parent), Path.GetFileName(full)));
        return entry.LinkTarget is null
            ? entry.FullName
            : Resolve(entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
    }
}
