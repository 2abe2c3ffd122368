using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Versioning;

/// <summary>
/// An immutable vector clock, which records the latest write seen from each actor (Dynamo paper, section 4.4). Entries
/// are sorted by actor in one array, so comparing and merging take linear time.
/// </summary>
public sealed partial class VectorClock : IEquatable<VectorClock>
{
    private const int MaxLinearScanEntries = 8; // Up to this size, a linear scan is faster than a binary search.

    private readonly ClockEntry[] _entries;

    private VectorClock(ClockEntry[] sorted) => _entries = sorted;

    public static VectorClock Empty { get; } = new([]);

    /// <summary>The entries, sorted by actor.</summary>
    public ImmutableArray<ClockEntry> Entries => ImmutableCollectionsMarshal.AsImmutableArray(_entries);

    public int Count => _entries.Length;

    public bool IsEmpty => _entries.Length == 0;

    /// <summary>Returns the counter of an actor, or 0 if the clock has no entry for the actor.</summary>
    public long this[VersionActor actor]
    {
        get
        {
            var index = IndexOf(actor);
            return index < 0 ? 0 : _entries[index].Counter;
        }
    }

    /// <summary>Creates a clock from entries in any order.</summary>
    /// <exception cref="ArgumentException">An actor appears twice, or an entry is invalid.</exception>
    public static VectorClock Of(IEnumerable<ClockEntry> entries)
    {
        ClockEntry[] sorted = [.. entries];
        Array.Sort(sorted, static (left, right) => left.Actor.CompareTo(right.Actor));
        for (var i = 0; i < sorted.Length; i++)
        {
            ValidateDot(new Dot(sorted[i].Actor, sorted[i].Counter), nameof(entries));
            if (i > 0 && sorted[i].Actor == sorted[i - 1].Actor)
            {
                throw new ArgumentException($"Actor {sorted[i].Actor} appears more than once in the vector clock.", nameof(entries));
            }
        }

        return FromSorted(sorted);
    }

    public bool Covers(Dot dot) => this[dot.Actor] >= dot.Counter;

    /// <summary>Returns true if this clock equals or dominates the other clock.</summary>
    public bool Covers(VectorClock other) => CompareTo(other) is ClockRelation.Equal or ClockRelation.After;

    /// <summary>
    /// Returns a clock that includes the dot, or this instance if the dot is already included. Only plain vector clocks
    /// use <paramref name="updatedAt"/>.
    /// </summary>
    public VectorClock Including(Dot dot, Instant updatedAt = default)
    {
        var index = IndexOf(dot.Actor);
        if (index >= 0 && _entries[index].Counter >= dot.Counter)
        {
            return this;
        }

        var entry = new ClockEntry(dot.Actor, dot.Counter, updatedAt);
        return index >= 0 ? WithReplaced(index, entry) : WithInserted(~index, entry);
    }

    /// <summary>Compares all entries, including timestamps, unlike <see cref="CompareTo"/>.</summary>
    public bool Equals(VectorClock? other) =>
        ReferenceEquals(this, other) || (other is not null && _entries.AsSpan().SequenceEqual(other._entries));

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as VectorClock);

    /// <summary>Returns a hash code that varies between processes.</summary>
    public override int GetHashCode()
    {
        var hash = 17;
        foreach (ref readonly var entry in _entries.AsSpan())
        {
            hash = unchecked((hash * 31) + entry.GetHashCode());
        }

        return hash;
    }

    internal static VectorClock FromSorted(ClockEntry[] sorted) => sorted.Length == 0 ? Empty : new(sorted);

    internal static void ValidateDot(Dot dot, string parameter)
    {
        if (dot.Actor.Node.Value is null || dot.Actor.Incarnation < 0 || dot.Counter < 1)
        {
            throw new ArgumentException(
                $"'{dot}' is not a valid dot. A dot needs a node ID, an incarnation of at least 0, and a counter of at least 1.", parameter);
        }
    }

    private VectorClock WithReplaced(int index, in ClockEntry entry)
    {
        var entries = new ClockEntry[_entries.Length];
        for (var i = 0; i < entries.Length; i++)
        {
            entries[i] = _entries[i]; // For short arrays, a loop is faster than Clone or CopyTo.
        }

        entries[index] = entry;
        return new VectorClock(entries);
    }

    private VectorClock WithInserted(int index, in ClockEntry entry)
    {
        var entries = new ClockEntry[_entries.Length + 1];
        _entries.AsSpan(0, index).CopyTo(entries);
        entries[index] = entry;
        _entries.AsSpan(index).CopyTo(entries.AsSpan(index + 1));
        return new VectorClock(entries);
    }

    private int IndexOf(VersionActor actor)
    {
        for (var index = 0; index < Math.Min(_entries.Length, MaxLinearScanEntries); index++)
        {
            if (ReferenceEquals(_entries[index].Actor.Node.Value, actor.Node.Value) && _entries[index].Actor.Incarnation == actor.Incarnation)
            {
                return index;
            }
        }

        int low = 0, high = _entries.Length - 1;
        while (low <= high)
        {
            var middle = (low + high) >>> 1;
            var order = _entries[middle].Actor.CompareTo(actor);
            if (order == 0)
            {
                return middle;
            }

            (low, high) = order < 0 ? (middle + 1, high) : (low, middle - 1);
        }

        return ~low;
    }
}
