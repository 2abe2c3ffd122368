using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// Removes the keys that 'restore' would reject from a partial export. Their line numbers stay unused, so the file
/// shows that it is incomplete.
/// </summary>
internal static class RestorableLineFilter
{
    /// <param name="warnings">Receives one line for each skipped key.</param>
    /// <param name="mayLackKeys">True to remove the end mark from the last line.</param>
    public static IEnumerable<string> Apply(IEnumerable<string> lines, TextWriter warnings, bool mayLackKeys)
    {
        var hasSkipped = false;
        string? pending = null; // Held back, because it may be the last line.
        foreach (var line in lines)
        {
            if (FindProblem(line) is { } problem && BackupFileReader.ReadField(line, "key") is { } key)
            {
                warnings.WriteLine($"Skipped the key {key.GetRawText()}, because 'restore' would reject it. {problem}");
                hasSkipped = true;
                continue;
            }

            if (pending is not null)
            {
                yield return pending;
            }

            pending = line;
        }

        if (pending is not null)
        {
            yield return mayLackKeys ? RemoveEndMark(pending) : pending;
        }
        else if (hasSkipped)
        {
            throw new RequestRejectedException(
                "Every key was skipped, so nothing was written. Merge the keys' siblings, and export again.");
        }
    }

    /// <summary>Parses a line as 'restore' does.</summary>
    /// <exception cref="ApiException">'restore' would reject the line.</exception>
    public static ImportLine Parse(string line) => Encoding.UTF8.GetByteCount(line) <= ImportLine.MaxBytes
        ? ImportLineParser.Parse(Encoding.UTF8.GetBytes(line))
        : throw ApiException.BadRequest("Its line is longer than 16 MiB.");

    private static string? FindProblem(string line)
    {
        try
        {
            Parse(line);
            return null;
        }
        catch (ApiException error)
        {
            return error.Message;
        }
    }

    private static string RemoveEndMark(string line)
    {
        if (ReadContext(line) is not { } context || ExportPosition.Read(context) is not { } position)
        {
            return line;
        }

        // The context follows the key and its values, which may contain the same text.
        var encoded = context.Encode();
        var start = line.LastIndexOf(encoded, StringComparison.Ordinal);
        var unmarked = position with { IsLast = false };
        return line.Remove(start, encoded.Length).Insert(start, unmarked.ToContext(context.Clock).Encode());
    }

    private static CausalContext? ReadContext(string line) =>
        BackupFileReader.ReadField(line, "context") is { ValueKind: JsonValueKind.String } text
        && CausalContext.TryDecode(text.GetString()!, out var context, out _)
            ? context
            : null;
}
