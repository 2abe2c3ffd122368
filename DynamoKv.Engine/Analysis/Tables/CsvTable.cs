namespace DynamoKv.Engine.Tables;

/// <summary>
/// Reads the data rows of a CSV file as people, databases and spreadsheets write it. Every row that is skipped is
/// listed by <see cref="Describe"/>, and every row that cannot be understood is refused.
/// </summary>
internal sealed class CsvTable : IDisposable
{
    private const int MinCellsInDataRow = 3;

    private readonly OrderedDictionary<string, (int Count, int FirstLine)> _remarks = [];
    private readonly Func<int, int, string, Exception> _createError;
    private readonly ReadOnlyMemory<byte> _text;
    private readonly bool _trimsSpaces;
    private readonly CsvRowReader _row;
    private readonly int _namedWidth;
    private int? _firstRowWidth;

    /// <param name="createError">Creates the exception for a line, a column and a message.</param>
    /// <param name="keepsSpaces">True if spaces around a cell are data, unless the header has them too.</param>
    public CsvTable(
        string text,
        IReadOnlyList<CsvColumnDefinition> columns,
        Func<int, int, string, Exception> createError,
        bool keepsSpaces = false)
    {
        _createError = createError;
        _text = Encoding.UTF8.GetBytes(TextDecoding.WithLineFeeds(text.TrimStart('\uFEFF')));
        Header = CsvHeader.Find(_text, columns) ?? throw createError(1, 1, string.IsNullOrWhiteSpace(text)
            ? "The file is empty. Specify a different file."
            : $"No header was found in the first {CsvHeader.MaxLine} lines. "
                + $"Start the file with a row of at most {CsvRowReader.MaxCells:N0} column names.");
        Columns = Header.HasTooManyNames
            ? throw CreateHeaderError(CsvRowReader.TooManyCellsMessage)
            : new CsvColumnMap(this, columns);
        _namedWidth = Header.Names.Length - Header.Names.Reverse().TakeWhile(name => name.Text.Length == 0).Count();
        _trimsSpaces = !keepsSpaces || Header.IsPadded;
        SkipTitles();
        _row = OpenAtHeader();
        RequireWellFormedRow();
    }

    public CsvHeader Header { get; }

    public CsvColumnMap Columns { get; }

    /// <summary>True if a row may omit its last cells.</summary>
    public bool AllowsShortRows { get; init; }

    /// <summary>The 1-based line on which the current row starts.</summary>
    public int Line => _row.Line;

    /// <summary>Returns a cell of the current row, or an empty string if the row has no such cell.</summary>
    public string this[int cell] => cell >= 0 && cell < _row.Cells.Count ? _row.Cells[cell] : "";

    /// <summary>Advances to the next data row. Returns false at the end of the file.</summary>
    public bool ReadRow()
    {
        while (_row.Read())
        {
            if (SkipIfNotData(_row) is { } reason)
            {
                Remark(reason, Line);
                continue;
            }

            RequireWellFormedRow();
            RequireHeaderWidth();
            if (this[0].StartsWith('#') && !CsvCell.IsMissing(this[0]))
            {
                Remark("Rows that start with # but were read as data (a comment starts with # and a space)", Line);
            }

            if (HasPadding())
            {
                Remark("Rows in which spaces around a field were ignored (quote a field to keep them)", Line);
            }

            return true;
        }

        return false;
    }

    /// <summary>Returns the number of spaces that were removed around a cell of the current row.</summary>
    public int GetPadding(int cell) => _row.GetPadding(cell);

    /// <summary>Returns the cells of some columns in all data rows, without changing the current row.</summary>
    public IEnumerable<string> ScanCells(int[] columns)
    {
        using var row = OpenAtHeader();
        while (row.Read())
        {
            foreach (var column in SkipIfNotData(row) is null ? columns : [])
            {
                yield return row.Cells.ElementAtOrDefault(column) ?? "";
            }
        }
    }

    /// <summary>Counts an occurrence of something that the user should know, such as an ignored row.</summary>
    public void Remark(string subject, int line) =>
        _remarks[subject] = _remarks.TryGetValue(subject, out var known)
            ? (known.Count + 1, known.FirstLine)
            : (1, line);

