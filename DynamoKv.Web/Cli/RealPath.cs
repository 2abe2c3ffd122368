namespace DynamoKv.Web.Cli;

/// <summary>Compares paths by the location that they refer to, following symbolic links.</summary>
internal static class RealPath
{
    private const int MaxLinks = 40; // The limit of Linux.

    private static readonly char[] Separators = [Path.DirectorySeparatorChar, Path.AltDirectorySeparatorChar];

    private static readonly StringComparison Comparison =
        OperatingSystem.IsLinux() ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;

    public static bool AreSame(string first, string second) => Resolve(first).Equals(Resolve(second), Comparison);

    /// <summary>Returns true if a path is the folder itself or anything within it.</summary>
    public static bool IsWithin(string path, string folder) =>
        AddSeparator(Resolve(path)).StartsWith(AddSeparator(Resolve(folder)), Comparison);

    private static string AddSeparator(string path) =>
        Path.EndsInDirectorySeparator(path) ? path : path + Path.DirectorySeparatorChar;

    /// <summary>Returns the full path of a file or folder, with every symbolic link resolved.</summary>
    /// <remarks>
    /// <see cref="File.ResolveLinkTarget"/> removes ".." from the text of a path, which names another file if the
    /// folder before it is a link.
    /// </remarks>
    public static string Resolve(string path)
    {
        var links = 0;
        return Follow("", Path.GetFullPath(path));

        string Follow(string folder, string rest)
        {
            var root = Path.GetPathRoot(rest) ?? "";
            var current = root.Length > 0 ? root : folder;
            foreach (var part in rest[root.Length..].Split(Separators, StringSplitOptions.RemoveEmptyEntries))
            {
                var next = Path.GetFullPath(Path.Combine(current, part));
                current = new FileInfo(next).LinkTarget is not { } target ? next
                    : ++links <= MaxLinks ? Follow(current, target)
                    : throw new IOException($"The path '{path}' has too many levels of symbolic links.");
            }

            return current;
        }
    }
}
