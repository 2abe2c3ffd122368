// Tests decoding bytes to text and the errors that are reported for invalid encodings.
using CsCheck;

namespace DynamoKv.Tests.Texts;

public sealed class TextDecodingTests
{
    [Fact]
    public void Decodes_the_same_text_from_every_encoding_and_line_ending() =>
        Gen.Select(TextFileVariant.StringGenerator.List[1, 8], TextFileVariant.Generator).ForAll(
            (lines, form) =>
                TextDecoding.Decode(form.Encode(lines)) == TextDecoding.Decode(
                    (form with { Encoding = new UTF8Encoding(false), LineEnding = "\n" }).Encode(lines)),
            iter: 1_000);

    [Theory]
    [InlineData("plain\nk\u00E4se\n", "0xE4", 2, 2)]
    [InlineData("\u00E9", "0xE9", 1, 1)]
    [InlineData("one\rtwo\r\n\nfo\u00FC", "0xFC", 4, 3)]
    public void Rejects_invalid_utf8_with_its_line_and_column(string text, string badByte, int line, int column)
    {
        var exception = Assert.Throws<TextEncodingException>(() => TextDecoding.Decode(Encoding.Latin1.GetBytes(text)));
        Assert.Equal((line, column), (exception.Line, exception.Column));
        Assert.Matches($"UTF-8.*{badByte}", exception.Cause);
        Assert.Matches($"^Line {line} .*{badByte}.*Save .*UTF-8", exception.Message);
    }

    [Fact]
    public void Error_identifies_utf16_without_a_byte_order_mark() =>
        Assert.Contains(
            "UTF-16 without a byte order mark",
            Assert.Throws<TextEncodingException>(
                () => TextDecoding.Decode(Encoding.Unicode.GetBytes("name: x"))).Message,
            StringComparison.Ordinal);

    [Fact]
    public void Rejects_an_unpaired_utf16_surrogate()
    {
        byte[] bytes = [0xFF, 0xFE, (byte)'a', 0, (byte)'\n', 0, 0x3D, 0xD8, (byte)'b', 0];
        var exception = Assert.Throws<TextEncodingException>(() => TextDecoding.Decode(bytes));
        Assert.Equal(2, exception.Line);
        Assert.Matches("UTF-16.*incomplete character", exception.Cause);
    }

    [Theory]
    [InlineData("k\u00E4se")]
    [InlineData("k\u00C3")]
    public void Rejects_invalid_utf8_after_a_byte_order_mark(string text)
    {
        byte[] bytes = [.. Encoding.UTF8.Preamble, .. Encoding.Latin1.GetBytes(text)];
        var exception = Assert.Throws<TextEncodingException>(() => TextDecoding.Decode(bytes));
        Assert.Equal((1, 2), (exception.Line, exception.Column));
    }

    [Fact]
    public void Keeps_a_replacement_character_and_separators_that_the_file_contains() =>
        Assert.All(
            TextFileVariant.All.Where(form => !form.HasExtraWhitespace),
            form => Assert.Equal("a\uFFFD\f\u2028b\n", TextDecoding.Decode(form.Encode("a\uFFFD\f\u2028b"))));

    [Fact]
    public void A_preview_marks_invalid_bytes() =>
        Assert.Equal("k\uFFFDse\n", TextDecoding.Preview(Encoding.Latin1.GetBytes("k\u00E4se\r\n")));
}
