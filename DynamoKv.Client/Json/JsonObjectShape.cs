using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Finds the properties of a contract by their stored names, as the serializer does when it reads.</summary>
internal sealed class JsonObjectShape
{
    private static readonly ConditionalWeakTable<JsonTypeInfo, JsonObjectShape> Shapes = [];

    private readonly Dictionary<string, JsonPropertyInfo> _propertiesByName;

    private JsonObjectShape(JsonTypeInfo type)
    {
        _propertiesByName = new(type.Options.PropertyNameCaseInsensitive ? StringComparer.OrdinalIgnoreCase : null);
        foreach (var property in type.Properties)
        {
            var isIgnored = property is { Get: null, Set: null };
            if (!isIgnored && !property.IsExtensionData)
            {
                _propertiesByName.TryAdd(property.Name, property);
            }
        }
    }

    public static JsonObjectShape Of(JsonTypeInfo type) => Shapes.GetValue(type, static type => new(type));

    /// <summary>Returns true if the serializer writes a property, but does not read it.</summary>
    public static bool IsComputed(JsonTypeInfo type, JsonPropertyInfo property)
    {
        var creation = property.ObjectCreationHandling
            ?? type.PreferredPropertyObjectCreationHandling
            ?? type.Options.PreferredObjectCreationHandling;
        var isPopulated = creation == JsonObjectCreationHandling.Populate
            && !property.PropertyType.IsValueType && property.PropertyType != typeof(string);
        return property is { Get: not null, Set: null, AssociatedParameter: null } && !isPopulated;
    }

    /// <summary>Returns true if the serializer does not read a property that has a setter or its own field.</summary>
    public static bool IsUnreadData(JsonTypeInfo type, JsonPropertyInfo property) =>
        IsComputed(type, property) && property.AttributeProvider is PropertyInfo member
        && (member.CanWrite || PublicDataContract.FindBackingField(member) is not null);

    public static string GetMemberName(JsonPropertyInfo property) =>
        (property.AttributeProvider as MemberInfo)?.Name ?? property.Name;

    /// <summary>Returns null if the type does not know the name, or ignores it.</summary>
    public JsonPropertyInfo? Find(string storedName) => _propertiesByName.GetValueOrDefault(storedName);
}
