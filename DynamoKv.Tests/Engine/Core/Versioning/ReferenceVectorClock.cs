namespace DynamoKv.Tests.Versioning;

/// <summary>A simple dictionary-based vector clock that serves as a test oracle.</summary>
internal sealed class ReferenceVectorClock(Dictionary<VersionActor, long> counters)
{
    private readonly Dictionary<VersionActor, long> _counters = counters;

    public static ReferenceVectorClock FromClock(VectorClock clock) =>
        new(clock.Entries.ToDictionary(entry => entry.Actor, entry => entry.Counter));

    public long GetCounter(VersionActor actor) => _counters.GetValueOrDefault(actor);

    public ReferenceVectorClock Merge(ReferenceVectorClock other) =>
        new(_counters.Keys.Union(other._counters.Keys)
            .ToDictionary(actor => actor, actor => Math.Max(GetCounter(actor), other.GetCounter(actor))));

    public ClockRelation CompareTo(ReferenceVectorClock other) => (IsDominatedBy(other), other.IsDominatedBy(this)) switch
    {
        (true, true) => ClockRelation.Equal,
        (true, false) => ClockRelation.Before,
        (false, true) => ClockRelation.After,
        _ => ClockRelation.Concurrent,
    };

    public VectorClock ToVectorClock() => TestVersions.CreateClock(_counters);

    private bool IsDominatedBy(ReferenceVectorClock other) => _counters.All(pair => pair.Value <= other.GetCounter(pair.Key));
}
