using System.Buffers;
using System.Text.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable set of strings in which an add wins over a concurrent remove.</summary>
/// <remarks>
/// Each add has a dot, which is an actor and a sequence number. A dot that the version vector includes but no element
/// has was removed, so the set needs no tombstones. To store a set in a key, use <see cref="SharedSet"/>.
/// </remarks>
public sealed class ObservedRemoveSet : IMergeableState<ObservedRemoveSet>
{
    private const string TypeTag = MergeableJson.SetTag;

    private readonly ActorCounts _seen;
    private readonly ImmutableSortedDictionary<string, ActorCounts> _dots;
    private BinaryData? _json;

    private ObservedRemoveSet(ActorCounts seen, ImmutableSortedDictionary<string, ActorCounts> dots) =>
        (_seen, _dots) = (seen, dots);

    /// <summary>The set that no actor has changed.</summary>
    public static ObservedRemoveSet Empty { get; } =
        new(ActorCounts.Empty, ImmutableSortedDictionary.Create<string, ActorCounts>(StringComparer.Ordinal));

    /// <summary>The elements, in ordinal order.</summary>
    public IReadOnlySet<string> Elements => field ??= _dots.Keys.ToImmutableSortedSet(StringComparer.Ordinal);

    int IMergeableState<ObservedRemoveSet>.ActorBytes => _seen.JsonLength;

    /// <summary>Parses the JSON that <see cref="ToJson"/> returns.</summary>
    /// <exception cref="InvalidDataException">The data is not a set.</exception>
    public static ObservedRemoveSet FromJson(BinaryData json) => FromJson(json, Empty);

    /// <summary>Returns true if the set contains the element. The comparison is ordinal.</summary>
    public bool Contains(string element)
    {
        ArgumentNullException.ThrowIfNull(element);
        return _dots.ContainsKey(element);
    }

    /// <summary>Returns a set with an element added.</summary>
    /// <param name="actor">The writer's ID. This set must include all of that actor's earlier changes.</param>
    /// <param name="element">Any valid Unicode string.</param>
    public ObservedRemoveSet Add(string actor, string element)
    {
        ActorIds.Validate(actor);
        ValidateElement(element);
        var next = checked(_seen[actor] + 1);
        return new(_seen.With(actor, next), _dots.SetItem(element, ActorCounts.Empty.With(actor, next)));
    }

    /// <summary>Returns a set without the element. Adds that this set has not observed survive a merge.</summary>
    public ObservedRemoveSet Remove(string element)
    {
        ArgumentNullException.ThrowIfNull(element);
        return new(_seen, _dots.Remove(element));
    }

    /// <summary>Returns a set that includes the adds and removes of both sets.</summary>
    public ObservedRemoveSet Merge(ObservedRemoveSet other)
    {
        ArgumentNullException.ThrowIfNull(other);
        if (other == this)
        {
            return this;
        }

        // The result is usually the other set, whose instance keeps its JSON.
        var merged = other._dots.ToBuilder();
        foreach (var (element, own, theirs) in FindDifferences(other))
        {
            var dots = KeepSurvivors(own, theirs, other._seen).Max(KeepSurvivors(theirs, own, _seen));
            if (dots.IsEmpty)
            {
                merged.Remove(element);
            }
            else if (!dots.HasSameEntries(theirs))
            {
                merged[element] = dots;
            }
        }

        var (seen, result) = (_seen.Max(other._seen), merged.ToImmutable());
        return seen == other._seen && result == other._dots ? other : new(seen, result);
    }

    /// <summary>Returns the set in its stored format.</summary>
    public BinaryData ToJson() => _json ??= MergeableJson.Write(TypeTag, writer =>
    {
        _seen.Write(writer, "seen");
        writer.WriteStartObject("elements");
        foreach (var (element, dots) in _dots)
        {
            dots.Write(writer, element);
        }

        writer.WriteEndObject();
    });

    bool IMergeableState<ObservedRemoveSet>.SharesHistoryWith(ObservedRemoveSet other) =>
        _seen.SharesActorWith(other._seen);

    bool IMergeableState<ObservedRemoveSet>.IsAheadOf(ObservedRemoveSet other, string actor) =>
        _seen[actor] > other._seen[actor];

