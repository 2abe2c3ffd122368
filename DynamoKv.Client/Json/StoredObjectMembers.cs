using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Sorts the members of a stored object or dictionary into those that a type knows and the others.</summary>
internal sealed class StoredObjectMembers
{
    public StoredObjectMembers(JsonTypeInfo type, StoredJson version)
    {
        var shape = type.Kind == JsonTypeInfoKind.Object ? JsonObjectShape.Of(type) : null;
        var baseline = new Dictionary<string, JsonElement>();
        foreach (var member in version.Baseline.EnumerateObject())
        {
            baseline[member.Name] = member.Value;
        }

        // The serializer can change the case of a dictionary key that is an enum or a GUID.
        var baselineKeys = new HashSet<string>(shape is null ? baseline.Keys : [], StringComparer.OrdinalIgnoreCase);
        foreach (var member in version.Stored.EnumerateObject())
        {
            var property = shape?.Find(member.Name);
            var name = property?.Name ?? member.Name;
            if (!baseline.ContainsKey(name) && baselineKeys.TryGetValue(name, out var key))
            {
                name = key;
            }

            if (baseline.TryGetValue(name, out var value))
            {
                Known[name] = (member.Name, new StoredJson(member.Value, value));
            }
            else if (shape is not null && property is null)
            {
                Unknown[member.Name] = member.Value;
            }
        }
    }

    /// <summary>The members that the type writes, by the name that it gives them.</summary>
    public Dictionary<string, (string StoredName, StoredJson Value)> Known { get; } = [];

    /// <summary>The members that the type does not read, in their stored order.</summary>
    public OrderedDictionary<string, JsonElement> Unknown { get; } = [];
}
