using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.Cli.Grade;

/// <summary>The folder that receives the grade sheet and the replays.</summary>
internal sealed class GradeFolder(string path)
{
    public const string ReplaysName = "replays";

    private const string SheetName = "grades.csv";
    private const string GradebookName = "gradebook.csv";
    private const string PartialSheetName = "grades-incomplete.csv";

    private static readonly string[] ResultNames = [SheetName, PartialSheetName, GradebookName, ReplaysName];

    /// <summary>The paths that <see cref="Prepare"/> moves aside.</summary>
    public IEnumerable<string> ResultPaths => ResultNames.Select(name => Path.Combine(path, name));

    private string ReplaysPath => Path.Combine(path, ReplaysName);

    /// <summary>Returns true if a folder holds the results of an earlier command.</summary>
    public static bool HasResults(string folder) =>
        Directory.Exists(Path.Combine(folder, ReplaysName))
        && (File.Exists(Path.Combine(folder, SheetName)) || File.Exists(Path.Combine(folder, PartialSheetName)));

    /// <summary>
    /// Creates the folder, and moves earlier results aside. The teacher may have edited them, and they must not be
    /// mistaken for new results if the process is killed.
    /// </summary>
    /// <returns>The subfolder to which earlier results were moved, or null if there were none.</returns>
    public string? Prepare()
    {
        WritableFolder.Prepare(path, "--out");
        string[] earlier = [.. ResultPaths.Where(Path.Exists)];
        var previous = earlier.Length == 0 ? null : PreviousResultsFolder.Create(path);
        foreach (var result in earlier)
        {
            // Directory.Move also renames files.
            Directory.Move(result, Path.Combine(previous!, Path.GetFileName(result)));
        }

        Directory.CreateDirectory(ReplaysPath);
        return previous;
    }

    /// <summary>Writes a new file. Replays can be created again, so they do not need an fsync each.</summary>
    public void WriteReplay(string name, string text)
    {
        var file = new FileInfo(Path.Combine(ReplaysPath, name));
        file.Directory!.Create();
        using var writer = file.CreateText();
        writer.Write(text);
    }

    /// <summary>Writes the grade sheet and returns its path. An incomplete sheet gets another name.</summary>
    public string WriteSheet(string csv, bool isComplete) => Write(isComplete ? SheetName : PartialSheetName, csv);

    /// <summary>Writes the filled-in roster and returns its path.</summary>
    public string WriteGradebook(string csv) => Write(GradebookName, csv);

    private string Write(string name, string csv)
    {
        var file = Path.Combine(path, name);
        AtomicFile.Write(file, csv);
        return file;
    }
}
