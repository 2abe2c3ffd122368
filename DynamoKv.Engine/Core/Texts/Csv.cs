namespace DynamoKv.Engine.Texts;

/// <summary>
/// Formats CSV (RFC 4180). Text that looks like a formula is prefixed with an apostrophe so that spreadsheets do not
/// evaluate it. Numbers are left unchanged.
/// </summary>
internal static class Csv
{
    /// <summary>
    /// The prefix that spreadsheets on Windows need to detect UTF-8. Use it only for user downloads, because scripts
    /// would read it as part of the first column name.
    /// </summary>
    public const string ByteOrderMark = "\uFEFF";

    /// <summary>Formats a row. Use "\r\n" for RFC 4180, or "\n" for files that are compared line by line.</summary>
    public static string Row(string lineEnd, params ReadOnlySpan<string> cells)
    {
        var row = new string[cells.Length];
        for (var column = 0; column < cells.Length; column++)
        {
            // Quote the cell so that the row is not a blank line.
            row[column] = column == 0 && cells[column].Length == 0 ? "\"\"" : Cell(cells[column]);
        }

        return string.Join(',', row) + lineEnd;
    }

    /// <summary>Formats a cell, quoting the text if necessary and escaping formulas.</summary>
    public static string Cell(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        var safe = IsFormula(text) ? "'" + text : text;
        return safe.AsSpan().IndexOfAny(",\"\r\n") < 0 ? safe : $"\"{safe.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }

    internal static bool IsFormula(string text) => text.Length > 0 && text[0] switch
    {
        '=' or '+' or '@' or '\t' or '\r' => true,
        '-' => !IsNumberOrInterval(text),
        _ => false,
    };

    // Matches numbers such as "-3" and intervals such as "-0.2 to 0.1".
    private static bool IsNumberOrInterval(string text) => text.Split([' ', '(', ')', ','], StringSplitOptions.RemoveEmptyEntries).All(part => part == "to" || IsNumber(part));

    private static bool IsNumber(string text) => char.IsAsciiDigit(text[^1])
        && double.TryParse(text, NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent, CultureInfo.InvariantCulture, out _);
}
