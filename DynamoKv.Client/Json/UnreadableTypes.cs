using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Finds the types that the serializer can never create, whatever the stored value is.</summary>
internal static class UnreadableTypes
{
    /// <summary>Returns true if a type, or one of the parts that a read must create, is such a type.</summary>
    public static bool AreIn(JsonTypeInfo? type) => AreIn(type, []);

    private static bool AreIn(JsonTypeInfo? type, HashSet<Type> visited) =>
        type is not null && visited.Add(type.Type)
        && (IsUnreadable(type) || GetParts(type).Any(part => AreIn(part, visited)));

    private static bool IsUnreadable(JsonTypeInfo type) => type.Kind switch
    {
        JsonTypeInfoKind.Object when type.Type.IsAbstract =>
            type.PolymorphismOptions?.DerivedTypes.Any(derived => derived.TypeDiscriminator is not null) != true,
        JsonTypeInfoKind.Object => type.CreateObject is null && !HasUsableConstructor(type),
        JsonTypeInfoKind.Enumerable => IsUnsupported("[]", type),
        JsonTypeInfoKind.Dictionary => IsUnsupported("{}", type),
        _ => false,
    };

    private static bool HasUsableConstructor(JsonTypeInfo type) =>
        type.ConstructorAttributeProvider is ConstructorInfo constructor
        && constructor.GetParameters().Length <= type.Properties.Count(one => one.AssociatedParameter is not null);

    // A collection's contract does not say whether the serializer can create it.
    private static bool IsUnsupported(string emptyCollection, JsonTypeInfo type)
    {
        try
        {
            JsonSerializer.Deserialize(emptyCollection, type);
            return false;
        }
        catch (NotSupportedException)
        {
            return true;
        }
    }

    private static IEnumerable<JsonTypeInfo?> GetParts(JsonTypeInfo type) =>
    [
        JsonContracts.FindElementType(type),
        .. from derived in type.PolymorphismOptions?.DerivedTypes ?? []
           select JsonContracts.Find(type.Options, derived.DerivedType),
        .. from property in type.Properties
           where property.CustomConverter is null && (property.Set ?? (object?)property.AssociatedParameter) is not null
           select JsonContracts.Find(type.Options, property.PropertyType),
    ];
}
