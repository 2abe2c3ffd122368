using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Matches the elements of a changed list with those of one stored list.</summary>
/// <remarks>Elements have no identity, so an element matches only if the application did not change it.</remarks>
internal sealed class StoredListElements
{
    private readonly Dictionary<string, EqualElements> _groupsByBaseline = [];
    private readonly List<StoredJson> _elements = [];
    private readonly HashSet<string> _volatilePaths = [];
    private readonly JsonTypeInfo _type;
    private int _position;
    private bool _hasNewElement;

    public StoredListElements(JsonTypeInfo elementType, JsonElement storedList)
    {
        // A set or a setter can reorder the elements, so each one gets its own baselines.
        _type = elementType;
        foreach (var stored in storedList.EnumerateArray())
        {
            var (first, second) = (JsonReadBack.Of(stored, _type), JsonReadBack.Of(stored, _type));
            _elements.Add(new StoredJson(stored, first, second));
            var isStable = _elements[^1].IsBaseline(second);
            _volatilePaths.UnionWith(isStable ? [] : JsonDifferences.Find(first, first, second));
        }

        foreach (var element in _elements)
        {
            var text = GetStableText(element.Baseline);
            _groupsByBaseline.TryAdd(text, new());
            _groupsByBaseline[text].Elements.Add(element);
        }
    }

    /// <summary>Returns the stored element that the next element of the changed list came from, or null.</summary>
    public StoredJson? Take(JsonElement changed)
    {
        var position = _position++;
        if (_groupsByBaseline.TryGetValue(GetStableText(changed), out var group)
            && group.Taken < group.Elements.Count)
        {
            return group.Elements[group.Taken++];
        }

        // An element without unknown properties can lend only the spelling of equal values, so a wrong guess is safe.
        _hasNewElement = true;
        return position < _elements.Count && _elements[position].FindUnreadProperty(_type) is null
            ? _elements[position]
            : null;
    }

    /// <summary>Returns an unknown property whose element may or may not still be in the list, or null.</summary>
    public string? FindUnmatchedProperty() => _groupsByBaseline.Values.Where(IsAmbiguous)
        .SelectMany(group => group.Elements)
        .Select(element => element.FindUnreadProperty(_type))
        .FirstOrDefault(path => path is not null);

    private string GetStableText(JsonElement element) => _volatilePaths.Count == 0
        ? element.GetRawText()
        : string.Join('\n', JsonDifferences.Flatten(element)
            .Where(one => !_volatilePaths.Contains(one.Key) && !IsContainer(one.Value))
            .Select(one => $"{one.Key}={one.Value.GetRawText()}"));

    private static bool IsContainer(JsonElement value) =>
        value.ValueKind is JsonValueKind.Object or JsonValueKind.Array;

    // A missing element was removed, unless a new one may be its edited form, or a look-alike was removed instead.
    private bool IsAmbiguous(EqualElements group)
    {
        var first = group.Elements[0].Stored;
        var hasLookAlike =
            group.Taken > 0 && group.Elements.Exists(other => !JsonElement.DeepEquals(other.Stored, first));
        return group.Taken < group.Elements.Count && (_hasNewElement || hasLookAlike);
    }

    private sealed class EqualElements
    {
        public List<StoredJson> Elements { get; } = [];

        public int Taken { get; set; }
    }
}
