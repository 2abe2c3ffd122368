using DynamoKv.Engine.Grading;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>The files in a folder of submissions and its subfolders.</summary>
/// <param name="Files">The entries to grade, sorted by name.</param>
/// <param name="Skipped">The names of the entries that are not submissions, sorted.</param>
internal sealed record SubmissionFolder(IReadOnlyList<SubmissionFile> Files, IReadOnlyList<string> Skipped)
{
    public const int MaxEntries = 10_000;

    // File managers, archivers, version control and course platforms add these entries.
    private static readonly string[] SystemNames =
        [".git", ".DS_Store", "__MACOSX", "Thumbs.db", "desktop.ini", "submission_metadata.yml", "metadata.yml", "index.html"];

    public static bool IsMetadata(string name) => SystemNames.Contains(name) || name.StartsWith("._", StringComparison.Ordinal);

    /// <summary>
    /// Lists a folder without the assignment and the results of grading. Symbolic links are not followed, because a
    /// link in a student's archive could point to a sample solution or form a loop.
    /// </summary>
    /// <exception cref="GradingException">The folder has too many entries.</exception>
    public static SubmissionFolder Scan(string root, string assignmentPath, string outputPath)
    {
        List<SubmissionFile> files = [];
        List<string> skipped = [];
        Stack<DirectoryInfo> pending = new([new DirectoryInfo(root)]);
        var count = 0;
        while (pending.TryPop(out var folder))
        {
            try
            {
                foreach (var entry in folder.EnumerateFileSystemInfos())
                {
                    Add(entry);
                }
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException && GetName(folder) != ".")
            {
                files.Add(new(GetName(folder), folder.FullName, $"The folder cannot be read: {error.Message}"));
            }
        }

        return new SubmissionFolder(
            [.. files.OrderBy(file => file.Name, StringComparer.Ordinal)], [.. skipped.Order(StringComparer.Ordinal)]);

        string GetName(FileSystemInfo entry) =>
            Path.GetRelativePath(root, entry.FullName).Replace(Path.DirectorySeparatorChar, '/');

        void Add(FileSystemInfo entry)
        {
            if (++count > MaxEntries)
            {
                throw new GradingException(string.Create(
                    CultureInfo.InvariantCulture,
                    $"The folder has more than {MaxEntries:N0} files and subfolders. Grade its parts separately."));
            }

            if (entry.LinkTarget is not null)
            {
                files.Add(new(GetName(entry), entry.FullName, "The file is a symbolic link. Replace it with a copy."));
            }
            else if (IsMetadata(entry.Name) || (entry is DirectoryInfo
                ? GradeFolder.HasResults(entry.FullName) || RealPath.AreSame(entry.FullName, outputPath)
                : RealPath.AreSame(entry.FullName, assignmentPath)))
            {
                skipped.Add(GetName(entry));
            }
            else if (entry is DirectoryInfo subfolder)
            {
                pending.Push(subfolder);
            }
            else
            {
                files.Add(new(GetName(entry), entry.FullName));
            }
        }
    }
}
