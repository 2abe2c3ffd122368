using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Extends a type's JSON contract to the public data that the serializer skips by default.</summary>
internal static class PublicDataContract
{
    /// <summary>Adds the public fields, which include the elements of tuples.</summary>
    /// <remarks>
    /// The IncludeFields option would reject a type whose field has the same JSON name as one of its properties.
    /// </remarks>
    public static void AddFields(JsonTypeInfo type)
    {
        var fields = IsPlainObject(type) ? type.Type.GetFields(BindingFlags.Public | BindingFlags.Instance) : [];
        foreach (var field in fields)
        {
            var name = field.GetCustomAttribute<JsonPropertyNameAttribute>()?.Name
                ?? type.Options.PropertyNamingPolicy?.ConvertName(field.Name) ?? field.Name;
            var isTaken = type.Properties.Any(known => name.Equals(known.Name, StringComparison.OrdinalIgnoreCase));
            var isData = !IsIgnored(field, JsonIgnoreCondition.Always)
                && !field.FieldType.IsAssignableTo(typeof(Delegate));
            if (isData && !isTaken)
            {
                type.Properties.Add(CreateProperty(type, field, name));
            }
        }
    }

    /// <summary>Lets the serializer restore private setters and get-only automatic properties.</summary>
    public static void AddSetters(JsonTypeInfo type)
    {
        foreach (var property in IsPlainObject(type) ? type.Properties : [])
        {
            if (JsonContracts.IsComputed(type, property) && property.AttributeProvider is PropertyInfo member
                && !IsIgnored(member, JsonIgnoreCondition.WhenReading)
                && (property.CustomConverter is not null || CanDeserialize(member.PropertyType)))
            {
                property.Set = member.SetMethod is null ? CreateFieldSetter(member) : member.SetValue;
            }
        }
    }

    public static bool IsIgnored(ICustomAttributeProvider? member, JsonIgnoreCondition when) =>
        (member as MemberInfo)?.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition == when;

    /// <summary>Returns the field of an automatic property, or null if the property has its own getter.</summary>
    public static FieldInfo? FindBackingField(PropertyInfo property) =>
        property.GetMethod?.IsDefined(typeof(CompilerGeneratedAttribute)) == true
            ? property.DeclaringType!.GetField(
                $"<{property.Name}>k__BackingField", BindingFlags.NonPublic | BindingFlags.Instance)
            : null;

    // A nullable struct delegates to the contract of the struct.
    private static bool IsPlainObject(JsonTypeInfo type) =>
        type.Kind == JsonTypeInfoKind.Object && Nullable.GetUnderlyingType(type.Type) is null;

    // The serializer would replace an object with a JsonElement, and cannot choose a class for an abstract type.
    private static bool CanDeserialize(Type type) =>
        type != typeof(object)
        && (!type.IsAbstract
            || type.IsAssignableTo(typeof(System.Collections.IEnumerable))
            || type.IsDefined(typeof(JsonDerivedTypeAttribute))
            || type.IsDefined(typeof(JsonConverterAttribute)));

    private static JsonPropertyInfo CreateProperty(JsonTypeInfo type, FieldInfo field, string name)
    {
        var property = type.CreateJsonPropertyInfo(field.FieldType, name);
        (property.AttributeProvider, property.Get, property.Set) = (field, field.GetValue, field.SetValue);
        switch (field.GetCustomAttribute<JsonIgnoreAttribute>()?.Condition)
        {
            case JsonIgnoreCondition.WhenWriting: property.Get = null; break;
            case JsonIgnoreCondition.WhenReading: property.Set = null; break;
            case JsonIgnoreCondition.Never: property.ShouldSerialize = (_, _) => true; break;
            case JsonIgnoreCondition.WhenWritingNull: property.ShouldSerialize = (_, value) => value is not null; break;
            case JsonIgnoreCondition.WhenWritingDefault:
                var unset = Array.CreateInstance(field.FieldType, 1).GetValue(0);
                property.ShouldSerialize = (_, value) => !Equals(value, unset);
                break;
        }

        if (field.GetCustomAttribute<JsonConverterAttribute>() is { } attribute)
        {
            property.CustomConverter = attribute.ConverterType is { } converter
                ? (JsonConverter?)Activator.CreateInstance(converter)
                : attribute.CreateConverter(field.FieldType);
        }

        return property;
    }

    private static Action<object, object?>? CreateFieldSetter(PropertyInfo property)
    {
        if (FindBackingField(property) is not { } field || MayBeView(field.FieldType))
        {
            return null;
        }

        var tryRefill = CreateRefill(field.FieldType);
        return (owner, stored) =>
        {
            if (tryRefill?.Invoke(field.GetValue(owner), stored) != true)
            {
                field.SetValue(owner, stored);
            }
        };
    }

    // A read-only collection often shows another one. Replacing it would hide the application's later changes.
    private static bool MayBeView(Type type) =>
        type.IsAssignableTo(typeof(System.Collections.IEnumerable))
        && (type.IsInterface
            ? FindCollectionInterface(type) is null
            : type.Name.StartsWith("ReadOnly", StringComparison.Ordinal));

    private static Type? FindCollectionInterface(Type type) => type.GetInterfaces().Append(type).FirstOrDefault(
        candidate => candidate.IsGenericType && candidate.GetGenericTypeDefinition() == typeof(ICollection<>));

    private static Func<object?, object?, bool>? CreateRefill(Type type)
    {
        var collection = FindCollectionInterface(type);
        return collection is null || type.IsValueType
            ? null
            : typeof(PublicDataContract).GetMethod(nameof(TryRefill), BindingFlags.NonPublic | BindingFlags.Static)!
                .MakeGenericMethod(collection.GenericTypeArguments).CreateDelegate<Func<object?, object?, bool>>();
    }

    // Replacing the collection would lose its comparer, and detach the views and event handlers that refer to it.
    private static bool TryRefill<TElement>(object? existing, object? stored)
    {
        if (existing is not ICollection<TElement> { IsReadOnly: false } collection)
        {
            return false;
        }

        collection.Clear();
        foreach (var element in (IEnumerable<TElement>?)stored ?? [])
        {
            collection.Add(element);
        }

        return true;
    }
}
