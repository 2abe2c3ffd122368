using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Sorts the members of a stored object or dictionary into those that a type knows and the others.</summary>
internal sealed class StoredObjectMembers
{
    private static readonly JsonElement Null = JsonElement.Parse("null");

    public StoredObjectMembers(JsonTypeInfo type, StoredJson version)
    {
        var isObject = type.Kind == JsonTypeInfoKind.Object;
        var baseline = ByName(version.Baseline);
        var repeat = version.Repeat.ValueKind == JsonValueKind.Object ? ByName(version.Repeat) : baseline;

        // The serializer can change the case of a dictionary key that is an enum or a GUID.
        var baselineKeys = new HashSet<string>(isObject ? [] : baseline.Keys, StringComparer.OrdinalIgnoreCase);
        foreach (var member in version.Stored.EnumerateObject())
        {
            var property = JsonContracts.FindProperty(type, member.Name);
            var name = property?.Name ?? member.Name;
            if (!baseline.ContainsKey(name) && baselineKeys.TryGetValue(name, out var key))
            {
                name = key;
            }

            if (baseline.TryGetValue(name, out var value))
            {
                Known[name] = (member.Name, new StoredJson(member.Value, value, repeat.GetValueOrDefault(name, value)));
            }
            else if (version.IsMigrated(type, member))
            {
                continue; // The value is now in a member that the type writes.
            }
            else if (isObject && property is null)
            {
                Unknown[member.Name] = member.Value;
            }
            else if (property is not null && (JsonContracts.IsNeverWritten(property)
                || JsonContracts.IsUnreadData(type, property) || HidesValue(property, member.Value)))
            {
                Unknown[property.Name] = member.Value; // The type knows the name, but cannot pass the value on.
            }
        }
    }

    /// <summary>The members that the type writes, by the name that it gives them.</summary>
    public Dictionary<string, (string StoredName, StoredJson Value)> Known { get; } = [];

    /// <summary>The members that the type does not read, in their stored order.</summary>
    public OrderedDictionary<string, JsonElement> Unknown { get; } = [];

    /// <summary>Returns the value of an unknown member. A missing member holds no more data than a null.</summary>
    public JsonElement GetUnknown(string name) => Unknown.GetValueOrDefault(name, Null);

    // A converter can read a value that it does not know as the default, which the serializer then omits.
    private static bool HidesValue(JsonPropertyInfo property, JsonElement stored) =>
        stored.ValueKind is JsonValueKind.String or JsonValueKind.Number
        && (JsonContracts.FindConverted(property) ?? JsonContracts.Find(property.Options, property.PropertyType))
            is { } type
        && JsonReadBack.TryRead(stored, type) is { } read
        && JsonSpellings.FindHiddenValue(new(stored, read, read), type) is not null;

    private static Dictionary<string, JsonElement> ByName(JsonElement value) => value.EnumerateObject()
        .Reverse().DistinctBy(member => member.Name).ToDictionary(member => member.Name, member => member.Value);
}
