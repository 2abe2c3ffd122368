using CsvHelper;

namespace DynamoKv.Engine.Tables;

/// <summary>
/// Splits UTF-8 text with LF line endings into rows and cells with CsvHelper, and records the position of each cell for
/// error messages.
/// </summary>
internal sealed class CsvRowReader : IDisposable
{
    /// <summary>The maximum size of a row, and therefore of a field.</summary>
    public const int MaxRowBytes = 32 << 20;

    public const int MaxCells = 16_384;

    private const string QuoteAdvice = "To include a quote in a field, write \"\".";

    private readonly List<string> _cells = [];
    private readonly List<(int Offset, int Padding)> _positions = [];
    private readonly CsvReaderOptions _options;
    private readonly char _separator;
    private ReadOnlyMemory<byte> _text;
    private int _firstLine;
    private CsvReader _reader;

    public CsvRowReader(ReadOnlyMemory<byte> text, int firstLine, char separator, bool trimsSpaces)
    {
        (_text, _firstLine, _separator) = (text, firstLine, separator);
        _options = new CsvReaderOptions
        {
            Separator = separator,
            HasHeader = false,
            TrimWhitespace = trimsSpaces,
            TrackLineNumbers = true,
            PoolStrings = true,
        };
        _reader = CsvReader.Create(text, _options);
    }

    public static string OversizedRowMessage { get; } =
        $"This row or one of its fields is larger than the limit of {MaxRowBytes >> 20} MiB. "
        + "Check for a missing closing quote, or replace large values with their hashes.";

    public static string TooManyCellsMessage { get; } = FormattableString.Invariant(
        $"This row has more than {MaxCells:N0} fields. Remove some columns.");

    /// <summary>The cells of the current row. A malformed row has only the cells up to its problem.</summary>
    public IReadOnlyList<string> Cells => _cells;

    public bool HasTooManyCells => _cells.Count == MaxCells && _reader.FieldCount > MaxCells;

    /// <summary>The 1-based line on which the current row starts.</summary>
    public int Line { get; private set; }

    /// <summary>Why the current row is malformed, or null. Titles and comments are allowed to be malformed.</summary>
    public (int Line, int Column, string Message)? Problem { get; private set; }

    /// <summary>Returns the line of the first oversized row, without decoding the file, or null.</summary>
    public static int? FindOversizedRow(ReadOnlySpan<byte> file)
    {
        // CsvHelper enforces the size only for streams.
        using var reader = CsvReader.Create(
            new MemoryStream(file.ToArray()),
            new CsvReaderOptions { HasHeader = false, TrackLineNumbers = true, MaxRecordSize = MaxRowBytes });
        var lastLine = 0L;
        try
        {
            while (reader.Read())
            {
                lastLine = reader.LineNumber;
            }

            return null;
        }
        catch (CsvFormatException error)
        {
            return (int)Math.Max(error.LineNumber, lastLine + 1);
        }
    }

    public bool Read()
    {
        _cells.Clear();
        _positions.Clear();
        if (!_reader.Read())
        {
            return false;
        }

        Line = _firstLine + (int)_reader.LineNumber - 1;
        Problem = _reader.RawRecord.Length > MaxRowBytes ? (Line, 1, OversizedRowMessage) : ReadCells();
        return true;
    }

    /// <summary>Continues after the first line of this row, so that a quote in a comment cannot hide rows.</summary>
    public void SkipLine()
    {
        if (_reader.RawRecord.IndexOf((byte)'\n') is >= 0 and var end)
        {
            (_text, _firstLine) = (_text[((int)_reader.ByteOffset + end + 1)..], Line + 1);
            _reader.Dispose();
            _reader = CsvReader.Create(_text, _options);
        }
    }

    /// <summary>Returns the number of spaces that were removed around a cell.</summary>
    public int GetPadding(int cell) => _positions[cell].Padding;

    /// <summary>Returns the 1-based position of a cell, or of the row if it has no such cell.</summary>
    public (int Line, int Column) Locate(int cell) =>
        LocateOffset(cell >= 0 && cell < _positions.Count ? _positions[cell].Offset : 0);

    public void Dispose() => _reader.Dispose();

    // CsvHelper does not report positions, so they are derived from the lengths of the parsed cells. A cell that does
    // not line up with the raw text is one whose quotes CsvHelper had to repair.
    private (int Line, int Column, string Message)? ReadCells()
    {
        var raw = _reader.RawRecord;
        var padding = _options.TrimWhitespace != true ? ""u8 : _separator == '\t' ? " "u8 : " \t"u8;
        var next = 0;
        for (var cell = 0; cell < _reader.FieldCount; cell++)
        {
            if (cell == MaxCells)
            {
                return CreateProblem(0, TooManyCellsMessage);
            }

            var field = _reader[cell];
            _cells.Add(field.ToString());
            var start = raw.Length - raw[next..].TrimStart(padding).Length;
            var isQuoted = raw[start..].StartsWith((byte)'"');
            var end = start + field.Length + (isQuoted ? field.Span.Count((byte)'"') + 2 : 0);
            if (end > raw.Length)
            {
                return CreateProblem(start, $"A quoted field is missing its closing quote. {QuoteAdvice}");
            }

            var rest = raw[end..].TrimStart(padding);
            if (isQuoted && (raw[end - 1] != '"' || (!rest.IsEmpty && rest[0] != _separator)))
            {
                var afterQuote = raw[..end].LastIndexOf((byte)'"') + 1;
                return CreateProblem(afterQuote, $"Unexpected text follows the closing quote. {QuoteAdvice}");
            }

            _positions.Add((start, start - next + (raw.Length - rest.Length - end)));
            next = Math.Min(raw.Length, raw.Length - rest.Length + 1);
        }

        return null;
    }

    private (int Line, int Column, string Message) CreateProblem(int offset, string message)
    {
        var (line, column) = LocateOffset(offset);
        return (line, column, message);
    }

    private (int Line, int Column) LocateOffset(int offset)
    {
        var before = _reader.RawRecord[..offset];
        var lineStart = before.LastIndexOf((byte)'\n') + 1;
        return (Line + before.Count((byte)'\n'), Encoding.UTF8.GetCharCount(before[lineStart..]) + 1);
    }
}
