namespace DynamoKv.Tests.Tables;

/// <summary>Writes a table in a random combination of the supported CSV spellings.</summary>
internal sealed class RandomCsvDialect
{
    private readonly DeterministicRandom _random;
    private readonly string _separator;
    private readonly bool _hasDecimalComma;
    private readonly bool _quotesEverything;

    public RandomCsvDialect(DeterministicRandom random)
    {
        _random = random;
        _separator = Pick(",", ";", "\t");
        (_hasDecimalComma, _quotesEverything) = (random.NextBool(0.5), random.NextBool(0.3));
        Missing = Pick("", "", "NULL", "null", @"\N", "NA", "#N/A", "None", "nil", "NaN");
    }

    public string Missing { get; }

    public T Pick<T>(params T[] choices) => choices[_random.NextInt32(choices.Length)];

    /// <summary>Formats a number. Ten decimal places keep a comma from looking like a thousands separator.</summary>
    public string FormatNumber(decimal number) =>
        number.ToString("0.0000000000", CultureInfo.InvariantCulture).Replace('.', _hasDecimalComma ? ',' : '.');

    /// <summary>Writes a header and rows, with the columns in random order and one column that is not used.</summary>
    public string Write(string[] header, IEnumerable<string[]> rows)
    {
        int[] order = [.. Enumerable.Range(0, header.Length + 1).OrderBy(_ => _random.NextUInt64())];
        var (joint, ending) = (_separator + Pick("", "", " "), Pick("", "", _separator));
        var filler = string.Concat(Enumerable.Repeat(_separator, header.Length));
        List<string> lines =
        [
            .. Pick<string[]>([], [$"sep={_separator}"]),
            .. Pick<string[]>([], [$"Trial of Monday{filler}", filler], ["Monday, 2 March", ""], ["# a 5\" disk"]),
            FormatRow([.. header, Pick("#", "note", "")]),
        ];
        foreach (var row in rows)
        {
            lines.Add(FormatRow([.. row, Pick("7", "a, b; c", "two\nlines", "say \"hi\"")]));
            lines.AddRange(Pick<string[]>([], [], [], [""], ["  "], [filler], [$"# restart{_separator}\"node 2"]));
        }

        return Pick("", "\uFEFF") + string.Join(Pick("\n", "\r\n"), lines) + Pick("", "\n");

        string FormatRow(string[] cells) =>
            string.Join(joint, order.Select(column => Quote(cells[column]))) + ending + FormatEnd();

        string FormatEnd() => joint.EndsWith(' ') ? " " : "";
    }

    private string Quote(string cell) =>
        _quotesEverything || cell == "#" || cell.AsSpan().ContainsAny($"{_separator}\"\n")
        ? $"\"{cell.Replace("\"", "\"\"", StringComparison.Ordinal)}\""
        : cell;
}
