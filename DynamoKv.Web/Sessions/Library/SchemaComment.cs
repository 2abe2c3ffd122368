namespace DynamoKv.Web.Sessions.Library;

/// <summary>
/// The first line of a bundled or saved scenario file, which tells editors where the JSON Schema is. Its path is valid
/// only in the file's folder, so the line is not part of the text that is shown, shared, hashed or copied.
/// </summary>
public static class SchemaComment
{
    // The schema is in a subfolder, because 'dynamokv run <folder>' treats every JSON file as a scenario.
    internal const string SavedSchemaPath = "schema/scenario.schema.json";

    internal const string SavedLine = Prefix + SavedSchemaPath;

    /// <summary>Starts a downloaded scenario, whose folder is unknown.</summary>
    internal const string DownloadLine = "# Fields: see Scenario fields in the manual, under Help. " + SchemaAdvice;

    /// <summary>Starts a scenario that release 0.7.0 downloaded.</summary>
    private const string FormerDownloadLine = "# Fields: see docs/reference/scenario-fields.md. " + SchemaAdvice;

    private const string SchemaAdvice = "For completion in an editor, use "
        + "docs/scenario.schema.json, beside the folder that 'dynamokv scenarios' prints.";

    private const string Prefix = "# yaml-language-server: $schema=";

    private static readonly string[] KnownLines =
    [
        SavedLine, DownloadLine, FormerDownloadLine,
        Prefix + "../docs/scenario.schema.json", Prefix + "../../docs/scenario.schema.json",
    ];

    /// <summary>Returns a scenario's text as it is downloaded. JSON has no comments, so it is unchanged.</summary>
    internal static string AddForDownload(string text) =>
        IsJson(text) || text.Contains(DownloadLine, StringComparison.Ordinal)
            ? text
            : $"{DownloadLine}\n{text.TrimStart('\uFEFF')}";

    internal static bool IsJson(string text) => text.TrimStart('\uFEFF').TrimStart().StartsWith('{');

    /// <summary>Returns a file's contents without the line. A comment that names another path is kept.</summary>
    public static byte[] Remove(byte[] bytes)
    {
        var length = Array.IndexOf(bytes, (byte)'\n') + 1;
        return KnownLines.Contains(Encoding.UTF8.GetString(bytes, 0, length).TrimEnd()) ? bytes[length..] : bytes;
    }
}
