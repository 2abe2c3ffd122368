using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Finds the contracts of a type's parts. Null means that a converter hides the part.</summary>
internal static class JsonContracts
{
    /// <summary>Returns the contract of a type under the same options as another contract.</summary>
    public static JsonTypeInfo? Find(JsonTypeInfo neighbor, Type type) => Find(neighbor.Options, type);

    /// <summary>Returns the property that a member of an object is, if any, and the contract of its value.</summary>
    public static (JsonPropertyInfo? Property, JsonTypeInfo? Type) FindMember(
        JsonTypeInfo? declared, JsonElement owner, string name)
    {
        if (declared?.Kind != JsonTypeInfoKind.Object)
        {
            return (null, FindElementType(declared));
        }

        var property = JsonObjectShape.Of(ResolveDerivedType(declared, owner)).Find(name);
        return (property, property is { CustomConverter: null } ? Find(property.Options, property.PropertyType) : null);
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
            .Select(derived => Find(declared, derived.DerivedType))
            .FirstOrDefault() ?? declared;
    }

    /// <summary>Returns what the serializer writes after it has read a stored value.</summary>
    public static JsonElement RoundTrip(JsonTypeInfo type, JsonElement stored) =>
        JsonSerializer.SerializeToElement(TolerantReader.Read(JsonMarshal.GetRawUtf8Value(stored), type), type);

    private static JsonTypeInfo? Find(JsonSerializerOptions options, Type type) =>
        options.TryGetTypeInfo(Nullable.GetUnderlyingType(type) ?? type, out var contract) ? contract : null;
}
