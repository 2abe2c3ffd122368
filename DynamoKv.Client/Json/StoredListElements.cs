using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Matches the elements of a changed list with those of one stored list.</summary>
/// <remarks>Elements have no identity, so an element matches only if the application did not change it.</remarks>
internal sealed class StoredListElements
{
    private readonly Dictionary<string, EqualElements> _groupsByBaseline = [];
    private readonly List<EqualElements> _groupsByPosition = [];
    private readonly List<StoredJson> _elements = [];
    private readonly HashSet<string> _volatilePaths = [];
    private readonly JsonTypeInfo _type;

    // For each element of the changed list, the stored elements that read the same, and the position of its match.
    private readonly EqualElements?[] _changedGroups;
    private readonly int?[] _matches;

    public StoredListElements(JsonTypeInfo elementType, JsonElement storedList, JsonElement changedList)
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

        foreach (var (position, element) in _elements.Index())
        {
            var text = GetStableText(element.Baseline);
            _groupsByBaseline.TryAdd(text, new());
            _groupsByBaseline[text].Positions.Add(position);
            _groupsByPosition.Add(_groupsByBaseline[text]);
        }

        _changedGroups =
            [.. changedList.EnumerateArray().Select(one => _groupsByBaseline.GetValueOrDefault(GetStableText(one)))];
        _matches = Array.ConvertAll(_changedGroups, group => group?.Take());
    }

    /// <summary>The stored elements that the application may have edited or removed, with their positions.</summary>
    public IEnumerable<(int Index, StoredJson Item)> Missing => _elements.Index().Where(one => MayBeMissing(one.Index));

    /// <summary>Returns the stored elements that an element of the changed list is written from.</summary>
    /// <param name="lists">One list per sibling.</param>
    /// <param name="position">The element's position in the changed list.</param>
    /// <returns>Its unchanged forms or, if it has none, the missing elements whose place it takes.</returns>
    public static List<StoredJson> GetOrigins(List<StoredListElements> lists, int position) =>
        lists.Exists(list => list.HasUnchanged(position))
            ? [.. lists.Where(list => list.HasUnchanged(position))
                .Select(list => list._elements[list._matches[position]!.Value])]
            : [.. lists.Where(list => list.MayBeMissing(position)).Select(list => list._elements[position])];

    /// <summary>Returns true if the element at a position of the changed list matches a stored one.</summary>
    public bool HasUnchanged(int position) => _matches[position] is not null;

    /// <summary>Returns the stored elements that read the same as the one at a position of the changed list.</summary>
    public IEnumerable<StoredJson> GetLookAlikes(int position) =>
        _changedGroups[position] is { } group ? GetElements(group) : [];

    /// <summary>Returns each group of look-alikes that lost some elements, or whose list was reordered.</summary>
    public IEnumerable<List<StoredJson>> GetDisturbedLookAlikes()
    {
        var isReordered = IsReordered();
        return _groupsByBaseline.Values
            .Where(group => group is { Taken: > 0, Positions.Count: > 1 } && (isReordered || group.HasMissing))
            .Select(GetElements);
    }

    /// <summary>Returns an unknown property whose element may or may not still be in the list, or null.</summary>
    public string? FindUnmatchedProperty(ObjectOrigins? origins)
    {
        var hasNewElement = _matches.Contains(null);
        return _groupsByBaseline.Values.Where(group => IsAmbiguous(group, hasNewElement))
            .SelectMany(GetElements)
            .Select(element => element.FindUnreadProperty(_type, origins))
            .FirstOrDefault(path => path is not null);
    }

    // The order is intact if the elements that are certainly kept are a subsequence of the changed list.
    private bool IsReordered()
    {
        var kept = _groupsByPosition.FindAll(group => !group.HasMissing);
        var found = 0;
        foreach (var group in _changedGroups)
        {
            found += found < kept.Count && kept[found] == group ? 1 : 0;
        }

        return found < kept.Count;
    }

    private bool MayBeMissing(int position) => position < _elements.Count && _groupsByPosition[position].HasMissing;

    private List<StoredJson> GetElements(EqualElements group) => group.Positions.ConvertAll(index => _elements[index]);

    private string GetStableText(JsonElement element) => _volatilePaths.Count == 0
        ? element.GetRawText()
        : string.Join('\n', JsonDifferences.Flatten(element)
            .Where(one => !_volatilePaths.Contains(one.Key) && !StoredJson.IsContainer(one.Value))
            .Select(one => $"{one.Key}={one.Value.GetRawText()}"));

    // A missing element was removed, unless a new one may be its edited form, or a look-alike was removed instead.
    private bool IsAmbiguous(EqualElements group, bool hasNewElement)
    {
        var elements = GetElements(group);
        var hasLookAlike =
            group.Taken > 0 && elements.Exists(other => !JsonElement.DeepEquals(other.Stored, elements[0].Stored));
        return group.HasMissing && (hasNewElement || hasLookAlike);
    }

    private sealed class EqualElements
    {
        public List<int> Positions { get; } = [];

        public int Taken { get; private set; }

        public bool HasMissing => Taken < Positions.Count;

        public int? Take() => HasMissing ? Positions[Taken++] : null;
    }
}
