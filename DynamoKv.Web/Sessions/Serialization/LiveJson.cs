using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Web.Sessions.Serialization;

/// <summary>
/// Serializes the diagnostic data that members exchange for the live view. Unknown properties are ignored so that
/// different versions interoperate. The caller must handle unknown subtypes.
/// </summary>
internal static class LiveJson
{
    public static JsonSerializerOptions Options { get; } = CreateOptions();

    public static ReadOnlyMemory<byte> Serialize<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, Options);

    /// <exception cref="JsonException">The JSON is malformed or null.</exception>
    public static T Deserialize<T>(ReadOnlyMemory<byte> json) =>
        JsonSerializer.Deserialize<T>(json.Span, Options) ?? throw new JsonException($"Expected a value of type {typeof(T).Name}, but found null.");

    private static JsonSerializerOptions CreateOptions()
    {
        var options = new JsonSerializerOptions
        {
            IgnoreReadOnlyProperties = true,
            TypeInfoResolver = new DefaultJsonTypeInfoResolver { Modifiers = { JsonPolymorphism.ConfigureTypeInfo } },
            Converters =
            {
                new NodeIdConverter(), new KeyConverter(), new InstantConverter(), new RingPositionConverter(), new SiblingSetConverter(),
                new VectorClockConverter(), new CausalContextConverter(), new WriteContentConverter(), new ParticipationConverter(),
                new DoubleConverter(),
            },
        };
        options.MakeReadOnly();
        return options;
    }
}
