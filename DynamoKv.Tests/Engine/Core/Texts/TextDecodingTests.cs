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

    /// <summary>Byte sequences that look different in an editor must also be displayed differently.</summary>
    [Slow]
    [Fact]
    public void Different_invalid_byte_sequences_are_displayed_differently() =>
        Gen.Select(Gen.Byte.Array[0, 20], Gen.Byte.Array[0, 20])
            .Where(
                (one, other) => !one.SequenceEqual(other) && !one.Contains((byte)'\r') && !other.Contains((byte)'\r'))
            .ForAll(
            (one, other) => TextDecoding.Show([0xFF, .. one]) != TextDecoding.Show([0xFF, .. other]) || one is [0xFE, ..] || other is [0xFE, ..], iter: 1_000);

    [Fact]
    public void ToUtf8_strips_the_byte_order_mark_without_copying()
    {
        var bytes = "{}"u8.ToArray();
        Assert.True(TextDecoding.ToUtf8(bytes).Equals(bytes.AsMemory()));
        Assert.Equal("{}"u8, TextDecoding.ToUtf8((byte[])[0xEF, 0xBB, 0xBF, .. bytes]).Span);
    }
}
