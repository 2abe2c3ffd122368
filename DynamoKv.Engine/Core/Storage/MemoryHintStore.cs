namespace DynamoKv.Engine.Storage;

/// <summary>Stores the hints and metadata records of one node in memory, with rollback support.</summary>
internal sealed class MemoryHintStore
{
    private readonly SortedDictionary<NodeId, MemoryHintQueue> _byTarget = [];
    private readonly SortedDictionary<string, byte[]> _metadata = new(StringComparer.Ordinal);
    private readonly List<Action> _undoActions = [];

    public IReadOnlyList<HintTarget> Targets =>
        _byTarget.Count == 0 ? [] : [.. _byTarget.Values.Select(hints => hints.Statistics)];

    public Hint? Read(NodeId target, Key key) => _byTarget.GetValueOrDefault(target)?.Read(key);

    public IReadOnlyList<Hint> GetHintsForKey(Key key) => _byTarget.Count == 0 ? [] : CollectHintsForKey(key);

    public IReadOnlyList<Hint> GetHintsForTarget(NodeId target, int limit) =>
        _byTarget.TryGetValue(target, out var hints) ? [.. hints.GetOldest(limit)] : [];

    public IReadOnlyList<HintPosition> GetPositionsAfter(NodeId target, HintPosition? after, int limit) =>
        _byTarget.TryGetValue(target, out var hints) ? [.. hints.GetPositionsAfter(after).Take(limit)] : [];

    public void Write(NodeId target, Key key, Hint? hint)
    {
        var before = Read(target, key);
        _undoActions.Add(() => Put(target, key, before));
        Put(target, key, hint);
    }

    public byte[]? ReadMetadata(string name) => _metadata.GetValueOrDefault(name);

    public void WriteMetadata(string name, byte[]? content)
    {
        var before = ReadMetadata(name);
        _undoActions.Add(() => PutMetadata(name, before));
        PutMetadata(name, content);
    }

    public void Commit() => _undoActions.Clear();

    public void Rollback()
    {
        for (var i = _undoActions.Count - 1; i >= 0; i--)
        {
            _undoActions[i]();
        }

        _undoActions.Clear();
    }

    // This is a separate method so that the caller does not allocate a closure on every write.
    private Hint[] CollectHintsForKey(Key key) => [.. _byTarget.Values.Select(hints => hints.Read(key)).OfType<Hint>()];

    private void Put(NodeId target, Key key, Hint? hint)
    {
        if (!_byTarget.TryGetValue(target, out var hints))
        {
            _byTarget.Add(target, hints = new MemoryHintQueue(target));
        }

        hints.Put(key, hint);
        if (hints.IsEmpty)
        {
            _byTarget.Remove(target);
        }
    }

    private void PutMetadata(string name, byte[]? content)
    {
        if (content is null)
        {
            _metadata.Remove(name);
        }
        else
        {
            _metadata[name] = content;
        }
    }
}
