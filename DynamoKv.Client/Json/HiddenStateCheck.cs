using System.Collections.Concurrent;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Detects a stored value that reading cannot restore, because its property shows a private field.</summary>
/// <remarks>
/// A property without a setter is usually computed from the others. It can hold data of its own only if its type has a
/// private field that nothing restores, so only such types are read back and compared. Applies to the default options.
/// </remarks>
internal static class HiddenStateCheck
{
    private const BindingFlags PrivateFields =
        BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<JsonTypeInfo, JsonPropertyInfo[]> ExposingProperties = new();
    private static readonly ConcurrentDictionary<JsonTypeInfo, bool> AffectedTypes = new();

    /// <summary>Returns the properties that may show the type's unrestored private fields.</summary>
    public static JsonPropertyInfo[] GetExposingProperties(JsonTypeInfo type) =>
        ExposingProperties.GetOrAdd(type, static type => HasUnrestoredField(type)
            ? [.. type.Properties.Where(property => JsonObjectShape.IsComputed(type, property))]
            : []);

    /// <summary>Returns true if a type, or any type inside it, has such a property.</summary>
    public static bool Applies(JsonTypeInfo type) => AffectedTypes.GetOrAdd(type, static type => Reaches(type, []));

    /// <exception cref="JsonDataLossException">Reading the JSON as this type would change a value.</exception>
    public static void Verify(JsonTypeInfo? type, JsonElement stored)
    {
        if (type is null || !Applies(type))
        {
            return;
        }

        if (type.Kind == JsonTypeInfoKind.Object && stored.ValueKind == JsonValueKind.Object)
        {
            VerifyObject(type, stored);
            return;
        }

        var elements = stored.ValueKind switch
        {
            JsonValueKind.Array => stored.EnumerateArray(),
            JsonValueKind.Object => stored.EnumerateObject().Select(entry => entry.Value),
            _ => [],
        };
        foreach (var element in elements)
        {
            Verify(JsonContracts.FindElementType(type), element);
        }
    }

    private static void VerifyObject(JsonTypeInfo declared, JsonElement stored)
    {
        var type = JsonContracts.ResolveDerivedType(declared, stored);
        var exposing = GetExposingProperties(type);
        var restored = exposing.Length == 0 ? default : JsonContracts.RoundTrip(declared, stored);
        foreach (var member in stored.EnumerateObject())
        {
            if (JsonObjectShape.Of(type).Find(member.Name) is not { } property)
            {
                continue;
            }

            if (!JsonObjectShape.IsComputed(type, property))
            {
                Verify(JsonContracts.FindPropertyType(property), member.Value);
            }
            else if (exposing.Contains(property) && !IsRestored(member.Value, restored, property.Name))
            {
                throw new JsonDataLossException(
                    $"{type.Type.Name}.{JsonObjectShape.GetMemberName(property)} would lose its value when it is read, "
                    + "because it has no setter. Give it a setter, which can be private, or a constructor parameter. "
                    + "If it need not be stored, mark it with [JsonIgnore].");
            }
        }
    }

    private static bool IsRestored(JsonElement stored, JsonElement owner, string name) =>
        owner.TryGetProperty(name, out var restored)
            ? JsonElement.DeepEquals(stored, restored)
            : stored.ValueKind == JsonValueKind.Null;

    private static bool Reaches(JsonTypeInfo? type, HashSet<JsonTypeInfo> visited)
    {
        if (type is null || !visited.Add(type))
        {
            return false;
        }

        var derived = type.PolymorphismOptions?.DerivedTypes ?? [];
        var inner = type.Properties
            .Where(property => property.Get is not null && !JsonObjectShape.IsComputed(type, property))
            .Select(JsonContracts.FindPropertyType)
            .Concat(derived.Select(one => JsonContracts.Find(type, one.DerivedType)))
            .Append(JsonContracts.FindElementType(type));
        return GetExposingProperties(type).Length > 0 || inner.Any(other => Reaches(other, visited));
    }

    // A field that is named after a restored or ignored member is assumed to be that member's storage.
    private static bool HasUnrestoredField(JsonTypeInfo type)
    {
        var handled = type.Properties.Where(property => !JsonObjectShape.IsComputed(type, property))
            .Select(property => GetBareName(JsonObjectShape.GetMemberName(property)))
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        for (var level = type.Type; type.Kind == JsonTypeInfoKind.Object && level is not null; level = level.BaseType)
        {
            if (level.GetFields(PrivateFields).Any(field =>
                !field.FieldType.IsAssignableTo(typeof(Delegate)) && !handled.Contains(GetBareName(field.Name))))
            {
                return true;
            }
        }

        return false;
    }

    // Turns "<Count>k__BackingField", "m_count" and "_count" into the name of the member.
    private static string GetBareName(string name) => name switch
    {
        ['<', ..] => name[1..name.IndexOf('>', StringComparison.Ordinal)],
        ['m', '_', ..] => name[2..],
        _ => name.TrimStart('_'),
    };
}
