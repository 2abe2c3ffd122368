// The copy of a simulated disk that the rollback fault restores.
namespace DynamoKv.Engine.Simulation.Runtime.Nodes;

/// <summary>The committed contents of a simulated disk at one moment.</summary>
internal sealed record DiskSnapshot(
    IReadOnlyList<KeyValuePair<Key, SiblingSet>> Rows, IReadOnlyList<Hint> Hints, DiskMetadata Metadata)
{
    /// <summary>Fills an empty store, and returns the events that describe its contents.</summary>
    public List<TraceEvent> CopyTo(IReplicaStore store)
    {
        var events = new List<TraceEvent>();
        foreach (var (key, versions) in Rows)
        {
            store.Write(key, versions);
            events.Add(new TraceEvent.VersionsStored(null, key, versions, StoreReason.Restored, false));
        }

        foreach (var hint in Hints)
        {
            store.WriteHint(hint);
            events.Add(new TraceEvent.HintKept(null, hint.Target, hint.Key, hint.Versions));
        }

        foreach (var (name, content) in Metadata.Notes)
        {
            store.WriteMetadata(name, content);
        }

        if (Metadata.Incarnation > 0)
        {
            store.BeginIncarnation(Metadata.Incarnation);
        }

        store.Commit();
        return events;
    }
}

/// <summary>A copy of a disk's incarnation and metadata records, which a store cannot list.</summary>
internal readonly record struct DiskMetadata(long Incarnation, ImmutableDictionary<string, byte[]> Notes)
{
    public static DiskMetadata Empty { get; } = new(0, ImmutableDictionary<string, byte[]>.Empty);

    public DiskMetadata WithNote(string name, byte[]? content) =>
        this with { Notes = content is null ? Notes.Remove(name) : Notes.SetItem(name, content) };
}
