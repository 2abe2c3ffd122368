using System.Collections;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>An object or collection in an application's value, with its instance and the JSON that it writes.</summary>
/// <remarks>It records the instances when it is created, so a later change of the value does not affect it.</remarks>
internal sealed class ValuePart
{
    private readonly List<(string Name, ValuePart Part)> _members = [];
    private readonly List<(int Index, ValuePart Part)> _elements = [];

    /// <param name="json">What the serializer writes for the instance.</param>
    public ValuePart(JsonTypeInfo declared, JsonElement json, object? instance, string place = "$", string path = "$")
    {
        DeclaredType = declared;
        Type = json.ValueKind == JsonValueKind.Object ? JsonContracts.ResolveDerivedType(declared, json) : declared;
        (Json, Instance, Place, Path) = (json, Type.Type.IsInstanceOfType(instance) ? instance : null, place, path);
        if (json.ValueKind == JsonValueKind.Array && JsonContracts.FindElementType(Type) is { } elementType)
        {
            AddElements(elementType);
        }
        else if (HasMembers)
        {
            AddMembers();
        }
    }

    public JsonTypeInfo DeclaredType { get; }

    /// <summary>The contract that the type discriminator selects.</summary>
    public JsonTypeInfo Type { get; }

    public JsonElement Json { get; }

    public string Text => field ??= Json.GetRawText();

    /// <summary>The instance, or null if its collection has no order that would identify it.</summary>
    public object? Instance { get; }

    /// <summary>The part's exact location.</summary>
    public string Place { get; }

    /// <summary>The part's location, without the positions of list elements.</summary>
    public string Path { get; }

    /// <summary>The stored JSON that the part was read from, or null if there is none or it is uncertain.</summary>
    public StoredJson? Stored { get; private set; }

    /// <summary>The name of a stored property of this very object that its type does not read, or null.</summary>
    public string? UnknownName { get; private set; }

    /// <summary>The objects inside this part, at any depth. A dictionary is not an object.</summary>
    public IEnumerable<ValuePart> NestedObjects => _members.Select(member => member.Part)
        .Concat(_elements.Select(element => element.Part))
        .SelectMany(part => part.IsObject ? part.NestedObjects.Prepend(part) : part.NestedObjects);

    private bool IsObject => HasMembers && Type.Kind == JsonTypeInfoKind.Object;

    private bool HasMembers =>
        Json.ValueKind == JsonValueKind.Object && Type.Kind is JsonTypeInfoKind.Object or JsonTypeInfoKind.Dictionary;

    public bool IsUnchangedIn(JsonElement changed) =>
        (Stored ?? new StoredJson(Json, Json, Json)).IsUnchangedIn(changed);

    /// <summary>Links this part and the parts inside it to their stored JSON.</summary>
    /// <param name="version">The stored part whose baseline is <see cref="Json"/>.</param>
    public void Link(StoredJson version)
    {
        if (version.Stored.ValueKind != Json.ValueKind)
        {
            return;
        }

        Stored = version;
        if (HasMembers)
        {
            LinkMembers(new StoredObjectMembers(Type, version));
        }
        else if (_elements.Count > 0)
        {
            LinkElements(version);
        }
    }

    private void AddElements(JsonTypeInfo elementType)
    {
        var items = Instance is IList list && list.Count == Json.GetArrayLength() ? list : null;
        foreach (var (index, element) in Json.EnumerateArray().Index().Where(one => StoredJson.IsContainer(one.Item)))
        {
            var place = string.Create(CultureInfo.InvariantCulture, $"{Place}[{index}]");
            _elements.Add((index, new(elementType, element, items?[index], place, $"{Path}[]")));
        }
    }

    // The getter of a computed property is not called, because it can fill a cache that the update leaves outdated.
    private void AddMembers()
    {
        var values = IsObject ? null : (Instance as IDictionary)?.Values.Cast<object?>().ToList();
        var members = Json.EnumerateObject().Index().Where(one => StoredJson.IsContainer(one.Item.Value));
        foreach (var (index, member) in members)
        {
            var name = member.Name;
            var (property, type) = JsonContracts.FindMember(Type, Json, name);
            if (type is not null && (property is null || !JsonContracts.IsComputed(Type, property)))
            {
                var value = IsObject && Instance is not null
                    ? property?.Get?.Invoke(Instance)
                    : values?.ElementAtOrDefault(index);
                _members.Add((name, new(type, member.Value, value, $"{Place}.{name}", $"{Path}.{name}")));
            }
        }
    }

    // A null holds no data.
    private void LinkMembers(StoredObjectMembers stored)
    {
        UnknownName = stored.Unknown.FirstOrDefault(member => member.Value.ValueKind != JsonValueKind.Null).Key
            ?? stored.Known.FirstOrDefault(member => IsUnread(member.Key, member.Value.Value)).Key;
        foreach (var (name, part) in _members)
        {
            if (stored.Known.TryGetValue(name, out var member))
            {
                part.Link(member.Value);
            }
        }
    }

    private bool IsUnread(string name, StoredJson value) =>
        !value.IsReproduced && JsonContracts.FindProperty(Type, name) is { } property
        && JsonContracts.IsUnreadData(Type, property)
        && !JsonElement.DeepEquals(value.StoredOrBaseline, value.Baseline);

    // A set or a setter can reorder the elements, so a stored one must read as the element in its position.
    private void LinkElements(StoredJson list)
    {
        List<JsonElement> stored = [.. list.Stored.EnumerateArray()];
        var repeats = list.Repeat.ValueKind == JsonValueKind.Array ? list.Repeat.EnumerateArray().ToList() : [];
        foreach (var (index, part) in _elements.Where(one => one.Index < Math.Min(stored.Count, repeats.Count)))
        {
            var element = new StoredJson(stored[index], part.Json, repeats[index]);
            if (element.IsReproduced || (JsonReadBack.TryRead(element.Stored, part.DeclaredType) is { } read
                && (element.IsUnchangedIn(read) || JsonElement.DeepEquals(read, part.Json))))
            {
                part.Link(element);
            }
        }
    }
}
