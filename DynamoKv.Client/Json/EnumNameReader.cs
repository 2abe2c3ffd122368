using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Reads an enum from its name or its number. It is still written as a number.</summary>
internal sealed class EnumNameReader : JsonConverterFactory
{
    // A converter in the options would take precedence over the enum's own.
    public override bool CanConvert(Type typeToConvert) =>
        typeToConvert.IsEnum && !typeToConvert.IsDefined(typeof(JsonConverterAttribute));

    public override JsonConverter? CreateConverter(Type typeToConvert, JsonSerializerOptions options) =>
        (JsonConverter?)Activator.CreateInstance(typeof(EnumConverter<>).MakeGenericType(typeToConvert), options);

    private sealed class EnumConverter<TEnum>(JsonSerializerOptions defaults) : JsonConverter<TEnum>
        where TEnum : struct, Enum
    {
        private readonly JsonConverter<TEnum> _numbers = JsonMetadataServices.GetEnumConverter<TEnum>(defaults);

        private readonly JsonConverter<TEnum> _names =
            (JsonConverter<TEnum>)new JsonStringEnumConverter<TEnum>().CreateConverter(typeof(TEnum), defaults)!;

        public override TEnum Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            _names.Read(ref reader, typeToConvert, options);

        public override void Write(Utf8JsonWriter writer, TEnum value, JsonSerializerOptions options) =>
            _numbers.Write(writer, value, options);

        public override TEnum ReadAsPropertyName(
            ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            _numbers.ReadAsPropertyName(ref reader, typeToConvert, options);

        public override void WriteAsPropertyName(Utf8JsonWriter writer, TEnum value, JsonSerializerOptions options) =>
            _numbers.WriteAsPropertyName(writer, value, options);
    }
}
