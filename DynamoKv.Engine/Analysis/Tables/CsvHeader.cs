namespace DynamoKv.Engine.Tables;

/// <summary>The header row of a CSV file, which determines the separator and may follow titles and comments.</summary>
/// <param name="Offset">The position of the row in the UTF-8 text.</param>
/// <param name="HasTooManyNames">True if the row exceeds the limit, so that some of its names were not read.</param>
/// <param name="IsPadded">True if spaces surround any name.</param>
internal sealed record CsvHeader(
    int Offset, int Line, char Separator, ImmutableArray<CsvColumnName> Names, bool HasTooManyNames, bool IsPadded)
{
    /// <summary>The number of lines that are searched for the header.</summary>
    public const int MaxLine = 1_000;

    /// <summary>The number of bytes that are searched for the header.</summary>
    public const int MaxEndOffset = 1 << 20;

    /// <summary>
    /// Finds the first row that has all required columns. Otherwise, returns the closest row, so that the error can
    /// name the missing column. Returns null if the text is blank.
    /// </summary>
    public static CsvHeader? Find(ReadOnlyMemory<byte> text, IReadOnlyList<CsvColumnDefinition> columns)
    {
        text = text[..Math.Min(text.Length, MaxEndOffset)];
        var declared = FindDeclaredSeparator(text.Span);
        var best = (Header: (CsvHeader?)null, Score: (false, 0, false, 0));
        for (int offset = 0, line = 1; offset < text.Length && line <= MaxLine; line++)
        {
            var length = text.Span[offset..].IndexOf((byte)'\n') is >= 0 and var end ? end : text.Length - offset;
            var isTitle = text.Span[offset] == '#' || (line == 1 && declared is not null);
            foreach (var separator in length == 0 ? "" : declared ?? ",;\t")
            {
                if (Read(text, offset, line, separator) is not { } header)
                {
                    continue;
                }

                // A comment that lists the columns is the header only if no ordinary row does, as in NumPy's files.
                var matched = columns.Where(header.Has).ToList();
                var isComplete = columns.All(column => !column.IsRequired || matched.Contains(column));
                var width = best.Header is null || best.Header.Line == line ? header.Names.Length : 0;
                var score = (isComplete, matched.Count > 1 ? matched.Count : 0, !isTitle, width);
                best = best.Header is null || score.CompareTo(best.Score) > 0 ? (header, score) : best;
            }

            if (best.Score is (true, _, true, _))
            {
                break;
            }

            offset += length + 1;
        }

        return best.Header;
    }

    /// <summary>Returns the separator of a first line such as "sep=;", which Excel understands, or null.</summary>
    public static string? FindDeclaredSeparator(ReadOnlySpan<byte> text) =>
        text.TrimStart((byte)'"') is { Length: > 4 } line && Ascii.EqualsIgnoreCase(line[..4], "sep="u8)
        && ",;\t|:^~"u8.Contains(line[4])
            ? ((char)line[4]).ToString()
            : null;

    public bool Has(CsvColumnDefinition column) =>
        Names.Any(name => column.Rank(name) != CsvColumnDefinition.NoMatch) || FindByNumber(column) >= 0;

    /// <summary>Returns the index of a column that the user requested by its number, or -1.</summary>
    public int FindByNumber(CsvColumnDefinition column) =>
        int.TryParse(column.Requested, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number <= Names.Length ? number - 1 : -1;

    private static CsvHeader? Read(ReadOnlyMemory<byte> text, int offset, int line, char separator)
    {
        using var row = new CsvRowReader(text[offset..], line, separator, trimsSpaces: true);
        return !row.Read() || row.Cells.All(string.IsNullOrWhiteSpace) ? null : new CsvHeader(
            offset, line, separator, [.. row.Cells.Select(cell => new CsvColumnName(cell))], row.HasTooManyCells,
            IsPadded: row.Problem is null
                && Enumerable.Range(0, row.Cells.Count).Any(cell => row.GetPadding(cell) > 0));
    }
}
