// What a file is to backup and restore.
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
internal static class BackupSource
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
