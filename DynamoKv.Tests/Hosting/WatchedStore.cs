// A store that a test can hold up, fill and break.

namespace DynamoKv.Tests.Hosting;

/// <summary>What is done to the disk of a host, from the test's thread.</summary>
internal sealed class DiskLever : IDisposable
{
    private readonly SemaphoreSlim _arrived = new(0);
    private volatile TaskCompletionSource? _gate; // the thread pool makes up for a thread that waits for a task
    private volatile Func<bool, Exception?> _problem = _ => null;

    /// <summary>
    /// From now on commits with rows wait until <see cref="Release"/>; what a node notes of itself, at times of its
    /// own, goes through.
    /// </summary>
    public void Hold() => _gate = _gate is { Task.IsCompleted: false } closed ? closed : new();

    public void Release() => _gate?.TrySetResult();

    /// <summary>Waits until a commit with rows has come to the closed gate.</summary>
    public async Task ArrivedAsync() => Assert.True(await _arrived.WaitAsync(TimeSpan.FromSeconds(10)), "No commit came.");

    /// <summary>From now on commits fail with this; null: they succeed again.</summary>
    public void FailWith(Func<Exception?> problem) => _problem = _ => problem();

    /// <summary>From the next commit with rows on, commits fail with this; null: they succeed again.</summary>
    public void FailFromNextRowWith(Func<Exception?> problem)
    {
        var hasBegun = false;
        _problem = holdsRows => (hasBegun |= holdsRows) ? problem() : null;
    }

    /// <summary>A commit with notes of more bytes finds the disk full.</summary>
    public int Room { get; set; } = int.MaxValue;

    /// <summary>The key that can't be written; null: every one can.</summary>
    public string? BadKey { get; set; }

    /// <summary>The key whose row reads as damaged; null: none does.</summary>
    public string? DamagedKey { get; set; }

    public void BeforeWrite(Key key)
    {
        if (key.Text == BadKey)
        {
            throw new StoreFailedException($"The place of {key} is damaged.");
        }
    }

    public void BeforeCommit(bool holdsRows, int noted)
    {
        if (noted > Room)
        {
            throw new StoreFullException("The disk is full.");
        }

        if (holdsRows && _gate?.Task is { IsCompleted: false } opened)
        {
            _arrived.Release();
            opened.Wait(TimeSpan.FromSeconds(10));
        }

        if (_problem(holdsRows) is { } problem)
        {
            throw problem;
        }
    }

    public void Dispose() => _arrived.Dispose();
}

/// <summary>Passes everything on, but for commits, which the lever rules.</summary>
internal sealed class WatchedStore(IReplicaStore inner, DiskLever lever) : IReplicaStore
{
    private bool _holdsRows;
    private int _noted;

    public NodeId Node => inner.Node;

    public StoreStatistics Statistics => inner.Statistics;

    public IReadOnlyList<HintTarget> HintTargets => inner.HintTargets;

    public long Incarnation => inner.Incarnation;

    public long BeginIncarnation(long atLeast) => inner.BeginIncarnation(atLeast);

    public StoredRow Read(Key key) => key.Text == lever.DamagedKey ? new StoredRow(RowState.Damaged, SiblingSet.Empty) : inner.Read(key);

    public void Write(Key key, SiblingSet versions)
    {
        lever.BeforeWrite(key);
        _holdsRows = true;
        inner.Write(key, versions);
    }

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => inner.Scan(after, limit);

    public Hint? ReadHint(NodeId target, Key key) => inner.ReadHint(target, key);

    public IReadOnlyList<Hint> HintsOf(Key key) => inner.HintsOf(key);

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => inner.HintsFor(target, limit);

    public void WriteHint(Hint hint) => inner.WriteHint(hint);

    public void RemoveHint(NodeId target, Key key) => inner.RemoveHint(target, key);

    public byte[]? ReadNote(string name) => inner.ReadNote(name);

    public void WriteNote(string name, ReadOnlyMemory<byte>? content)
    {
        _noted += content?.Length ?? 0;
        inner.WriteNote(name, content);
    }

    public bool IsCommitFree => !_holdsRows;

    public void Commit()
    {
        var (holdsRows, noted) = (_holdsRows, _noted);
        (_holdsRows, _noted) = (false, 0);
        lever.BeforeCommit(holdsRows, noted);
        inner.Commit();
    }

    public void Tidy() => inner.Tidy();

    public void Dispose() => inner.Dispose();
}

/// <summary>Opens watched stores.</summary>
internal sealed class WatchedStores(IStoreFactory inner, DiskLever lever) : IStoreFactory
{
    public IReplicaStore Open(NodeId node) => new WatchedStore(inner.Open(node), lever);

    public void Erase(NodeId node) => inner.Erase(node);

    public void Dispose() => inner.Dispose();
}
