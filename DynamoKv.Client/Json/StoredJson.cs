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

    /// <summary>The stored data. A null holds none, so the baseline stands for it.</summary>
    public JsonElement StoredOrBaseline => Stored.ValueKind == JsonValueKind.Null ? Baseline : Stored;

    public static bool IsContainer(JsonElement value) => value.ValueKind is JsonValueKind.Object or JsonValueKind.Array;

    public bool IsBaseline(JsonElement value) =>
        JsonMarshal.GetRawUtf8Value(Baseline).SequenceEqual(JsonMarshal.GetRawUtf8Value(value));

    public bool IsUnchangedIn(JsonElement changed) =>
        IsBaseline(changed) || (!IsBaseline(Repeat) && !JsonDifferences.Find(Baseline, Repeat, changed).Any());

    /// <summary>Returns the relative path of stored data that the type lacks or cannot read, or null.</summary>
    /// <param name="type">The contract of this part, or null if a converter hides its structure.</param>
    /// <param name="origins">If given, the objects that it follows are skipped, because they keep their data.</param>
    public string? FindUnreadProperty(JsonTypeInfo? type = null, ObjectOrigins? origins = null) =>
        (Stored.ValueKind, Baseline.ValueKind) switch
        {
            (JsonValueKind.Object, JsonValueKind.Object) when !IsReproduced && origins?.IsFollowed(this) != true =>
                FindInObject(type is null ? null : JsonContracts.ResolveDerivedType(type, Baseline), origins),
            (JsonValueKind.Array, JsonValueKind.Array) when !IsReproduced => Stored.EnumerateArray()
                .Zip(Baseline.EnumerateArray(), (stored, baseline) => new StoredJson(stored, baseline, baseline))
                .Select(element => element.FindUnreadProperty(JsonContracts.FindElementType(type), origins))
                .Where(path => path is not null).Select(path => $"[]{path}").FirstOrDefault(),
            _ => null,
        };

    /// <summary>Returns true if the type moves a member of this object, which it does not write, to another one.</summary>
    public bool IsMigrated(JsonTypeInfo? type, JsonProperty member) => type?.Kind == JsonTypeInfoKind.Object
        && JsonReadBack.IsAffectedBy(Stored, type, member.Name, member.Value);

    private string? FindInObject(JsonTypeInfo? type, ObjectOrigins? origins)
    {
        var exact = new Dictionary<string, JsonElement>();
        var ignoringCase = new Dictionary<string, JsonElement>(StringComparer.OrdinalIgnoreCase);
        foreach (var member in Baseline.EnumerateObject())
        {
            exact[member.Name] = ignoringCase[member.Name] = member.Value;
        }

        foreach (var member in Stored.EnumerateObject())
        {
            var (property, memberType) = JsonContracts.FindMember(type, Baseline, member.Name);
            var isUnread = exact.TryGetValue(member.Name, out var read) || ignoringCase.TryGetValue(member.Name, out read)
                ? property is not null && JsonContracts.IsUnreadData(type!, property)
                    && !JsonElement.DeepEquals(member.Value, read)
                : member.Value.ValueKind != JsonValueKind.Null // A type can omit a null that it knows.
                    && !IsMigrated(type, member);
            if (isUnread)
            {
                return $".{member.Name}";
            }

            if (new StoredJson(member.Value, read, read).FindUnreadProperty(memberType, origins) is { } path)
            {
                return $".{member.Name}{path}";
            }
        }

        return null;
    }
}
