using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Keeps a value readable if the type of a member that only the default options restore is unreadable.</summary>
/// <remarks>A stored value that does not fit a readable type throws, or an update would act on a default instead.</remarks>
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
                TypeInfoResolver = options.TypeInfoResolver!.WithAddedModifier(
                    contract => SkipUnreadableMembers(contract, options)),
            });
            return JsonSerializer.Deserialize(json, tolerant.GetTypeInfo(type.Type));
        }
    }

    /// <summary>Returns true if a read may leave a property at its initial value.</summary>
    public static bool MaySkip(JsonPropertyInfo property, JsonSerializerOptions options) =>
        IsRestoredProperty(property) && UnreadableTypes.AreIn(JsonContracts.Find(options, property.PropertyType));

    private static bool IsUnreadable(Exception error) =>
        error is DroppedMemberGuard.AbstractTypeException or NotSupportedException or InvalidOperationException;

    private static void SkipUnreadableMembers(JsonTypeInfo type, JsonSerializerOptions strict)
    {
        foreach (var property in type.Properties.Where(property => MaySkip(property, strict)).ToList())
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
