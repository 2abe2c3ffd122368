using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>A part of a stored document that can list the values that its type does not show.</summary>
/// <param name="Type">The contract of the part, or null if a converter hides its structure.</param>
/// <param name="Path">The part's location, without the positions of list elements.</param>
/// <param name="DiscardsUnknown">True if the update drops unknown properties.</param>
/// <param name="WritesMigrated">True if the update writes the new form of each value that a migration changed.</param>
internal sealed record StoredPart(
    StoredJson Value, JsonTypeInfo? Type, string Path, bool DiscardsUnknown, bool WritesMigrated)
{
    /// <summary>The contract of the part's elements, or null if the part is not a list.</summary>
    public JsonTypeInfo? ElementType => Has(JsonValueKind.Array) ? JsonContracts.FindElementType(Type) : null;

    /// <summary>The contract of the stored object or dictionary, or null if the part is neither.</summary>
    public JsonTypeInfo? ObjectType =>
        Has(JsonValueKind.Object) && Type?.Kind is JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary
            ? JsonContracts.ResolveDerivedType(Type, Value.Baseline)
            : null;

    private JsonPropertyInfo? Property { get; init; }

    private bool IsInMigratedObject { get; init; }

    public StoredPart GetElement(StoredJson element) =>
        new(element, ElementType, $"{Path}[]", DiscardsUnknown, WritesMigrated);

    /// <summary>Returns the members that the type reads. A missing or null member stands for its baseline.</summary>
    public Dictionary<string, StoredPart> GetMembers()
    {
        var type = ObjectType!;
        var known = new StoredObjectMembers(type, Value).Known;
        var isMigrated = IsInMigratedObject || (WritesMigrated && IsMigrated(type, known.Values));
        var members = new Dictionary<string, StoredPart>();
        foreach (var member in Value.Baseline.EnumerateObject())
        {
            var (property, memberType) = JsonContracts.FindMember(type, Value.Baseline, member.Name);
            var value = known.TryGetValue(member.Name, out var stored)
                ? stored.Value with { Stored = stored.Value.StoredOrBaseline }
                : new StoredJson(member.Value, member.Value, member.Value);
            if (property is null || !JsonContracts.IsComputed(type, property))
            {
                members[member.Name] = new(value, memberType, $"{Path}.{member.Name}", DiscardsUnknown, WritesMigrated)
                {
                    Property = property,
                    IsInMigratedObject = isMigrated,
                };
            }
        }

        return members;
    }

    /// <summary>Returns the leaves of the part. Parts that read the same return them in the same order.</summary>
    public IEnumerable<StoredLeaf> GetLeaves()
    {
        if (ObjectType is not null)
        {
            return GetMembers().Values.SelectMany(member => member.GetLeaves());
        }

        return ElementType is { } elementType
            ? Value.Stored.EnumerateArray().SelectMany(element => ReadAlone(element, elementType).GetLeaves())
            : [new StoredLeaf(Path, Value.Baseline.GetRawText(), FindHiddenValue())];
    }

    private bool Has(JsonValueKind kind) => Value.Stored.ValueKind == kind && Value.Baseline.ValueKind == kind;

    private StoredPart ReadAlone(JsonElement element, JsonTypeInfo type)
    {
        var baseline = Value.IsReproduced ? element : JsonReadBack.TryRead(element, type) ?? element;
        return GetElement(new(element, baseline, baseline));
    }

    // A constructor or setter that migrates shows itself when one member's stored form gives the others their meaning.
    private bool IsMigrated(JsonTypeInfo type, IEnumerable<(string StoredName, StoredJson Value)> members) =>
        type.OnDeserialized is not null
        || members.Any(member => !member.Value.IsReproduced
            && JsonReadBack.DependsOnStoredForm(Value, type, member.StoredName, member.Value.Baseline));

    private JsonElement? FindHiddenValue()
    {
        if (Value.IsReproduced || (DiscardsUnknown && Value.FindUnreadProperty() is not null))
        {
            return null;
        }

        var type = Type ?? JsonContracts.FindConverted(Property);
        return IsInMigratedObject && type is not null && !JsonReadBack.ReadsAs(Value.Stored, type, Value.Baseline)
            ? null
            : JsonSpellings.FindHiddenValue(Value, type);
    }
}
