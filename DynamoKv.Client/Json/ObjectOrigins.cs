using System.Runtime.InteropServices;
using System.Text.Json;

namespace DynamoKv.Client.Json;

/// <summary>Finds the stored object that each nested object of an update's result came from.</summary>
/// <remarks>
/// Unknown properties follow the instance that was read, or an unchanged copy of it. Any other object may be new or
/// a changed copy, so it inherits none, and the update is refused if the object that had them is gone.
/// </remarks>
internal sealed class ObjectOrigins
{
    private readonly List<JsonElement> _documents;

    // A part of a document is identified by the offset of its text.
    private readonly Dictionary<int, (List<StoredJson> Versions, bool IsInstance)> _origins = [];
    private readonly HashSet<(int Sibling, int Offset)> _followed = [];
    private readonly HashSet<(int Sibling, int Offset)> _withUnknown;
    private readonly List<int> _unreproducedOffsets = [];

    private ObjectOrigins(List<StoredJson> stored, List<ValuePart> read, ValuePart result)
    {
        Result = result.Json;
        _documents = stored.ConvertAll(sibling => sibling.Stored);
        _withUnknown = [.. read.Where(one => one.UnknownName is not null).Select(one => Locate(one.Stored!.Value))];
        List<ReadObject> objects =
            [.. read.GroupBy(part => (part.Type, part.Place, part.Text)).Select(parts => new ReadObject([.. parts]))];
        var added = MatchMovedCopies(objects, MatchInstancesAndPlaces(objects, result));
        LostProperty = FindLostProperty([.. objects.Where(one => !one.IsKept).SelectMany(one => one.Parts)], added);
        _unreproducedOffsets.Sort();
    }

    /// <summary>The changed document. The methods accept only parts of this very element.</summary>
    public JsonElement Result { get; }

    /// <summary>The path of an unknown property whose object may still exist as a changed copy, or null.</summary>
    public string? LostProperty { get; }

    /// <summary>Returns null if no nested object has unknown properties.</summary>
    /// <param name="siblings">The values as they were read.</param>
    /// <param name="stored">The stored JSON of each of those values.</param>
    /// <param name="changed">The JSON of the result.</param>
    public static ObjectOrigins? Find(
        List<ValuePart> siblings, List<StoredJson> stored, JsonElement changed, object? result)
    {
        foreach (var (sibling, version) in siblings.Zip(stored))
        {
            sibling.Link(version);
        }

        List<ValuePart> read = [.. siblings.SelectMany(sibling => sibling.NestedObjects)];
        return read.Exists(part => part.UnknownName is not null)
            ? new(stored, read, new ValuePart(siblings[0].DeclaredType, changed, result))
            : null;
    }

    /// <summary>Returns the stored parts that a changed part is written from.</summary>
    /// <param name="inPlace">The parts that are stored where the changed one is, one per sibling.</param>
    public List<StoredJson> Choose(List<StoredJson> inPlace, JsonElement changed)
    {
        if (changed.ValueKind != JsonValueKind.Object)
        {
            return inPlace;
        }

        var hasOrigin = _origins.TryGetValue(FindOffset(Result, changed), out var origin);
        var staysInPlace = origin.IsInstance
            ? inPlace.Select(Locate).Intersect(origin.Versions.Select(Locate)).Any()
            : inPlace.Exists(version => version.IsUnchangedIn(changed));
        return staysInPlace ? inPlace
            : hasOrigin ? origin.Versions
            : inPlace.FindAll(version => !_withUnknown.Contains(Locate(version)));
    }

    /// <summary>Returns true if an object inside a changed part has a stored form that must be kept.</summary>
    public bool HasOriginInside(JsonElement changed)
    {
        var start = FindOffset(Result, changed);
        var found = _unreproducedOffsets.BinarySearch(start + 1);
        var next = found < 0 ? ~found : found;
        return next < _unreproducedOffsets.Count
            && _unreproducedOffsets[next] < start + JsonMarshal.GetRawUtf8Value(changed).Length;
    }

    /// <summary>Returns true if a stored object is known to be the origin of an object in the result.</summary>
    public bool IsFollowed(StoredJson stored) => _followed.Contains(Locate(stored));

    private static int FindOffset(JsonElement document, JsonElement part) =>
        JsonMarshal.GetRawUtf8Value(document).Overlaps(JsonMarshal.GetRawUtf8Value(part), out var offset) ? offset : -1;

