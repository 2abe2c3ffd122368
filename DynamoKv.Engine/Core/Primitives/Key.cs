using System.Diagnostics.CodeAnalysis;
using System.Text.Unicode;

namespace DynamoKv.Engine.Primitives;

/// <summary>A key: 1 to 1,024 bytes of UTF-8 in any script. Ordered ordinally.</summary>
public readonly record struct Key : IComparable<Key>
{
    /// <summary>The longest key, in bytes of UTF-8.</summary>
    public const int MaxBytes = 1024;

    private readonly int _hash; // a put looks its key up in half a dozen tables

    private Key(string text) => (Text, _hash) = (text, text.GetHashCode(StringComparison.Ordinal));

    /// <summary>The key as text.</summary>
    public string Text { get; }

    /// <summary>Wraps a key that is known to be good.</summary>
    /// <exception cref="ArgumentException">
    /// When it is empty, longer than <see cref="MaxBytes"/> or no well-formed text.
    /// </exception>
    public static Key Of(string text) =>
        TryCreate(text, out var key, out var error) ? key : throw new ArgumentException(error, nameof(text));

    /// <summary>Wraps the text of a key that was one before.</summary>
    internal static Key Known(string text) => new(text);

    /// <summary>Wraps a key that may be bad; the error is one sentence that says what to do.</summary>
    public static bool TryCreate(
        [NotNullWhen(true)] string? text, out Key key, [NotNullWhen(false)] out string? error)
    {
        key = default;
        error = Problem(text);
        if (error is null)
        {
            key = new Key(text!);
        }

        return error is null;
    }

    /// <summary>Reads a key's UTF-8; false: it spells none.</summary>
    public static bool TryRead(ReadOnlySpan<byte> utf8, out Key key)
    {
        var text = utf8.Length is 0 or > MaxBytes ? null
            : Ascii.IsValid(utf8) ? Encoding.Latin1.GetString(utf8) // widens, and checks nothing again
            : Utf8.IsValid(utf8) ? Encoding.UTF8.GetString(utf8)
            : null;
        key = text is null ? default : new Key(text);
        return text is not null;
    }

    /// <summary>Same text.</summary>
    public bool Equals(Key other) => _hash == other._hash && Text == other.Text;

    /// <summary>A hash for tables of this process; differs from process to process.</summary>
    public override int GetHashCode() => _hash;

    /// <summary>Ordinal order of the texts.</summary>
    public int CompareTo(Key other) => string.CompareOrdinal(Text, other.Text);

    /// <summary>The key as text.</summary>
    public override string ToString() => Text;

    private static string? Problem(string? text)
    {
        if (string.IsNullOrEmpty(text))
        {
            return "The key is empty. A key must be 1 to 1,024 bytes long.";
        }

        try
        {
            var bytes = StrictUtf8.GetByteCount(text);
            return bytes <= MaxBytes
                ? null
                : $"The key is {bytes:N0} bytes long in UTF-8. The maximum is {MaxBytes:N0} bytes.";
        }
        catch (EncoderFallbackException)
        {
            return "The key is not valid Unicode text. Send it as valid UTF-8.";
        }
    }

    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);
}
