using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Finds the contracts of a type's parts. Null means that a converter hides the part.</summary>
internal static class JsonContracts
{
    private static readonly ConditionalWeakTable<JsonPropertyInfo, JsonSerializerOptions> ConvertedOptions = [];

    public static JsonTypeInfo? Find(JsonSerializerOptions options, Type type) =>
        options.TryGetTypeInfo(Nullable.GetUnderlyingType(type) ?? type, out var contract) ? contract : null;

    /// <summary>Finds a property as a read does. Returns null if the type lacks the name, or ignores it.</summary>
    public static JsonPropertyInfo? FindProperty(JsonTypeInfo type, string storedName)
    {
        var names = type.Options.PropertyNameCaseInsensitive ? StringComparer.OrdinalIgnoreCase : StringComparer.Ordinal;
        return type.Properties.FirstOrDefault(property => names.Equals(property.Name, storedName)
            && property is not ({ Get: null, Set: null } or { IsExtensionData: true }));
    }

    /// <summary>Returns the property that a member of an object is, if any, and the contract of its value.</summary>
    public static (JsonPropertyInfo? Property, JsonTypeInfo? Type) FindMember(
        JsonTypeInfo? declared, JsonElement owner, string name)
    {
        if (declared?.Kind != JsonTypeInfoKind.Object)
        {
            return (null, FindElementType(declared));
        }

        var property = FindProperty(ResolveDerivedType(declared, owner), name);
        return (property, property is { CustomConverter: null } ? Find(property.Options, property.PropertyType) : null);
    }

    /// <summary>Returns a contract that reads a property's value with the property's own converter.</summary>
    public static JsonTypeInfo? FindConverted(JsonPropertyInfo? property)
    {
        if (property?.CustomConverter is null)
        {
            return null;
        }

        var options = ConvertedOptions.GetValue(property, static converted =>
        {
            var copy = new JsonSerializerOptions(converted.Options);
            copy.Converters.Insert(0, converted.CustomConverter!);
            copy.MakeReadOnly();
            return copy;
        });
        return options.TryGetTypeInfo(property.PropertyType, out var contract) ? contract : null;
    }

    public static JsonTypeInfo? FindElementType(JsonTypeInfo? collection) =>
        collection is not null
        && (collection.ElementType ?? StackOrderReader.FindElementType(collection)) is { } element
            ? Find(collection.Options, element)
            : null;

    /// <summary>Returns the contract that an object's type discriminator selects.</summary>
    public static JsonTypeInfo ResolveDerivedType(JsonTypeInfo declared, JsonElement value)
    {
        if (declared.PolymorphismOptions is not { } polymorphism
            || !value.TryGetProperty(polymorphism.TypeDiscriminatorPropertyName, out var discriminator))
        {
            return declared;
        }

        return polymorphism.DerivedTypes
            .Where(derived => Convert.ToString(derived.TypeDiscriminator, CultureInfo.InvariantCulture)
                == discriminator.ToString())
            .Select(derived => Find(declared.Options, derived.DerivedType))
            .FirstOrDefault() ?? declared;
    }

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

    public static bool IsNeverWritten(JsonPropertyInfo property) =>
        property.Get is null || PublicDataContract.IsIgnored(property.AttributeProvider, JsonIgnoreCondition.WhenWriting);

    /// <summary>Returns true if the serializer does not read a property that has a setter or its own field.</summary>
    public static bool IsUnreadData(JsonTypeInfo type, JsonPropertyInfo property) =>
        IsComputed(type, property) && property.AttributeProvider is PropertyInfo member
        && (member.CanWrite || PublicDataContract.FindBackingField(member) is not null);
}