    /// <summary>Returns sentences that say how the rows so far were read.</summary>
    public IEnumerable<string> Describe()
    {
        var separator = Header.Separator switch
        {
            ',' => "commas",
            ';' => "semicolons",
            '\t' => "tabs",
            var other => $"'{other}'",
        };
        return Columns.Describe()
            .Prepend($"The header is on line {Header.Line}, and fields are separated by {separator}.")
            .Concat(_remarks.Select(remark => $"{remark.Key}: {remark.Value.Count} "
                + $"({(remark.Value.Count == 1 ? "" : "first on ")}line {remark.Value.FirstLine})."));
    }

    public Exception CreateError(int cell, string problem)
    {
        var (line, column) = _row.Locate(cell);
        return _createError(line, column, problem);
    }

    public Exception CreateHeaderError(string problem) => _createError(Header.Line, 1, problem);

    public void Dispose() => _row.Dispose();

    private static int CountFilled(CsvRowReader row) => row.Cells.Count(cell => !string.IsNullOrWhiteSpace(cell));

    private static bool LooksLikeData(CsvRowReader row) =>
        CountFilled(row) >= MinCellsInDataRow && row.Cells.Any(cell => cell is [>= '0' and <= '9', ..]);

    private CsvRowReader OpenAtHeader()
    {
        var row = new CsvRowReader(_text[Header.Offset..], Header.Line, Header.Separator, _trimsSpaces);
        row.Read();
        return row;
    }

    // Sorting a file can move its header below data, which must not be dropped as a title.
    private void SkipTitles()
    {
        using var row = new CsvRowReader(_text[..Header.Offset], 1, Header.Separator, trimsSpaces: true);
        while (row.Read())
        {
            var reason = SkipIfNotData(row);
            if (reason is null && row.Cells.Count >= _namedWidth && LooksLikeData(row))
            {
                throw _createError(row.Line, 1, $"This row looks like data, but the header is on line {Header.Line}. "
                    + "Move the header above the data. If this row is a title, start it with # and a space.");
            }

            if (row.Line > 1 || CsvHeader.FindDeclaredSeparator(_text.Span) is null)
            {
                Remark(reason ?? "Ignored title rows", row.Line);
            }
        }
    }

    // Returns the subject of a remark if the row is not data.
    private string? SkipIfNotData(CsvRowReader row)
    {
        if (IsComment(row))
        {
            // A quoted comment may span lines, but an unquoted one cannot.
            if (!row.Cells[0].Contains('\n', StringComparison.Ordinal))
            {
                row.SkipLine();
            }

            return "Ignored comment lines";
        }

        return row.Problem is not null ? null
            : row.Cells.All(string.IsNullOrWhiteSpace) ? "Ignored empty rows"
            : IsRepeatedHeader(row) ? "Ignored repetitions of the header"
            : null;
    }

    // A first cell such as "#12" or "#general" can be data.
    private bool IsComment(CsvRowReader row) =>
        row.Cells is [['#', ..] first, ..] && (first == "#" || !CsvCell.IsMissing(first))
        && (first.StartsWith("# ", StringComparison.Ordinal)
            || !(LooksLikeData(row) || (row.Cells.Count == Header.Names.Length && CountFilled(row) > 1)));

    private bool IsRepeatedHeader(CsvRowReader row) =>
        row.Cells.Count == Header.Names.Length
        && row.Cells.Zip(Header.Names).All(pair => pair.First.AsSpan().Trim(" \uFEFF").SequenceEqual(pair.Second.Text));

    private bool HasPadding()
    {
        for (var cell = 0; cell < _row.Cells.Count; cell++)
        {
            if (_row.GetPadding(cell) > 0)
            {
                return true;
            }
        }

        return false;
    }

    private void RequireWellFormedRow()
    {
        if (_row.Problem is var (line, column, message))
        {
            throw _createError(line, column, message);
        }
    }

    // Extra empty cells are harmless if every row has them. In a single row, they suggest an unquoted separator.
    private void RequireHeaderWidth()
    {
        var (count, width) = (_row.Cells.Count, Header.Names.Length);
        _firstRowWidth ??= count;
        var fits = count <= width ? count >= _namedWidth || AllowsShortRows
            : count == _firstRowWidth && _row.Cells.Skip(width).All(string.IsNullOrWhiteSpace);
        if (!fits)
        {
            throw CreateError(
                Math.Min(width, count - 1),
                $"This row has {CountedNoun.Format(count, "field")}, but the header has {width}. "
                + (count < width ? "Add the missing fields, and put" : "Put")
                + " quotes around any value that contains the separator. "
                + "If the row is a comment, start it with # and a space.");
        }
    }
}
