// What a file is to backup and restore.
using System.Text.RegularExpressions;
using DynamoKv.Web.Api;

namespace DynamoKv.Web.Hosting.Administration;

/// <summary>What a file begins as.</summary>
internal enum BackupKind
{
    /// <summary>Nothing but blank lines, as the export of a cluster without keys.</summary>
    Empty,

    /// <summary>The backup of a node.</summary>
    Node,

    /// <summary>The export of a cluster.</summary>
    Export,

    /// <summary>Neither.</summary>
    Other,
}

/// <summary>Reads files that other programs may have had in their hands.</summary>
internal static partial class BackupSource
{
    private const string HeaderMark = "{\"dynamokv_backup\":";

    /// <summary>The lines of a file; blank ones are left out.</summary>
    public static IEnumerable<string> LinesOf(string file) =>
        File.ReadLines(file).Where(line => !string.IsNullOrWhiteSpace(line));

    /// <summary>Tells by the first line alone.</summary>
    public static BackupKind KindOf(string file) => LinesOf(file).FirstOrDefault() switch
    {
        null => BackupKind.Empty,
        var first when first.StartsWith(HeaderMark, StringComparison.Ordinal) => BackupKind.Node,
        var first => IsExported(first) ? BackupKind.Export : BackupKind.Other,
    };

    /// <summary>Why a new file is no successor of an older one, as the end of a sentence about that; null: it is.</summary>
    public static string? WhyNoSuccessor(string older, string newer) =>
        !HasRows(older) ? null
        : !HasRows(newer) ? "contains rows, but the new file is empty"
        : OriginOf(older) is var origin && origin != OriginOf(newer) ? $"is {origin} and the new file is not"
        : HasTooLongLine(newer) && !HasTooLongLine(older) ? "can be restored, but the new file cannot"
        : null;

    /// <summary>Whether a line of an export is longer than an import takes.</summary>
    public static bool IsTooLong(string line) => Encoding.UTF8.GetByteCount(line) > ImportLine.MaxBytes;

    private static bool HasTooLongLine(string file) => KindOf(file) != BackupKind.Node && LinesOf(file).Any(IsTooLong);

    // The backup of a node has a first and a last line of its own.
    private static bool HasRows(string file) => LinesOf(file).Skip(KindOf(file) == BackupKind.Node ? 2 : 0).Any();

    private static string OriginOf(string file) =>
        KindOf(file) == BackupKind.Node ? $"a backup of {NodeName().Match(LinesOf(file).First()).Value}" : "an export";

    [GeneratedRegex("""(?<="node":")[^"]*""")]
    private static partial Regex NodeName();

    private static bool IsExported(string line)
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
