using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>The options that apply if the application gives none: the web defaults, without their losses.</summary>
internal static class DefaultJsonOptions
{
    private static readonly Lazy<JsonSerializerOptions> Shared = new(Create);

    /// <exception cref="InvalidOperationException">Reflection-based serialization is turned off.</exception>
    public static JsonSerializerOptions Instance => Shared.Value;

    private static JsonSerializerOptions Create()
    {
        if (!JsonSerializer.IsReflectionEnabledByDefault)
        {
            throw new InvalidOperationException(
                "Reflection-based serialization is turned off. Pass a JsonTypeInfo<T> from a JsonSerializerContext, "
                + "or set DynamoKvClientOptions.SerializerOptions to the options of that context.");
        }

        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            TypeInfoResolver = new DefaultJsonTypeInfoResolver
            {
                Modifiers = { PublicDataContract.AddFields, PublicDataContract.AddSetters, DroppedMemberGuard.Install },
            },
            Converters =
            {
                new BigIntegerJsonConverter(), new StringBuilderJsonConverter(),
                new EnumNameReader(), new StackOrderReader(),
            },
        };
        options.MakeReadOnly();
        return options;
    }
}