    /// <summary>Parses a set, which shares the memory of its unchanged elements with a similar set.</summary>
    internal static ObservedRemoveSet FromJson(BinaryData json, ObservedRemoveSet similar) =>
        MergeableJson.Read(json, TypeTag, ["seen", "elements"], root => Read(root, similar));

    /// <summary>Removes the adds of some elements that the actor made, or that an earlier state had observed.</summary>
    internal ObservedRemoveSet RemoveObserved(IEnumerable<string> elements, string actor, ObservedRemoveSet observed)
    {
        var dots = _dots;
        foreach (var element in elements)
        {
            var later = GetDots(element).Filter((other, number) => other != actor && number > observed._seen[other]);
            dots = later.IsEmpty ? dots.Remove(element) : dots.SetItem(element, later);
        }

        return new(_seen, dots);
    }

    /// <summary>Rejects unpaired surrogates, which would turn into a different element in UTF-8.</summary>
    internal static void ValidateElement(string element)
    {
        ArgumentNullException.ThrowIfNull(element);
        for (var rest = element.AsSpan(); !rest.IsEmpty;)
        {
            rest = Rune.DecodeFromUtf16(rest, out _, out var length) == OperationStatus.Done
                ? rest[length..]
                : throw new ArgumentException("The element contains an unpaired surrogate.", nameof(element));
        }
    }

    // Walks both sets in order. An element that is out of order is removed first, and added again when it appears.
    private static ObservedRemoveSet Read(JsonElement root, ObservedRemoveSet similar)
    {
        var seen = ActorCounts.Read(root.GetProperty("seen"));
        var elements = similar._dots.ToBuilder();
        using var known = similar._dots.GetEnumerator();
        var hasKnown = known.MoveNext();
        foreach (var property in root.GetProperty("elements").EnumerateObject())
        {
            var (element, dots) = (property.Name, ActorCounts.Read(property.Value));
            MergeableJson.Require(
                !dots.IsEmpty && seen.Dominates(dots), "Each element must have dots, and 'seen' must include them.");
            RemoveKnownBefore(element);
            var isKnown = hasKnown && known.Current.Key == element;
            if (!isKnown || !known.Current.Value.HasSameEntries(dots))
            {
                elements[element] = dots;
            }

            hasKnown = isKnown ? known.MoveNext() : hasKnown;
        }

        RemoveKnownBefore(end: null);
        return new(seen, elements.ToImmutable());

        void RemoveKnownBefore(string? end)
        {
            while (hasKnown && (end is null || string.CompareOrdinal(known.Current.Key, end) < 0))
            {
                elements.Remove(known.Current.Key);
                hasKnown = known.MoveNext();
            }
        }
    }

    /// <summary>Returns the dots of an element that another set has too, or has not seen.</summary>
    private static ActorCounts KeepSurvivors(ActorCounts dots, ActorCounts otherDots, ActorCounts otherSeen) =>
        dots.Filter((actor, number) => number > otherSeen[actor] || number == otherDots[actor]);

    private ActorCounts GetDots(string element) => _dots.TryGetValue(element, out var dots) ? dots : ActorCounts.Empty;

    /// <summary>Walks both sets in order, and returns the elements whose dots differ.</summary>
    private IEnumerable<(string Element, ActorCounts Own, ActorCounts Theirs)> FindDifferences(ObservedRemoveSet other)
    {
        using var own = _dots.GetEnumerator();
        using var theirs = other._dots.GetEnumerator();
        var (hasOwn, hasTheirs) = (own.MoveNext(), theirs.MoveNext());
        while (hasOwn || hasTheirs)
        {
            var order = !hasTheirs ? -1 : !hasOwn ? 1 : string.CompareOrdinal(own.Current.Key, theirs.Current.Key);
            var ownDots = order <= 0 ? own.Current.Value : ActorCounts.Empty;
            var theirDots = order >= 0 ? theirs.Current.Value : ActorCounts.Empty;
            if (!ownDots.HasSameEntries(theirDots))
            {
                yield return (order <= 0 ? own.Current.Key : theirs.Current.Key, ownDots, theirDots);
            }

            hasOwn = order <= 0 ? own.MoveNext() : hasOwn;
            hasTheirs = order >= 0 ? theirs.MoveNext() : hasTheirs;
        }
    }
}
