using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DynamoKv.Client.Json;

namespace DynamoKv.Client;

/// <summary>The JSON options that apply if the application sets none.</summary>
public static class DynamoKvJson
{
    private static readonly Lazy<JsonSerializerOptions> Shared = new(Create);

    /// <summary>
    /// The web defaults, extended to public fields, private setters and get-only automatic properties. With these
    /// options or a copy of them, the client refuses a write that would not read back as the same JSON. To add a
    /// converter, start from <c>new JsonSerializerOptions(DynamoKvJson.DefaultOptions)</c>.
    /// </summary>
    /// <exception cref="InvalidOperationException">Reflection-based serialization is turned off.</exception>
    public static JsonSerializerOptions DefaultOptions => Shared.Value;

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
            Converters = { new DefaultConverters() },
        };
        options.MakeReadOnly();
        return options;
    }
}
