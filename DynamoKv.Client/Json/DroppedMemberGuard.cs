using System.Collections.Concurrent;
using System.Collections.Specialized;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Refuses to serialize an object that has data outside the contract of its declared type.</summary>
/// <remarks>
/// A derived object could be written whole, but would be read back as its base type. Reading it needs a discriminator,
/// which becomes part of the stored format, so the application must choose one.
/// </remarks>
internal static class DroppedMemberGuard
{
    // These describe a collection itself, and follow from its elements or its construction.
    private static readonly HashSet<string> CollectionProperties =
        ["Count", "Capacity", "Comparer", "Keys", "Values", "IsReadOnly", "IsFixedSize", "IsSynchronized", "SyncRoot"];

    public static void Install(JsonTypeInfo declared)
    {
        if (declared is { Kind: JsonTypeInfoKind.Object, Type.IsAbstract: true })
        {
            // The serializer calls this only for a value that it must read, and that has no discriminator.
            declared.CreateObject = () => throw new AbstractTypeException(declared.Type.Name);
        }

        var isCollection = declared.Kind is JsonTypeInfoKind.Enumerable or JsonTypeInfoKind.Dictionary;
        var mayBeDerived =
            declared is { Kind: JsonTypeInfoKind.Object, Type.IsSealed: false, PolymorphismOptions: null };
        if (!(isCollection || mayBeDerived) || Nullable.GetUnderlyingType(declared.Type) is not null)
        {
            return;
        }

        var problems = new ConcurrentDictionary<Type, string?>();
        Func<Type, string?> findProblem =
            isCollection ? FindCollectionMember : actual => FindDerivedMember(declared, actual);
        declared.OnSerializing += value =>
        {
            if (problems.GetOrAdd(value.GetType(), findProblem) is { } problem)
            {
                throw new JsonDataLossException(problem);
            }
        };
    }

    private static string? FindDerivedMember(JsonTypeInfo declared, Type actual)
    {
        var derived = declared.Options.GetTypeInfo(actual);
        var dropped = derived.Properties
            .Where(property => property.Get is not null && !JsonContracts.IsComputed(derived, property))
            .FirstOrDefault(property => JsonContracts.FindProperty(declared, property.Name) is null);
        if (dropped is null || actual == declared.Type)
        {
            return null;
        }

        var baseName = declared.Type.Name;
        var memberName = (dropped.AttributeProvider as MemberInfo)?.Name ?? dropped.Name;
        return $"{actual.Name}.{memberName} would not be stored, because the value is "
            + $"declared as {baseName}. Add [JsonDerivedType(typeof({actual.Name}), \"{actual.Name}\")] to "
            + $"{baseName}, or declare the value as {actual.Name}.";
    }

    private static string? FindCollectionMember(Type actual)
    {
        var isGrouping = actual.GetInterfaces()
            .Any(type => type.IsGenericType && type.GetGenericTypeDefinition() == typeof(IGrouping<,>));
        var name = isGrouping ? "Key"
            : actual.IsAssignableTo(typeof(NameObjectCollectionBase)) ? "Values"
            : actual.GetMembers(BindingFlags.Public | BindingFlags.Instance).FirstOrDefault(IsOwnData)?.Name;
        return name is null
            ? null
            : $"{actual.Name}.{name} would not be stored, because only the elements of a collection are written. "
                + "Use a dictionary or a class that has the collection as a property, or mark it with [JsonIgnore].";
    }

    private static bool IsOwnData(MemberInfo member)
    {
        var holdsData = member switch
        {
            FieldInfo field => !field.FieldType.IsAssignableTo(typeof(Delegate)),
            PropertyInfo property => property.GetIndexParameters().Length == 0
                && (property.CanWrite || PublicDataContract.FindBackingField(property) is not null),
            _ => false,
        };
        var isFrameworkMember = member.DeclaringType!.Namespace?.StartsWith("System.", StringComparison.Ordinal) == true
            || member.DeclaringType.IsDefined(typeof(CompilerGeneratedAttribute));
        return holdsData && !isFrameworkMember && !CollectionProperties.Contains(member.Name)
            && !PublicDataContract.IsIgnored(member, JsonIgnoreCondition.Always)
            && !PublicDataContract.IsIgnored(member, JsonIgnoreCondition.WhenWriting);
    }

    /// <summary>Thrown when a value is read, including the copy that checks a write.</summary>
    internal sealed class AbstractTypeException(string name) : JsonException(
        $"A value that is declared as {name} cannot be read, because {name} is abstract and the JSON does not name "
        + $"the class. Add [JsonDerivedType] with a discriminator to {name}, or declare the value as its class.");
}
