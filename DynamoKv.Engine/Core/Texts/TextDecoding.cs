namespace DynamoKv.Engine.Texts;

/// <summary>
/// Decodes all text input, such as scenarios, lessons, JSON, settings and secrets. Input must be UTF-8 or have a byte
/// order mark. Other encodings are rejected, because a wrong guess could make two different words equal.
/// </summary>
internal static class TextDecoding
{
    private const char Replacement = '\uFFFD';

    // StreamReader switches to a lenient encoding after a byte order mark, unless the mark is this encoding's own.
    private static readonly UTF8Encoding StrictUtf8 =
        new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>Decodes text, removes the byte order mark and normalizes line endings to line feeds.</summary>
    /// <exception cref="TextEncodingException">The encoding is invalid or unsupported.</exception>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        try
        {
            var (text, encoding) = Read(bytes, StrictUtf8);

            // The reader is always lenient with UTF-16 and UTF-32.
            if (text.Contains(Replacement, StringComparison.Ordinal) && !bytes.EndsWith(encoding.GetBytes(text)))
            {
                var cause = $"not valid {encoding.WebName.ToUpperInvariant()} (incomplete character)";
                throw CreateError(cause, text, Replacement);
            }

            return text.Contains('\0', StringComparison.Ordinal)
                ? throw CreateError(
                    "not UTF-8 text (a zero byte suggests UTF-16 without a byte order mark)", text, '\0')
                : WithLineFeeds(text);
        }
        catch (DecoderFallbackException error)
        {
            var cause = $"not valid UTF-8 (unexpected byte 0x{Convert.ToHexString(error.BytesUnknown!, 0, 1)})";
            throw CreateError(cause, Preview(bytes), Replacement);
        }
    }

    /// <summary>
    /// Decodes a file that may be invalid, to display it or to recognize its kind. Invalid bytes become U+FFFD.
    /// </summary>
    public static string Preview(ReadOnlySpan<byte> bytes) => WithLineFeeds(Read(bytes, Encoding.UTF8).Text);

    public static string WithLineFeeds(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        return text.Contains('\r', StringComparison.Ordinal) ? text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n') : text;
    }

    private static (string Text, Encoding Encoding) Read(ReadOnlySpan<byte> bytes, Encoding utf8)
    {
        using var reader = new StreamReader(new MemoryStream(bytes.ToArray()), utf8);
        return (reader.ReadToEnd(), reader.CurrentEncoding);
    }

    private static TextEncodingException CreateError(string cause, string text, char invalid) =>
        new(cause, text.Split(invalid, 2)[0]);
}
