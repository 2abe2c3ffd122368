using DynamoKv.Client;
using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Tests.Client.Mergeable;

/// <summary>A client for one key in memory, with siblings, stale reads and injected faults.</summary>
internal sealed class UnreliableKeyClient : IDynamoKvClient
{
    private const int MaxAttempts = 2;

    private readonly List<BinaryData> _values = [];
    private readonly List<int[]> _history = [[]];
    private readonly List<(KeyContext Context, BinaryData Value)> _delayed = [];

    /// <summary>Gives the client a stopped clock, because a timer's flush would race with the test's thread.</summary>
    public UnreliableKeyClient()
    {
        var outer = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new StoppedClockContext());
        _ = MergeableCache.Of(this);
        SynchronizationContext.SetSynchronizationContext(outer);
    }

    /// <summary>What happens to one attempt of an update.</summary>
    public enum Mishap
    {
        None,
        ReadFails,
        WriteRejected,
        RequestLost,
        ResponseLost,
        WriteDelayed,
        CanceledDuringRead,
        CanceledDuringWrite,
    }

    public Func<Mishap> NextMishap { get; set; } = () => Mishap.None;

    /// <summary>Returns how many writes the next read misses.</summary>
    public Func<int> NextStaleness { get; set; } = () => 0;

    /// <summary>Every read waits for this task.</summary>
    public Task Gate { get; set; } = Task.CompletedTask;

    public int ReadCount { get; private set; }

    public string[] Stored => [.. _history[^1].Select(id => _values[id].ToString())];

    public void Script(params Mishap[] mishaps)
    {
        var remaining = new Queue<Mishap>(mishaps);
        NextMishap = () => remaining.TryDequeue(out var next) ? next : Mishap.None;
    }

    public void AddSibling(string value) => Store(KeyContext.Blind("key"), new BinaryData(value));

    public void DeleteAll() => _history.Add([]);

    public void DeliverDelayedWrites()
    {
        _delayed.ForEach(write => Store(write.Context, write.Value));
        _delayed.Clear();
    }

    public async Task<GetResult> GetAsync(string key, GetOptions? options, CancellationToken cancellationToken)
    {
        ReadCount++;
        await Gate;
        var ids = _history[Math.Max(0, _history.Count - 1 - NextStaleness())];
        var context = KeyContext.FromToken(key, "ids," + string.Join(',', ids));
        return new GetResult(context, [.. ids.Select(id => new StoredSibling(_values[id]))]);
    }

    public async Task<WriteResponse> UpdateAsync(
        string key,
        Func<BinaryData?, BinaryData> change,
        Func<IReadOnlyList<BinaryData>, BinaryData> merge,
        UpdateOptions? options,
        CancellationToken cancellationToken)
    {
        var failure = new DynamoKvException(DynamoKvError.Unavailable, "Injected failure.");
        var mayBeApplied = false;
        for (var attempt = 0; attempt < (options is { IsIdempotent: true } ? MaxAttempts : 1); attempt++)
        {
            var mishap = NextMishap();
            if (mishap == Mishap.ReadFails)
            {
                continue;
            }

            CancelIf(mishap == Mishap.CanceledDuringRead);
            var read = await GetAsync(key, null, cancellationToken);
            var value = change(read.Resolve(merge));
            if (mishap is Mishap.None or Mishap.ResponseLost)
            {
                Store(read.Context, value);
            }
            else if (mishap is Mishap.WriteDelayed or Mishap.CanceledDuringWrite)
            {
                _delayed.Add((read.Context, value));
            }

            CancelIf(mishap == Mishap.CanceledDuringWrite);
            if (mishap == Mishap.None)
            {
                return new WriteResponse(WriteOutcome.Applied);
            }

            mayBeApplied |= mishap != Mishap.WriteRejected;
        }

        return mayBeApplied ? new WriteResponse(WriteOutcome.Unknown) { Cause = failure } : throw failure;
    }

    public Task<WriteResponse> PutAsync(
        KeyContext context, BinaryData value, WriteOptions? options, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<WriteResponse> DeleteAsync(
        KeyContext context, WriteOptions? options, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public IAsyncEnumerable<string> ListKeysAsync(string? prefix, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<IReadOnlyList<BatchResult>> BatchAsync(
        IReadOnlyList<BatchOperation> operations, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    private static void CancelIf(bool condition) => new CancellationToken(condition).ThrowIfCancellationRequested();

    private void Store(KeyContext context, BinaryData value)
    {
        var superseded = (context.Token ?? "").Split(',');
        var kept = _history[^1].Where(id => !superseded.Contains(id.ToString(CultureInfo.InvariantCulture)));
        _history.Add([.. kept, _values.Count]);
        _values.Add(value);
    }

    private sealed class StoppedClockContext : SynchronizationContext, ISimulationContext
    {
        public TimeProvider Time { get; } = new ManualTimeProvider();

        public Random ActorRandom { get; } = new DrawnRandom(new DeterministicRandom(1));
    }

    private sealed class DrawnRandom(DeterministicRandom source) : Random
    {
        protected override double Sample() => source.NextDouble();
    }
}
