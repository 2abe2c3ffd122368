using System.Text.Json;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// Removes the keys that 'restore' would reject from an export. The other lines are renumbered, so that the result does
/// not look truncated, while lines that are missing for another reason still leave a gap.
/// </summary>
internal static class RestorableLineFilter
{
    /// <param name="warnings">Receives one line for each skipped key.</param>
    public static IEnumerable<string> Apply(IEnumerable<string> lines, TextWriter warnings)
    {
        var skipped = 0L;
        string? pending = null; // Held back, because it becomes the last line if all later lines are skipped.
        foreach (var line in lines)
        {
            if (FindProblem(line) is { } problem && BackupFileReader.ReadField(line, "key") is { } key)
            {
                warnings.WriteLine($"Skipped the key {key.GetRawText()}, because 'restore' would reject it. {problem}");
                skipped++;
                if (pending is not null && ExportPosition.Read(ReadContext(line)) is { IsLast: true } last)
                {
                    pending = Move(pending, old => old with { IsLast = old.Number == last.Number - skipped });
                }

                continue;
            }

            if (pending is not null)
            {
                yield return pending;
            }

            pending = skipped == 0 ? line : Move(line, old => old with { Number = old.Number - skipped });
        }

        if (pending is not null)
        {
            yield return pending;
        }
        else if (skipped > 0)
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

    private static string Move(string line, Func<ExportPosition, ExportPosition> change)
    {
        if (ReadContext(line) is not { } context || ExportPosition.Read(context) is not { } position)
        {
            return line;
        }

        // The context follows the key and its values, which may contain the same text.
        var encoded = context.Encode();
        var start = line.LastIndexOf(encoded, StringComparison.Ordinal);
        return line.Remove(start, encoded.Length).Insert(start, change(position).ToContext(context.Clock).Encode());
    }

    private static CausalContext? ReadContext(string line) =>
        BackupFileReader.ReadField(line, "context") is { ValueKind: JsonValueKind.String } text
        && CausalContext.TryDecode(text.GetString()!, out var context, out _)
            ? context
            : null;
}
