namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>
/// What clients of some system asked and were told, as somebody wrote it down. The lines of its rows are those of the
/// file.
/// </summary>
/// <param name="History">The operations.</param>
/// <param name="Format">What the file was read as.</param>
/// <param name="Notes">What was taken for granted, in sentences.</param>
public sealed record RecordedHistory(History History, RecordedFormat Format, ImmutableArray<string> Notes)
{
    /// <summary>The longest text that is read.</summary>
    public const int MostBytes = 1 << 30;

    /// <summary>
    /// Whether each write and each read says by contexts what it had seen. Without that, times have to say it.
    /// </summary>
    public bool TellsVersions { get; init; }

    /// <summary>When all was at rest, and a reader asked all disks; null: nobody did.</summary>
    public Instant? SettledFrom { get; init; }

    /// <summary>"Jepsen EDN".</summary>
    public string FormatName => RecordedHistoryException.NameOf(Format);

    /// <summary>What clients were told, without the reads at rest.</summary>
    public History Asked =>
        SettledFrom is null ? History : _asked ??= History.Of(History.Rows.Where(row => row.Operation != RunCsv.AtRest), History.TellsCausality);

    private History? _asked;

    /// <summary>Reads a file.</summary>
    /// <exception cref="RecordedHistoryException">When it is none; says where, and what to do.</exception>
    /// <exception cref="TextEncodingException">When it is no text; says where, and what to do.</exception>
    public static RecordedHistory Read(ReadOnlySpan<byte> bytes, RecordedHistoryOptions? options = null)
    {
        options ??= new RecordedHistoryOptions();
        var text = TextDecoding.Decode(bytes);
        var format = options.Format ?? FormatOf(text);
        if (options.IdleFor(format) is { } idle)
        {
            throw new RecordedHistoryException(format, 1, 1, $"The option {idle} does not apply to this file format. Remove the option.");
        }

        var read = format switch
        {
            RecordedFormat.Run => new RunCsv(text).Read().With(options.AtRest),
            RecordedFormat.Csv => new PlainCsv(text, options).Read(),
            _ => new JepsenEdn(text, options).Read(),
        };
        return read.History.Rows.Length == 0 ? throw new RecordedHistoryException(format, 1, 1,
            "The file contains no client operations. Specify a different file.")
            : options.Initial is null && format != RecordedFormat.Run && FirstUnwritten(read.History) is { } ghost
            ? read with
            {
                Notes = read.Notes.Add(
                    $"A read returned {ghost}, which no operation wrote. If this is the initial value of the keys, specify it with --initial.")
            }
            : read;
    }

    // Lines are those of the history: the reads at rest stand in another file.
    private RecordedHistory With(string? atRest)
    {
        if (atRest is null)
        {
            return this;
        }

        var rest = new RunCsv(atRest).Read();
        var rows = rest.History.Rows.Select((row, index) => row with { Number = History.Rows.Length + 1 + index, BeginLine = 0, EndLine = 0 });
        return this with { History = History.Of(History.Rows.Concat(rows), History.TellsCausality), SettledFrom = rest.SettledFrom };
    }

    private static HistoryValue? FirstUnwritten(History history)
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

    private static RecordedFormat FormatOf(string text)
    {
        var begin = text.AsSpan().TrimStart();
        return begin.Length > 0 && "[({;#".Contains(begin[0], StringComparison.Ordinal) ? RecordedFormat.Jepsen
            : RunCsv.Begins(begin) ? RecordedFormat.Run
            : RecordedFormat.Csv;
    }
}
