using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Writes rows as aligned columns, for terminals and for tools such as awk.</summary>
internal sealed class TextTable(params string[] headers)
{
    private const string Gap = "  ";

    private readonly List<string[]> _rows = [headers];

    /// <summary>The number of leading columns that identify a row.</summary>
    public int KeyColumns { get; init; } = 1;

    /// <summary>True to align the columns after the key columns to the right.</summary>
    public bool AlignsValuesRight { get; init; }

    /// <summary>The headers, followed by the rows.</summary>
    public IReadOnlyList<string[]> Rows => _rows;

    public void Add(params object?[] cells) => _rows.Add([.. cells.Select(FormatCell)]);

    /// <summary>Writes the table. Columns that do not fit continue below, where the key columns are repeated.</summary>
    /// <param name="maxWidth">The width to fit, or null for no limit. A single cell is never split.</param>
    public void Write(TextWriter output, int? maxWidth = null)
    {
        int[] widths = [.. headers.Select((_, column) => _rows.Max(row => row[column].Length))];
        foreach (var (index, columns) in GroupColumns(widths, maxWidth).Index())
        {
            if (index > 0)
            {
                output.WriteLine();
            }

            foreach (var row in _rows)
            {
                var cells = columns.Select(column => Align(row[column], column, widths[column]));
                output.WriteLine(string.Join(Gap, cells).TrimEnd());
            }
        }
    }

    private IEnumerable<List<int>> GroupColumns(int[] widths, int? maxWidth)
    {
        var keys = Enumerable.Range(0, KeyColumns);
        List<int> group = [.. keys];
        for (var column = KeyColumns; column < widths.Length; column++)
        {
            var width = group.Sum(one => widths[one] + Gap.Length) + widths[column];
            if (width > maxWidth && group.Count > KeyColumns)
            {
                yield return group;
                group = [.. keys];
            }

            group.Add(column);
        }

        yield return group;
    }

    private string Align(string cell, int column, int width) =>
        AlignsValuesRight && column >= KeyColumns ? cell.PadLeft(width) : cell.PadRight(width);

    private static string FormatCell(object? cell) =>
        Convert.ToString(cell, CultureInfo.InvariantCulture) is { Length: > 0 } text
            ? TerminalText.Escape(text)
            : "-";
}
