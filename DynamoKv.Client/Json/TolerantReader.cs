using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Keeps a value readable if a member that only the default options restore cannot be deserialized.</summary>
internal static class TolerantReader
{
    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonSerializerOptions> TolerantOptions = [];

    public static object? Read(ReadOnlySpan<byte> json, JsonTypeInfo type)
    {
        try
        {
            return JsonSerializer.Deserialize(json, type);
        }
        catch (Exception error) when (IsUnreadable(error) && DefaultConverters.AreIn(type.Options))
        {
            var tolerant = TolerantOptions.GetValue(type.Options, static options => new(options)
            {
                TypeInfoResolver = options.TypeInfoResolver!.WithAddedModifier(SkipUnreadableMembers),
            });
            return JsonSerializer.Deserialize(json, tolerant.GetTypeInfo(type.Type));
        }
    }

    private static bool IsUnreadable(Exception error) =>
        error is (JsonException or NotSupportedException or InvalidOperationException) and not JsonDataLossException;

    private static void SkipUnreadableMembers(JsonTypeInfo type)
    {
        foreach (var property in type.Properties.Where(IsRestoredProperty).ToList())
        {
            var tolerant = type.CreateJsonPropertyInfo(typeof(JsonElement), property.Name);
            tolerant.Set = (owner, stored) =>
            {
                try
                {
                    property.Set!(owner, ((JsonElement)stored!).Deserialize(property.PropertyType, type.Options));
                }
                catch (Exception error) when (IsUnreadable(error))
                {
                    // The property keeps its initial value, as with the serializer's own defaults.
                }
            };
            type.Properties[type.Properties.IndexOf(property)] = tolerant;
        }
    }

    private static bool IsRestoredProperty(JsonPropertyInfo property) =>
        property is { Set: not null, CustomConverter: null, AssociatedParameter: null, IsExtensionData: false }
        && property.AttributeProvider is PropertyInfo { SetMethod: null or { IsPublic: false } };
}
