using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>One part of a stored document, and the same part as the application's type sees it.</summary>
/// <param name="Baseline">What the serializer writes for the part if the application changes nothing.</param>
/// <param name="Repeat">A second baseline, which differs from the first in values that change by themselves.</param>
internal readonly record struct StoredJson(JsonElement Stored, JsonElement Baseline, JsonElement Repeat)
{
    /// <summary>True if the type reproduces the stored text exactly, so there is nothing to preserve.</summary>
    public bool IsReproduced => IsBaseline(Stored);

    public bool IsBaseline(JsonElement value) =>
        JsonMarshal.GetRawUtf8Value(Baseline).SequenceEqual(JsonMarshal.GetRawUtf8Value(value));

    public bool IsUnchangedIn(JsonElement changed) =>
        IsBaseline(changed) || (!IsBaseline(Repeat) && !JsonDifferences.Find(Baseline, Repeat, changed).Any());

    /// <summary>Returns the relative path of a stored property that the baseline lacks, or null.</summary>
    public string? FindUnknownProperty() => (Stored.ValueKind, Baseline.ValueKind) switch
    {
        _ when IsReproduced => null,
        (JsonValueKind.Object, JsonValueKind.Object) => FindInObject(),
        (JsonValueKind.Array, JsonValueKind.Array) => Stored.EnumerateArray()
            .Zip(Baseline.EnumerateArray(), (stored, baseline) => new StoredJson(stored, baseline, baseline))
            .Select(element => element.FindUnknownProperty())
            .Where(path => path is not null).Select(path => $"[]{path}").FirstOrDefault(),
        _ => null,
    };

    /// <summary>Returns the relative path of stored data that the type has a property for but cannot read.</summary>
    public string? FindUnreadProperty(JsonTypeInfo? declared)
    {
        if (declared?.Kind != JsonTypeInfoKind.Object || IsReproduced
            || (Stored.ValueKind, Baseline.ValueKind) is not (JsonValueKind.Object, JsonValueKind.Object))
        {
            return null;
        }

        var type = JsonContracts.ResolveDerivedType(declared, Baseline);
        foreach (var (name, (_, value)) in new StoredObjectMembers(type, this).Known)
        {
            var (property, memberType) = JsonContracts.FindMember(type, Baseline, name);
            var isUnread = property is not null && JsonObjectShape.IsUnreadData(type, property)
                && !JsonElement.DeepEquals(value.Stored, value.Baseline);
            if ((isUnread ? "" : value.FindUnreadProperty(memberType)) is { } path)
            {
                return $".{name}{path}";
            }
        }

        return null;
    }

    private string? FindInObject()
    {
        var exact = new Dictionary<string, JsonElement>();
        var ignoringCase = new Dictionary<string, JsonElement>(StringComparer.OrdinalIgnoreCase);
        foreach (var member in Baseline.EnumerateObject())
        {
            exact[member.Name] = ignoringCase[member.Name] = member.Value;
        }

        // A type can omit a null, so a null that the baseline lacks may still be a known property.
        foreach (var member in Stored.EnumerateObject().Where(member => member.Value.ValueKind != JsonValueKind.Null))
        {
            var isKnown = exact.TryGetValue(member.Name, out var known)
                || ignoringCase.TryGetValue(member.Name, out known);
            if ((isKnown ? new StoredJson(member.Value, known, known).FindUnknownProperty() : "") is { } path)
            {
                return $".{member.Name}{path}";
            }
        }

        return null;
    }
}
