using CsCheck;

namespace DynamoKv.Tests.Texts;

/// <summary>A combination of encoding, line ending and whitespace that must not affect how a file is parsed.</summary>
/// <param name="Encoding">The encoding, including its byte order mark if it has one.</param>
/// <param name="HasExtraWhitespace">True to add blank lines and trailing spaces.</param>
internal sealed record TextFileVariant(Encoding Encoding, string LineEnding, bool HasExtraWhitespace)
{
    private static readonly Encoding[] Encodings =
    [
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: false), new UTF8Encoding(encoderShouldEmitUTF8Identifier: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true), new UnicodeEncoding(bigEndian: true, byteOrderMark: true),
        new UTF32Encoding(bigEndian: false, byteOrderMark: true), new UTF32Encoding(bigEndian: true, byteOrderMark: true),
    ];

    private static readonly string[] SampleCharacters = ["a", "Z", "0", " ", "-", "=", "ä", "ö", "é", "ß", "λ", "€", "漢", "😀", "\u00A0", "“", "'", ":", "#"];

    public static IReadOnlyList<TextFileVariant> All { get; } =
        [.. from encoding in Encodings from end in new[] { "\n", "\r\n", "\r" } from hasExtraWhitespace in new[] { false,
                true } select new TextFileVariant(
            encoding, end, hasExtraWhitespace)];

    public static Gen<TextFileVariant> Generator { get; } = Gen.Int[0, All.Count - 1].Select(index => All[index]);

    /// <summary>
    /// Generates strings that contain punctuation, a surrogate pair and characters that differ between legacy
    /// encodings.
    /// </summary>
    public static Gen<string> StringGenerator { get; } =
        Gen.Int[0, SampleCharacters.Length - 1].Array[0, 12].Select(
            chosen => string.Concat(chosen.Select(index => SampleCharacters[index])));

    /// <summary>Returns the bytes of a file that contains the given lines.</summary>
    public byte[] Encode(params IEnumerable<string> lines)
    {
        var text = string.Concat(lines.Select(line => HasExtraWhitespace ? $"{LineEnding}{line}  {LineEnding}  {LineEnding}" : line + LineEnding));
        return [.. Encoding.GetPreamble(), .. Encoding.GetBytes(text)];
    }
}
