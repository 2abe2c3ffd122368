using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Client.Json;

/// <summary>The converters of the default options. They yield to any that an application adds to a copy.</summary>
internal sealed class DefaultConverters : JsonConverterFactory
{
    private static readonly JsonConverter[] Own =
        [new BigIntegerJsonConverter(), new StringBuilderJsonConverter(), new EnumNameReader(), new StackOrderReader()];

    /// <summary>Returns true for the default options, and for a copy of them.</summary>
    public static bool AreIn(JsonSerializerOptions options) => options.Converters.Any(one => one is DefaultConverters);

    public override bool CanConvert(Type typeToConvert) => Own.Any(converter => converter.CanConvert(typeToConvert));

    public override JsonConverter? CreateConverter(Type typeToConvert, JsonSerializerOptions options)
    {
        var converter = options.Converters.Where(one => one is not DefaultConverters).Concat(Own)
            .First(one => one.CanConvert(typeToConvert));
        return converter is JsonConverterFactory factory ? factory.CreateConverter(typeToConvert, options) : converter;
    }
}