    // An added object is taken for the changed copy of a missing one in its own place, or else of any of its type.
    private static string? FindLostProperty(List<ValuePart> missing, List<ValuePart> added)
    {
        var places = added.Select(part => (part.Type, part.Path)).ToHashSet();
        var types = places.Except(missing.Select(part => (part.Type, part.Path))).Select(one => one.Type).ToHashSet();
        return missing.Where(part => places.Contains((part.Type, part.Path)) || types.Contains(part.Type))
            .Where(part => part.UnknownName is not null)
            .Select(part => $"{part.Path}.{part.UnknownName}")
            .FirstOrDefault();
    }

    // The check of the whole document compares only the values that are stored in the same place.
    private static bool IsCertain(ReadObject origin, ValuePart part) => origin.First.Type == part.Type
        && (origin.First.IsUnchangedIn(part.Json) || UncertainOrigins.Find(
            origin.Versions.ConvertAll(version =>
                new StoredPart(version, part.Type, part.Path, DiscardsUnknown: false, WritesMigrated: true)),
            part.Json) is null);

    private (int Sibling, int Offset) Locate(StoredJson part) =>
        _documents.FindIndex(document => FindOffset(document, part.Stored) >= 0) is >= 0 and var sibling
            ? (sibling, FindOffset(_documents[sibling], part.Stored))
            : (-1, -1);

    // Returns the objects that match none. An instance that was read for several objects identifies none of them.
    private List<ValuePart> MatchInstancesAndPlaces(List<ReadObject> objects, ValuePart result)
    {
        var byPlace = objects.ToLookup(one => (one.First.Type, one.First.Place));
        var byInstance = objects.SelectMany(one => one.Parts, (one, part) => (part.Instance, Origin: one))
            .Where(pair => pair.Instance is not null)
            .ToLookup(pair => pair.Instance!, pair => pair.Origin, ReferenceEqualityComparer.Instance);
        List<ValuePart> unmatched = [];
        foreach (var part in result.NestedObjects)
        {
            if (part.Instance is { } instance && byInstance[instance].Take(2).ToList() is [var origin]
                && IsCertain(origin, part))
            {
                Follow(origin, part, isInstance: true);
            }
            else if (byPlace[(part.Type, part.Place)].FirstOrDefault(one => one.First.IsUnchangedIn(part.Json))
                is { } same)
            {
                same.IsKept = true;
            }
            else
            {
                unmatched.Add(part);
            }
        }

        return unmatched;
    }

    // Returns the objects that match none. Look-alikes match only in their own list, which has rules for their order.
    private List<ValuePart> MatchMovedCopies(List<ReadObject> objects, List<ValuePart> unmatched)
    {
        var missing = objects.Where(one => !one.IsKept).GroupBy(one => (one.First.Type, one.First.Text))
            .ToDictionary(group => group.Key, group => new Queue<ReadObject>(group));
        List<ValuePart> added = [];
        foreach (var part in unmatched)
        {
            if (missing.TryGetValue((part.Type, part.Text), out var lookAlikes) && lookAlikes.TryPeek(out var origin)
                && (lookAlikes.Count == 1 || origin.First.Path == part.Path))
            {
                Follow(lookAlikes.Dequeue(), part, isInstance: false);
            }
            else
            {
                added.Add(part);
            }
        }

        return added;
    }

    private void Follow(ReadObject origin, ValuePart part, bool isInstance)
    {
        origin.IsKept = true;
        var (versions, offset) = (origin.Versions, FindOffset(Result, part.Json));
        _followed.UnionWith(versions.Select(Locate));
        if (versions.Count > 0)
        {
            _origins[offset] = (versions, isInstance);
        }

        if (versions.Exists(version => !version.IsReproduced))
        {
            _unreproducedOffsets.Add(offset);
        }
    }

    /// <summary>An object as it was read from each sibling that has the same one in the same place.</summary>
    private sealed class ReadObject(List<ValuePart> parts)
    {
        public List<ValuePart> Parts => parts;

        public ValuePart First => parts[0];

        public List<StoredJson> Versions => [.. parts.Select(part => part.Stored).OfType<StoredJson>()];

        public bool IsKept { get; set; }
    }
}
