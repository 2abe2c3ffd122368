// Tests that JsonLineWriter emits the same bytes as Utf8JsonWriter, because published log hashes depend on those bytes.
using System.Buffers;
using System.Text.Encodings.Web;
using System.Text.Json;
using CsCheck;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Tests.Versioning;

namespace DynamoKv.Tests.Simulation.Logging;

public sealed class JsonLineWriterTests
{
    private static readonly Gen<string> StringGenerator = Gen.OneOf(Gen.String[Gen.Char[' ', '~'], 0, 40], Gen.String[Gen.Char['\0', '\uffff'], 0, 20]);

    [Theory]
    [InlineData("")]
    [InlineData("plain")]
    [InlineData("a \"quoted\" back\\slash")]
    [InlineData("tab\tline\nbell\u0007delete\u007f")]
    [InlineData("schlüssel 鍵 \U0001F511 <&'+>")]
    [InlineData("half \ud83d of a pair")]
    [InlineData(null)]
    public void String_escaping_matches_Utf8JsonWriter(string? text) =>
        Assert.Equal(
            WriteWithUtf8JsonWriter([text], [0, -1, long.MaxValue, long.MinValue]),
            WriteWithLineWriter([text], [0, -1, long.MaxValue, long.MinValue]));

    [Fact]
    public void Output_matches_Utf8JsonWriter_for_random_strings_and_numbers() => Gen.Select(StringGenerator.Array[0, 4], Gen.Long.Array[0, 4]).ForAll(
        (texts, numbers) => WriteWithLineWriter(texts, numbers) == WriteWithUtf8JsonWriter(texts, numbers), iter: PropertyIterations.Default);

    private static string WriteWithLineWriter(string?[] texts, long[] numbers)
    {
        var line = new JsonLineWriter();
        line.WriteStartObject();
        line.WriteStartArray("texts");
        foreach (var text in texts)
        {
            line.WriteStringValue(text);
        }

        line.WriteEndArray();
        foreach (var text in texts)
        {
            line.WriteString("text", text);
        }

        line.WriteStartObject("numbers");
        foreach (var number in numbers)
        {
            line.WriteNumber("number", number);
            line.WriteBoolean("isOdd", number % 2 != 0);
        }

        line.WriteEndObject();
        line.WriteString("name", "A/1"u8);
        line.WriteEndObject();
        line.EndLine();
        return Encoding.UTF8.GetString(line.WrittenSpan);
    }

    private static string WriteWithUtf8JsonWriter(string?[] texts, long[] numbers)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes, new JsonWriterOptions { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping, SkipValidation = true }))
        {
            json.WriteStartObject();
            json.WriteStartArray("texts");
            foreach (var text in texts)
            {
                json.WriteStringValue(text);
            }

            json.WriteEndArray();
            foreach (var text in texts)
            {
                json.WriteString("text", text);
            }

            json.WriteStartObject("numbers");
            foreach (var number in numbers)
            {
                json.WriteNumber("number", number);
                json.WriteBoolean("isOdd", number % 2 != 0);
            }

            json.WriteEndObject();
            json.WriteString("name", "A/1"u8);
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(bytes.WrittenSpan) + "\n";
    }
}
