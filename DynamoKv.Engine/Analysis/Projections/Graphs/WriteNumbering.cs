namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>
/// Numbers each actor's writes to one key 1, 2, 3, as the Dynamo paper does. A node's raw counter spans all keys, so it
/// skips numbers. The numbering keeps the order of the counters, and is for display only. Immutable.
/// </summary>
internal sealed class WriteNumbering
{
    private readonly ImmutableDictionary<VersionActor, ImmutableSortedSet<long>>? _counters;

    private WriteNumbering(ImmutableDictionary<VersionActor, ImmutableSortedSet<long>>? counters) =>
        _counters = counters;

    /// <summary>Keeps the raw counters, for a log that may lack some of the key's writes.</summary>
    public static WriteNumbering Raw { get; } = new(null);

    public static WriteNumbering Empty { get; } =
        new(ImmutableDictionary<VersionActor, ImmutableSortedSet<long>>.Empty);

    public bool IsRaw => _counters is null;

    /// <summary>Returns the versions that an event of a simulation stores, or null if it stores none.</summary>
    public static (Key Key, SiblingSet Versions)? FindStored(LogEntry entry) => entry.What switch
    {
        TraceEvent.VersionsStored stored => (stored.Key, stored.Versions),
        TraceEvent.HintKept kept => (kept.Key, kept.Versions),
        _ => null,
    };

    public static WriteNumbering FromLog(IEnumerable<LogEntry> log, Key key) => Empty.Including(log.Select(FindStored)
        .Where(stored => stored?.Key == key).SelectMany(stored => stored!.Value.Versions.Siblings));

    /// <summary>Adds writes. Returns the same instance if all of them are numbered already.</summary>
    public WriteNumbering Including(IEnumerable<Sibling> versions)
    {
        if (_counters is not { } counters)
        {
            return this;
        }

        foreach (var (actor, counter) in versions.Select(version => version.Dot))
        {
            var known = counters.GetValueOrDefault(actor) ?? [];
            counters = known.Contains(counter) ? counters : counters.SetItem(actor, known.Add(counter));
        }

        return counters == _counters ? this : new WriteNumbering(counters);
    }

    public ActorWrites GetWrites(Sibling version, VersionActor actor)
    {
        var seen = GetNumber(actor, version.Past[actor]);
        var own = version.Dot.Actor == actor ? GetNumber(actor, version.Dot.Counter) : 0;
        return own <= seen + 1 ? new ActorWrites(Math.Max(seen, own), null) : new ActorWrites(seen, own);
    }

    /// <summary>Formats a context, such as "[(A,2),(B,1)]".</summary>
    public string Format(VectorClock clock) =>
        Format(clock, actor => new ActorWrites(GetNumber(actor, clock[actor]), null));

    /// <summary>Formats a version's clock with its gap, such as "[(A,1 and 3),(B,1)]".</summary>
    public string Format(Sibling version) => Format(version.Clock, actor => GetWrites(version, actor));

    /// <summary>Names an entry of a clock, such as "B", or "B'" for the node's next incarnation.</summary>
    public string FormatActor(VersionActor actor, VectorClock clock) =>
        actor.Node.Value + GetPrimes(actor, clock.Entries.Select(entry => entry.Actor));

    /// <summary>Returns one prime for each earlier incarnation of the actor's node that wrote the key.</summary>
    /// <param name="shown">The actors on display, which a raw numbering does not know.</param>
    public string GetPrimes(VersionActor actor, IEnumerable<VersionActor> shown) => new(
        '\'',
        shown.Union(_counters?.Keys ?? []).Count(other => other.Node == actor.Node && other.Incarnation < actor.Incarnation));

    private string Format(VectorClock clock, Func<VersionActor, ActorWrites> getWrites) => "[" + string.Join(
        ',', clock.Entries.Select(entry => $"({FormatActor(entry.Actor, clock)},{getWrites(entry.Actor)})")) + "]";

    /// <summary>Counts the actor's writes to the key up to a raw counter.</summary>
    public long GetNumber(VersionActor actor, long counter)
    {
        var index = _counters?.GetValueOrDefault(actor)?.IndexOf(counter) ?? ~0;
        return IsRaw ? counter : index >= 0 ? index + 1 : ~index;
    }
}
