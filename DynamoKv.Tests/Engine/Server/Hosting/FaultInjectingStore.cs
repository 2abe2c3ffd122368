// A replica store wrapper that lets tests simulate blocked commits, a full disk and failures.

namespace DynamoKv.Tests.Hosting;

/// <summary>Lets a test inject delays and failures into the store of a node host.</summary>
internal sealed class StoreFaultInjector : IDisposable
{
    private readonly SemaphoreSlim _commitBlocked = new(0);
    private volatile TaskCompletionSource? _commitGate;
    private volatile Func<bool, Exception?> _getCommitError = _ => null;

    /// <summary>
    /// Blocks commits that contain rows until <see cref="UnblockCommits"/> is called. Metadata-only commits, which a node can
    /// make at any time, are not blocked.
    /// </summary>
    public void BlockCommits() => _commitGate = _commitGate is { Task.IsCompleted: false } closed ? closed : new();

    public void UnblockCommits() => _commitGate?.TrySetResult();

    /// <summary>Waits until a commit that contains rows is blocked.</summary>
    public async Task WaitForBlockedCommitAsync() => Assert.True(await _commitBlocked.WaitAsync(Eventually.Timeout), "Timed out waiting for a commit.");

    /// <summary>Makes commits throw the exception that the callback returns, or succeed if it returns null.</summary>
    public void FailCommits(Func<Exception?> error) => _getCommitError = _ => error();

    /// <summary>Like <see cref="FailCommits"/>, but takes effect at the next commit that contains rows.</summary>
    public void FailFromNextRowCommit(Func<Exception?> error)
    {
        var isFailing = false;
        _getCommitError = hasRows => (isFailing |= hasRows) ? error() : null;
    }

    /// <summary>The simulated free space. A commit that writes more metadata than this fails as disk full.</summary>
    public int FreeBytes { get; set; } = int.MaxValue;

    /// <summary>The key whose writes fail, or null if all writes succeed.</summary>
    public string? UnwritableKey { get; set; }

    /// <summary>The key whose row is reported as corrupt, or null if no row is corrupt.</summary>
    public string? CorruptKey { get; set; }

    /// <summary>Completes when the store first runs maintenance.</summary>
    public TaskCompletionSource Maintained { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void BeforeWrite(Key key)
    {
        if (key.Text == UnwritableKey)
        {
            throw new StoreFailedException($"The stored data for {key} is damaged.");
        }
    }

    public void BeforeCommit(bool hasRows, int metadataBytes)
    {
        if (metadataBytes > FreeBytes)
        {
            throw new StoreFullException("The disk is full.");
        }

        if (hasRows && _commitGate?.Task is { IsCompleted: false } opened)
        {
            _commitBlocked.Release();
            opened.Wait(Eventually.Timeout);
        }

        if (_getCommitError(hasRows) is { } error)
        {
            throw error;
        }
    }

    public void Dispose() => _commitBlocked.Dispose();
}

/// <summary>Wraps a replica store and applies the injected faults to reads, writes and commits.</summary>
internal sealed class FaultInjectingStore(IReplicaStore inner, StoreFaultInjector faults) : IReplicaStore
{
    private bool _hasUncommittedRows;
    private int _metadataBytes;

    public NodeId Node => inner.Node;

    public StoreStatistics Statistics => inner.Statistics;

    public IReadOnlyList<HintTarget> HintTargets => inner.HintTargets;

    public long Incarnation => inner.Incarnation;

    public long BeginIncarnation(long atLeast) => inner.BeginIncarnation(atLeast);

    public StoredRow Read(Key key) => key.Text == faults.CorruptKey ? new StoredRow(RowState.Damaged, SiblingSet.Empty) : inner.Read(key);

    public void Write(Key key, SiblingSet versions)
    {
        faults.BeforeWrite(key);
        _hasUncommittedRows = true;
        inner.Write(key, versions);
    }

    public IReadOnlyList<KeyValuePair<Key, SiblingSet>> Scan(Key? after, int limit) => inner.Scan(after, limit);

    public Hint? ReadHint(NodeId target, Key key) => inner.ReadHint(target, key);

    public IReadOnlyList<Hint> HintsOf(Key key) => inner.HintsOf(key);

    public IReadOnlyList<Hint> HintsFor(NodeId target, int limit) => inner.HintsFor(target, limit);

    public void WriteHint(Hint hint) => inner.WriteHint(hint);

    public void RemoveHint(NodeId target, Key key) => inner.RemoveHint(target, key);

    public byte[]? ReadMetadata(string name) => inner.ReadMetadata(name);

    public void WriteMetadata(string name, ReadOnlyMemory<byte>? content)
    {
        _metadataBytes += content?.Length ?? 0;
        inner.WriteMetadata(name, content);
    }

    public bool IsCommitFree => !_hasUncommittedRows;

    public void Commit()
    {
        var (hasRows, metadataBytes) = (_hasUncommittedRows, _metadataBytes);
        (_hasUncommittedRows, _metadataBytes) = (false, 0);
        faults.BeforeCommit(hasRows, metadataBytes);
        inner.Commit();
    }

    public void Tidy()
    {
        inner.Tidy();
        faults.Maintained.TrySetResult();
    }

    public void Dispose() => inner.Dispose();
}

/// <summary>Creates stores that share one fault injector.</summary>
internal sealed class FaultInjectingStoreFactory(IStoreFactory inner, StoreFaultInjector faults) : IStoreFactory
{
    public IReplicaStore Open(NodeId node) => new FaultInjectingStore(inner.Open(node), faults);

    public void Erase(NodeId node) => inner.Erase(node);

    public void Dispose() => inner.Dispose();
}
