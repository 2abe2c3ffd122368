using DynamoKv.Engine.Tables;

namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// A history of client operations from any system, read from a file. Line numbers refer to that file. <c>Notes</c>
/// lists the assumptions made while parsing.
/// </summary>
public sealed record RecordedHistory(History History, RecordedFormat Format, ImmutableArray<string> Notes)
{
    public const int MaxBytes = 1 << 30;

    /// <summary>True if operations record causal contexts. Otherwise, checks rely on operation times.</summary>
    public bool HasCausalContexts { get; init; }

    internal ImmutableArray<string> ReadingReport { get; init; } = [];

    /// <summary>The time at which the final state was read from the disks, or null if it was not recorded.</summary>
    public Instant? SettledFrom { get; init; }

    public string FormatName => SyntaxName ?? RecordedHistoryException.GetFormatName(Format);

    /// <summary>The name of the notation, for a format that has several.</summary>
    internal string? SyntaxName { get; init; }

    /// <summary>The client operations, excluding the reads that capture the final disk state.</summary>
    public History ClientHistory =>
        SettledFrom is null ? History : _clientHistory ??= History.Of(History.Rows.Where(row => row.Operation != RunHistoryCsvParser.FinalReadOperationName), History.HasCausalContexts);

    private History? _clientHistory;

    /// <summary>Parses the contents of a history file.</summary>
    /// <exception cref="RecordedHistoryException">The file is not a valid history.</exception>
    /// <exception cref="TextEncodingException">The file's text encoding is invalid or unsupported.</exception>
    public static RecordedHistory Read(ReadOnlySpan<byte> bytes, RecordedHistoryOptions? options = null)
    {
        options ??= new RecordedHistoryOptions();
        RejectOversizedCsvRow(bytes, options);
        var text = TextDecoding.Decode(bytes);
        var format = options.Format ?? DetectFormat(text);
        if (options.FindInapplicableOption(format) is { } inapplicableOption)
        {
            throw new RecordedHistoryException(format, 1, 1, $"The option {inapplicableOption} does not apply to this file format. Remove the option.");
        }

        var read = format switch
        {
            RecordedFormat.Run => new RunHistoryCsvParser(text).Parse().AppendFinalReads(options.AtRest),
            RecordedFormat.Csv => new GenericCsvHistoryParser(text, options).Parse(),
            _ => new JepsenHistoryParser(text, options).Parse(),
        };
        return read.History.Rows.Length == 0 ? throw new RecordedHistoryException(format, 1, 1,
            "The file contains no client operations. Specify a different file.")
            : options.Initial is null && format != RecordedFormat.Run && FindUnwrittenValue(read.History) is { } unwrittenValue
            ? read with
            {
                Notes = read.Notes.Add(
                    $"A read returned {unwrittenValue}, which no operation wrote. If this is the initial value of the keys, specify it with --initial.")
            }
            : read;
    }

    // Decoding triples the memory that a file takes, so a huge field must be found first.
    private static void RejectOversizedCsvRow(ReadOnlySpan<byte> bytes, RecordedHistoryOptions options)
    {
        if (bytes.Length > CsvRowReader.MaxRowBytes
            && (options.Format ?? DetectFormat(TextDecoding.Preview(bytes[..CsvHeader.MaxEndOffset]))) is var format
            && format is RecordedFormat.Csv or RecordedFormat.Run
            && CsvRowReader.FindOversizedRow(bytes) is { } line)
        {
            throw new RecordedHistoryException(format, line, 1, CsvRowReader.OversizedRowMessage);
        }
    }

    // The final reads come from a different file, so they get no line numbers.
    private RecordedHistory AppendFinalReads(string? atRest)
    {
        if (atRest is null)
        {
            return this;
        }

        var rest = new RunHistoryCsvParser(atRest).Parse();
        var rows = rest.History.Rows.Select((row, index) => row with { Number = History.Rows.Length + 1 + index, BeginLine = 0, EndLine = 0 });
        return this with { History = History.Of(History.Rows.Concat(rows), History.HasCausalContexts), SettledFrom = rest.SettledFrom };
    }

    private static HistoryValue? FindUnwrittenValue(History history)
    {
        foreach (var key in history.Registers)
        {
            foreach (var value in key.Reads.SelectMany(read => read.Seen))
            {
                if (key.WriterOf(value) is null)
                {
                    return value;
                }
            }
        }

        return null;
    }

    private static RecordedFormat DetectFormat(string text)
    {
        var begin = text.AsSpan().TrimStart();
        return JepsenSyntax.Detect(text) is not null ? RecordedFormat.Jepsen
            : RunHistoryCsvParser.HasRunHeader(begin) ? RecordedFormat.Run
            : RecordedFormat.Csv;
    }
}
