// Identifies and inspects backup and export files for the backup and restore commands.
using System.Text.Json;
using DynamoKv.Engine.DataApi;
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
internal static class BackupFileReader
{
    public const string HeaderPrefix = "{\"dynamokv_backup\":";

    /// <summary>Opens a file's content for asynchronous reads, and decompresses it if it is gzip data.</summary>
    public static Stream Open(string file)
    {
        // An interrupted command must still be able to delete the file on Windows.
        var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
        return stream.CanSeek && GzipInput.IsCompressed(stream) ? new GzipInput(stream) : stream;
    }

    public static bool IsCompressed(string file)
    {
        using var content = Open(file);
        return content is GzipInput;
    }

    /// <summary>Returns the first nonblank line, which is never longer than a line of an export, or null.</summary>
    public static string? ReadFirstLine(string file, string name) =>
        LineFile.Read(Open(file), name, ImportLine.MaxBytes).FirstOrDefault();

    public static BackupKind DetectKind(string file)
    {
        try
        {
            return ReadFirstLine(file, file) switch
            {
                null => BackupKind.Empty,
                var first when first.StartsWith(HeaderPrefix, StringComparison.Ordinal) => BackupKind.Node,
                var first => IsExportLine(first) ? BackupKind.Export : BackupKind.Other,
            };
        }
        catch (LineTooLongException)
        {
            return BackupKind.Other;
        }
    }

    /// <summary>
    /// Returns why the new backup must not overwrite the old one, or null if overwriting is safe. The reason is phrased
    /// for use inside an error message.
    /// </summary>
    public static string? FindOverwriteProblem(string older, string newer) =>
        !HasRows(older) ? null
        : !HasRows(newer) ? "contains rows, but the new file is empty"
        : DescribeOrigin(older) is var origin && origin != DescribeOrigin(newer) ? $"is {origin} and the new file is not"
        : WasRebuilding(newer) && !WasRebuilding(older) ? "may have keys that the rebuilding node lacks"
        : null;

    /// <summary>Returns null if the line is not a JSON object with that field.</summary>
    public static JsonElement? ReadField(string line, string name)
    {
        try
        {
            var json = JsonElement.Parse(line);
            return json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var value) ? value : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static bool WasRebuilding(string file) => DetectKind(file) == BackupKind.Node
        && ReadHeaderField(file, BackupLineFormatter.RebuildingField) is { ValueKind: JsonValueKind.True };

    // A node backup has a header line and a trailer line, which are not rows.
    private static bool HasRows(string file) =>
        LineFile.Read(Open(file), file).Skip(DetectKind(file) == BackupKind.Node ? 2 : 0).Any();

    private static string DescribeOrigin(string file) => DetectKind(file) == BackupKind.Node
        ? $"a backup of {ReadHeaderField(file, BackupLineFormatter.NodeField)?.ToString() ?? "an unknown node"}"
        : "an export";

    private static JsonElement? ReadHeaderField(string file, string name) =>
        ReadField(LineFile.Read(Open(file), file).First(), name);

    private static bool IsExportLine(string line)
    {
        try
        {
            ImportLineParser.Parse(Encoding.UTF8.GetBytes(line));
            return true;
        }
        catch (ApiException)
        {
            return false;
        }
    }
}
