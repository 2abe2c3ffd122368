namespace DynamoKv.Engine.Texts;

/// <summary>Reports text in an invalid or unsupported encoding, with the location of the error.</summary>
public sealed class TextEncodingException : FormatException
{
    internal TextEncodingException(string cause, string before)
        : this(cause, TextDecoding.WithLineFeeds(before).AsSpan())
    {
    }

    private TextEncodingException(string cause, ReadOnlySpan<char> before)
        : this(cause, before.Count('\n') + 1, before.Length - before.LastIndexOf('\n'))
    {
    }

    private TextEncodingException(string cause, int line, int column)
        : base(string.Create(CultureInfo.InvariantCulture, $"Line {line} is {cause}. Save the file as UTF-8.")) =>
        (Cause, Line, Column) = (cause, line, column);

    /// <summary>A phrase that describes the error, such as "not valid UTF-8 (unexpected byte 0xE9)".</summary>
    public string Cause { get; }

    /// <summary>The 1-based line number.</summary>
    public int Line { get; }

    /// <summary>The 1-based character position in the line.</summary>
    public int Column { get; }
}
