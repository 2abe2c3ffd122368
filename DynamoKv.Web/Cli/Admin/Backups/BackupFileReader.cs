// Identifies and inspects backup and export files for the backup and restore commands.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>The type of a backup or export file, as determined from its first line.</summary>
internal enum BackupKind
{
    /// <summary>The file has only blank lines, like the export of an empty cluster.</summary>
    Empty,

    /// <summary>A backup of a single node.</summary>
    Node,

    /// <summary>An export of a whole cluster.</summary>
    Export,

    Other,
}

/// <summary>Reads backup and export files, which other programs may have modified.</summary>
internal static partial class BackupFileReader
{
    public const string HeaderPrefix = "{\"dynamokv_backup\":";

    public static IEnumerable<string> ReadNonBlankLines(string file) =>
        File.ReadLines(file).Where(line => !string.IsNullOrWhiteSpace(line));

    /// <summary>Reads a stream once, and closes it.</summary>
    public static IEnumerable<string> ReadNonBlankLines(Stream stream)
    {
        using var reader = new StreamReader(stream, bufferSize: 64 << 10);
        while (reader.ReadLine() is { } line)
        {
            if (!string.IsNullOrWhiteSpace(line))
            {
                yield return line;
            }
        }
    }

    public static BackupKind DetectKind(string file) => ReadNonBlankLines(file).FirstOrDefault() switch
    {
        null => BackupKind.Empty,
        var first when first.StartsWith(HeaderPrefix, StringComparison.Ordinal) => BackupKind.Node,
        var first => IsExportLine(first) ? BackupKind.Export : BackupKind.Other,
    };

    /// <summary>
    /// Returns why the new backup must not overwrite the old one, or null if overwriting is safe. The reason is phrased
    /// for use inside an error message.
    /// </summary>
    public static string? FindOverwriteProblem(string older, string newer) =>
        !HasRows(older) ? null
        : !HasRows(newer) ? "contains rows, but the new file is empty"
        : DescribeOrigin(older) is var origin && origin != DescribeOrigin(newer) ? $"is {origin} and the new file is not"
        : WasRebuilding(newer) && !WasRebuilding(older) ? "may have keys that the rebuilding node lacks"
        : HasOversizedLine(newer) && !HasOversizedLine(older) ? "can be restored, but the new file cannot"
        : null;

    public static bool IsLineTooLong(string line) => Encoding.UTF8.GetByteCount(line) > ImportLine.MaxBytes;

    private static bool WasRebuilding(string file) => DetectKind(file) == BackupKind.Node
        && ReadNonBlankLines(file).First().Contains($"\"{BackupLineFormatter.RebuildingField}\":true", StringComparison.Ordinal);

    private static bool HasOversizedLine(string file) => DetectKind(file) != BackupKind.Node && ReadNonBlankLines(file).Any(IsLineTooLong);

    // A node backup has a header line and a trailer line, which are not rows.
    private static bool HasRows(string file) => ReadNonBlankLines(file).Skip(DetectKind(file) == BackupKind.Node ? 2 : 0).Any();

    private static string DescribeOrigin(string file) =>
        DetectKind(file) == BackupKind.Node ? $"a backup of {NodeNamePattern().Match(ReadNonBlankLines(file).First()).Value}" : "an export";

    [GeneratedRegex("""(?<="node":")[^"]*""")]
    private static partial Regex NodeNamePattern();

    private static bool IsExportLine(string line)
    {
        try
        {
            ImportLine.Parse(Encoding.UTF8.GetBytes(line));
            return true;
        }
        catch (ApiException)
        {
            return false;
        }
    }
}
