using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Client.Json;

/// <summary>Stores a <see cref="StringBuilder"/> as its text. The serializer would store only its length.</summary>
internal sealed class StringBuilderJsonConverter : JsonConverter<StringBuilder>
{
    public override StringBuilder Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        new(reader.GetString());

    public override void Write(Utf8JsonWriter writer, StringBuilder value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
