using System.Text.Json;

namespace DynamoKv.Client.Mergeable;

/// <summary>An immutable map from actors to positive numbers. A missing actor has the number 0.</summary>
/// <remarks>Every element of a set has such a map, usually with one entry, so it is only a sorted array.</remarks>
internal sealed class ActorCounts
{
    private readonly Entry[] _entries;

    private ActorCounts(Entry[] entries) => _entries = entries;

    public static ActorCounts Empty { get; } = new([]);

    public bool IsEmpty => _entries.Length == 0;

    public Int128 Sum => _entries.Aggregate(Int128.Zero, (sum, entry) => sum + entry.Count);

    /// <summary>The size of the entries as JSON, without escapes. Each has two quotes, a colon and a comma.</summary>
    public int JsonLength =>
        _entries.Sum(entry => entry.Actor.Length + entry.Count.ToString(CultureInfo.InvariantCulture).Length + 4);

    public long this[string actor] => Find(actor) is >= 0 and var index ? _entries[index].Count : 0;

    /// <summary>Reads an object that has no duplicate properties.</summary>
    public static ActorCounts Read(JsonElement json)
    {
        var (entries, length) = (new Entry[json.GetPropertyCount()], 0);
        foreach (var property in json.EnumerateObject())
        {
            entries[length] = new(MergeableJson.CheckActor(property.Name), MergeableJson.ReadNumber(property.Value));
            length += entries[length].Count == 0 ? 0 : 1;
        }

        Array.Resize(ref entries, length);
        Array.Sort(entries);
        return new(entries);
    }

    public ActorCounts With(string actor, long count)
    {
        var index = Find(actor);
        var (before, after) = index >= 0 ? (index, index + 1) : (~index, ~index);
        Entry[] replacement = count == 0 ? [] : [new Entry(actor, count)];
        return new([.. _entries.AsSpan(0, before), .. replacement, .. _entries.AsSpan(after)]);
    }

    /// <summary>Returns the greater number for each actor, as the other instance if that has them all.</summary>
    public ActorCounts Max(ActorCounts other)
    {
        if (other.Dominates(this))
        {
            return other;
        }

        Entry[] entries =
        [
            .. _entries.Where(entry => entry.Count > other[entry.Actor]),
            .. other._entries.Where(entry => entry.Count >= this[entry.Actor]),
        ];
        Array.Sort(entries);
        return new(entries);
    }

    public ActorCounts Filter(Func<string, long, bool> keep) =>
        new(Array.FindAll(_entries, entry => keep(entry.Actor, entry.Count)));

    public bool SharesActorWith(ActorCounts other) => other._entries.Any(entry => Find(entry.Actor) >= 0);

    public bool HasSameEntries(ActorCounts other) => this == other || _entries.AsSpan().SequenceEqual(other._entries);

    public bool Dominates(ActorCounts other)
    {
        // Two states of a counter usually have the same actors, so each search starts with the next entry.
        var index = -1;
        foreach (var (actor, count) in other._entries)
        {
            index = index + 1 < _entries.Length && _entries[index + 1].Actor == actor ? index + 1 : Find(actor);
            if (index < 0 || _entries[index].Count < count)
            {
                return false;
            }
        }

        return true;
    }

    public void Write(Utf8JsonWriter writer, string name)
    {
        writer.WriteStartObject(name);
        foreach (var (actor, count) in _entries)
        {
            MergeableJson.WriteNumber(writer, actor, count);
        }

        writer.WriteEndObject();
    }

    private int Find(string actor) => _entries.AsSpan().BinarySearch(new Entry(actor, 0));

    /// <summary>Entries are ordered by their actor alone.</summary>
    private readonly record struct Entry(string Actor, long Count) : IComparable<Entry>
    {
        public int CompareTo(Entry other) => string.CompareOrdinal(Actor, other.Actor);
    }
}
