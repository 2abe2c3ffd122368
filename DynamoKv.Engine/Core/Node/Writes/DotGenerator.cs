namespace DynamoKv.Engine.Node.Writes;

/// <summary>Generates a unique version ID (dot) for each write that this node coordinates.</summary>
/// <remarks>
/// One in-memory counter serves all keys. Each restart and each damaged row starts a new durable incarnation. A replica
/// that has lost one of its own writes must not keep counting under the same actor, or contexts would appear to cover
/// writes that no client has seen (riak_kv issue 679). For keys that the node does not store, it remembers a limited
/// number of dots, and takes a new incarnation at that limit.
/// </remarks>
internal sealed class DotGenerator(NodeScope scope, IReplicaStore store)
{
    private const int MaxUnstoredKeys = 10_000;

    // Holds the last dot issued for each key that is not stored locally. Never enumerated.
    private readonly Dictionary<Key, Dot> _lastDotByUnstoredKey = [];
    private long _lastCounter;
    private bool _needsNewIncarnation;

    public long Incarnation { get; private set; }

    public void StartIncarnation()
    {
        Incarnation = store.BeginIncarnation(atLeast: (scope.Now.Microseconds / 1000) + 1);
        _lastCounter = 0;
        _needsNewIncarnation = false;
        _lastDotByUnstoredKey.Clear();
    }

    /// <summary>Starts an incarnation above one that this node used before it lost or restored its disk.</summary>
    public void StartIncarnationAfter(long earlier)
    {
        store.BeginIncarnation(atLeast: earlier);
        StartIncarnation();
    }

    /// <summary>Returns the dot for a new write. A null context means the context of the stored versions.</summary>
    public Dot NextDot(Key key, VectorClock? context, SiblingSet stored)
    {
        _needsNewIncarnation |= _lastDotByUnstoredKey.TryGetValue(key, out var last) && !(context ?? stored.Context).Covers(last);
        if (_needsNewIncarnation)
        {
            StartIncarnation();
        }

        return new Dot(new VersionActor(scope.Self, Incarnation), ++_lastCounter);
    }

    /// <summary>Records a dot issued for a key that this node does not store.</summary>
    /// <remarks>
    /// The node's next write to the key would appear to supersede this write, so a new incarnation starts if that
    /// write's context does not cover the dot. Starting an incarnation for every write would add an entry to every
    /// later clock.
    /// </remarks>
    public void RecordUnstoredWrite(Key key, Dot dot)
    {
        CoreInvariant.Assert(
            dot.Actor.Incarnation != Incarnation || dot.Counter <= _lastCounter,
            "the dot counter must never fall below an issued dot", (dot.Counter, _lastCounter));
        _lastDotByUnstoredKey[key] = dot;
        _needsNewIncarnation |= _lastDotByUnstoredKey.Count > MaxUnstoredKeys;
    }

    /// <summary>Records that this node dropped versions that other nodes still store.</summary>
    /// <remarks>
    /// A clock covers all earlier writes of an incarnation, so this node's next write to the key would appear to
    /// supersede any dropped version that it created. In that case, the next write starts a new incarnation.
    /// </remarks>
    public void RecordDroppedVersions(SiblingSet versions)
    {
        foreach (var sibling in versions.Siblings)
        {
            _needsNewIncarnation |= sibling.Dot.Actor == new VersionActor(scope.Self, Incarnation);
        }
    }

    /// <summary>Returns false if a context covers writes that this node has not yet made.</summary>
    /// <remarks>
    /// Such a context comes from another run or from before a reset, and would silently supersede future writes.
    /// </remarks>
    public bool IsValidContext(VectorClock context)
    {
        foreach (var entry in context.Entries)
        {
            if (entry.Actor.Node == scope.Self
                && (entry.Actor.Incarnation > Incarnation || (entry.Actor.Incarnation == Incarnation && entry.Counter > _lastCounter)))
            {
                return false;
            }
        }

        return true;
    }
}
