using System.Numerics;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Client.Json;

/// <summary>Stores a <see cref="BigInteger"/> as a string, because many JSON parsers round large numbers.</summary>
internal sealed class BigIntegerJsonConverter : JsonConverter<BigInteger>
{
    public override BigInteger Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var stored = JsonElement.ParseValue(ref reader);
        return stored.ValueKind == JsonValueKind.Object
            ? throw new JsonDataLossException(
                "A BigInteger was stored without its digits, by the serializer's own defaults. Write the value again.")
            : Parse(stored.ToString());
    }

    public override void Write(Utf8JsonWriter writer, BigInteger value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString(CultureInfo.InvariantCulture));

    public override BigInteger ReadAsPropertyName(
        ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) => Parse(reader.GetString());

    public override void WriteAsPropertyName(Utf8JsonWriter writer, BigInteger value, JsonSerializerOptions options) =>
        writer.WritePropertyName(value.ToString(CultureInfo.InvariantCulture));

    // Without a message, the serializer reports the type and the path.
    private static BigInteger Parse(string? text) =>
        BigInteger.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new JsonException();
}
