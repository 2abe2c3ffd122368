namespace DynamoKv.Engine.Checking.Histories.Recorded;

/// <summary>The exception that is thrown when a history file cannot be parsed.</summary>
internal sealed class RecordedHistoryException : FormatException
{
    internal RecordedHistoryException(RecordedFormat format, int line, int column, string problem)
        : this(format, GetFormatName(format), line, column, problem)
    {
    }

    internal RecordedHistoryException(RecordedFormat format, string formatName, int line, int column, string problem)
        : base(FormattableString.Invariant($"line {line}, column {column} (read as {formatName}): {problem}")) =>
        (Format, Line, Column) = (format, line, column);

    /// <summary>The format that the parser assumed.</summary>
    public RecordedFormat Format { get; }

    /// <summary>The 1-based line number.</summary>
    public int Line { get; }

    /// <summary>The 1-based character position in the line.</summary>
    public int Column { get; }

    internal static string GetFormatName(RecordedFormat format) => format switch
    {
        RecordedFormat.Run => "DynamoKv history.csv",
        RecordedFormat.Csv => "CSV",
        _ => "Jepsen EDN",
    };
}
