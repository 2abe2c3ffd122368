using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Writes an updated document, and keeps the stored form of its unchanged parts.</summary>
/// <remarks>
/// This is a three-way merge of the stored JSON, its baseline, and the serializer's output after the change. There is
/// one stored version per sibling.
/// </remarks>
/// <param name="origins">Where the nested objects came from, or null if that does not matter.</param>
/// <param name="readsAlone">
/// True to keep only the stored values that, read alone, equal the changed ones. A type that migrates a document while
/// reading it needs this, because its baseline of one value depends on other values.
/// </param>
internal sealed class UnchangedJsonWriter(
    Utf8JsonWriter writer, string typeName, ObjectOrigins? origins, bool discardsUnknown, bool readsAlone)
{
    private const string SiblingsDisagree = "the key's siblings disagree about it";

    /// <exception cref="JsonDataLossException">An unknown property can be neither kept nor discarded.</exception>
    public void WriteDocument(JsonTypeInfo? type, List<StoredJson> versions, JsonElement changed)
    {
        if (origins?.LostProperty is { } lost)
        {
            throw CreateLossError(lost, "its object was either replaced or changed as a copy");
        }

        Write(type, versions, changed, "$");
    }

    /// <param name="type">The contract of this part, or null if a converter hides its structure.</param>
    /// <param name="path">The part's location, for error messages.</param>
    private void Write(JsonTypeInfo? type, List<StoredJson> inPlace, JsonElement changed, string path)
    {
        var versions = origins?.Choose(inPlace, changed) ?? inPlace;
        var isReproduced = versions.TrueForAll(version => version.IsReproduced);
        var sameKind = versions.FindAll(version => !isReproduced
            && version.Stored.ValueKind == changed.ValueKind && version.Baseline.ValueKind == changed.ValueKind);
        if (isReproduced && origins?.HasOriginInside(changed) != true)
        {
            WriteText(changed);
        }
        else if (type?.Kind is JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary
            && changed.ValueKind == JsonValueKind.Object)
        {
            WriteObject(type, sameKind, changed, path);
        }
        else if (type is not null && changed.ValueKind == JsonValueKind.Array
            && JsonContracts.FindElementType(type) is { } elementType)
        {
            WriteList(elementType, sameKind, changed, path);
        }
        else
        {
            WriteWhole(type, versions, changed, path);
        }
    }

    private void WriteObject(JsonTypeInfo declared, List<StoredJson> versions, JsonElement changed, string path)
    {
        // An object of another derived type has replaced the stored object, and inherits nothing from it.
        var type = JsonContracts.ResolveDerivedType(declared, changed);
        var stored = versions.Where(version => JsonContracts.ResolveDerivedType(declared, version.Baseline) == type)
            .Select(version => new StoredObjectMembers(type, version)).ToList();
        var unknown = discardsUnknown ? [] : GetAgreedUnknownMembers(stored, changed, path);
        unknown.RemoveAll(member => JsonReadBack.IsAffectedBy(changed, type, member.Key, member.Value));

        // The serializer accepts metadata, such as a type discriminator, only at the start of an object.
        writer.WriteStartObject();
        unknown.FindAll(member => member.Key.StartsWith('$')).ForEach(WriteUnknownMember);
        foreach (var member in changed.EnumerateObject())
        {
            WriteKnownMember(type, stored, changed, member, path);
        }

        unknown.FindAll(member => !member.Key.StartsWith('$')).ForEach(WriteUnknownMember);
        writer.WriteEndObject();
    }

    private void WriteKnownMember(
        JsonTypeInfo owner, List<StoredObjectMembers> stored, JsonElement changed, JsonProperty member, string path)
    {
        var name = member.Name;
        var known = stored.Where(one => one.Known.ContainsKey(name)).Select(one => one.Known[name]).ToList();
        var versions = known.ConvertAll(version => version.Value);
        var (property, type) = JsonContracts.FindMember(owner, changed, name);
        if (!discardsUnknown && property is not null && IsDisputedAndUnread(owner, property, versions, member.Value))
        {
            throw CreateLossError($"{path}.{name}", SiblingsDisagree);
        }

        writer.WritePropertyName(known.Count > 0 ? known[0].StoredName : name);
        if (property is null || !JsonContracts.IsComputed(owner, property))
        {
            WriteReadMember(property, type, versions, member.Value, $"{path}.{name}");
        }
        else if (versions.FindIndex(version => version.IsUnchangedIn(member.Value)) is >= 0 and var unchanged)
        {
            WriteText(versions[unchanged].Stored);
        }
        else if (!discardsUnknown && JsonContracts.IsUnreadData(owner, property)
            && member.Value.ValueKind is JsonValueKind.Object or JsonValueKind.Array
            && versions.Exists(version => !JsonElement.DeepEquals(version.StoredOrBaseline, version.Baseline)))
        {
            throw new JsonDataLossException(
                $"The update would overwrite the stored value at {path}.{name}, which {typeName} cannot read with "
                + "these options. Start the options from DynamoKvJson.DefaultOptions, or add a public setter.");
        }
        else
        {
            WriteText(member.Value);
        }
    }

    // The merge function saw the same initial value in each sibling, so it cannot have chosen between them.
    private static bool IsDisputedAndUnread(
        JsonTypeInfo owner, JsonPropertyInfo property, List<StoredJson> versions, JsonElement changed) =>
        versions is [var first, _, ..] && first.IsBaseline(changed)
        && versions.Exists(other => !JsonElement.DeepEquals(other.StoredOrBaseline, first.StoredOrBaseline))
        && versions.TrueForAll(other => first.IsBaseline(other.Baseline) && first.IsBaseline(other.Repeat))
        && (JsonContracts.IsUnreadData(owner, property) || TolerantReader.MaySkip(property, property.Options));

    private void WriteReadMember(
        JsonPropertyInfo? property, JsonTypeInfo? type, List<StoredJson> versions, JsonElement changed, string path)
    {
        if (readsAlone && property is not null && TolerantReader.MaySkip(property, property.Options))
        {
            // The function may have seen the initial value, so only the baseline shows whether it changed anything.
            new UnchangedJsonWriter(writer, typeName, origins, discardsUnknown, readsAlone: false)
                .Write(type, versions, changed, path);
        }
        else
        {
            Write(readsAlone ? type ?? JsonContracts.FindConverted(property) : type, versions, changed, path);
        }
    }

    private void WriteUnknownMember(KeyValuePair<string, JsonElement> member)
    {
        writer.WritePropertyName(member.Key);
        WriteText(member.Value);
    }

    // The application's merge function never saw these members, so it cannot have chosen between them.
    private List<KeyValuePair<string, JsonElement>> GetAgreedUnknownMembers(
        List<StoredObjectMembers> siblings, JsonElement changed, string path)
    {
        foreach (var (left, right) in siblings.Zip(siblings.Skip(1)))
        {
            var disputed = left.Unknown.Keys.Union(right.Unknown.Keys)
                .FirstOrDefault(name => !JsonElement.DeepEquals(left.GetUnknown(name), right.GetUnknown(name)));
            if (disputed is not null)
            {
                throw CreateLossError($"{path}.{disputed}", SiblingsDisagree);
            }
        }

        var written = changed.EnumerateObject().Select(member => member.Name).ToHashSet();
        return [.. siblings.FirstOrDefault()?.Unknown.Where(member => !written.Contains(member.Key)) ?? []];
    }

    private void WriteList(JsonTypeInfo elementType, List<StoredJson> versions, JsonElement changed, string path)
    {
        if (!discardsUnknown && !readsAlone && versions is [var only] && only.IsBaseline(changed))
        {
            WriteText(only.Stored);
            return;
        }

        var lists = versions.ConvertAll(version => new StoredListElements(elementType, version.Stored, changed));
        var elementPath = $"{path}[]";
        writer.WriteStartArray();
        foreach (var (position, element) in changed.EnumerateArray().Index())
        {
            Write(elementType, StoredListElements.GetOrigins(lists, position), element, elementPath);
        }

        writer.WriteEndArray();
        var unmatched = lists.Select(list => list.FindUnmatchedProperty(origins)).OfType<string>();
        if (!discardsUnknown && unmatched.FirstOrDefault() is { } lost)
        {
            throw CreateLossError(elementPath + lost, "its element cannot be identified in the changed list");
        }
    }

    // Handles a scalar, or a value with a custom converter, whose parts cannot be merged.
    private void WriteWhole(JsonTypeInfo? type, List<StoredJson> versions, JsonElement changed, string path)
    {
        var unchanged = versions.FindAll(version => IsKept(version, type, changed)
            && !(discardsUnknown && version.FindUnreadProperty() is not null));
        var result = unchanged.Count > 0 ? unchanged[0].Stored : changed;
        var mayLoseUnknown = !discardsUnknown && changed.ValueKind != JsonValueKind.Null;
        foreach (var version in mayLoseUnknown ? versions : [])
        {
            if (version.FindUnreadProperty() is { } lost && !JsonElement.DeepEquals(version.Stored, result))
            {
                throw CreateLossError(path + lost, "a converter writes the value that contains it");
            }
        }

        WriteText(result);
    }

    private bool IsKept(StoredJson version, JsonTypeInfo? type, JsonElement changed) => readsAlone
        ? type is not null && JsonReadBack.ReadsAs(version.Stored, type, changed)
        : version.IsUnchangedIn(changed);

    private void WriteText(JsonElement value) =>
        writer.WriteRawValue(JsonMarshal.GetRawUtf8Value(value), skipInputValidation: true);

    private JsonDataLossException CreateLossError(string path, string reason) => new(
        $"The update would lose the stored property {path}, because {typeName} does not read it and {reason}. "
        + "Add the property with a setter, or [JsonExtensionData], to the type, or set "
        + "UpdateOptions.DiscardUnknownProperties.");
}
