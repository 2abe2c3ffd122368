using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace ClientCheck;

/// <summary>One client that changes the shared counter and set, and records what must take effect.</summary>
/// <remarks>
/// A change that returns takes effect exactly once, even if its outcome is unknown, because the handle writes it
/// again. A change that throws never takes effect.
/// </remarks>
internal sealed class Writer : IDisposable
{
    private readonly string _name;
    private readonly ExpectedState _expected;
    private readonly DynamoKvClient _client;
    private readonly SharedCounter _counter;
    private readonly SharedSet _set;
    private int _applied;

    public Writer(string name, DynamoKvClientOptions options, string counterKey, string setKey, ExpectedState expected)
    {
        (_name, _expected, _client) = (name, expected, new DynamoKvClient(options));
        (_counter, _set) = (new SharedCounter(_client, counterKey), new SharedSet(_client, setKey));
    }

    public int Applied => Volatile.Read(ref _applied);

    public int Unknown { get; private set; }

    public int Failed { get; private set; }

    public string LastError { get; private set; } = "none";

    /// <summary>Makes changes until stopped. A change is never canceled, so that its result is always known.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        for (var step = 0; !stop.IsCancellationRequested; step++)
        {
            await ChangeCounterAsync();

            // Half of the items are never removed, because a removal would hide a lost add.
            await AddItemAsync($"{_name}-{step}", isRemovable: step % 2 == 0);
            if (step % 2 == 1 && _expected.Removable.TryDequeue(out var item))
            {
                await RemoveItemAsync(item);
            }
        }
    }

    /// <summary>Writes the pending changes, and returns null if none remain.</summary>
    public async Task<string?> FlushAsync(CancellationToken cancellationToken)
    {
        WriteResponse[] responses =
            [await _counter.FlushAsync(cancellationToken), await _set.FlushAsync(cancellationToken)];
        return responses.FirstOrDefault(response => response.Outcome != WriteOutcome.Applied) is { } pending
            ? $"{_name} could not flush its changes: {pending.Outcome}. {pending.Cause?.Message}"
            : null;
    }

    public void Dispose() => _client.Dispose();

    private async Task ChangeCounterAsync()
    {
        // Varied amounts make it unlikely that a lost change and a repeated change cancel out.
        var delta = Random.Shared.Next(1, 1_000_000) * (Random.Shared.Next(4) == 0 ? -1 : 1);
        if (await TryChangeAsync(() => _counter.AddAsync(delta)) is not null)
        {
            _expected.AddToCounter(delta);
        }
    }

    private async Task AddItemAsync(string item, bool isRemovable)
    {
        if (await TryChangeAsync(() => _set.AddAsync(item)) is not { } outcome)
        {
            return;
        }

        _expected.RecordAdd(item);

        // A removal affects only the adds that it observes. Three nodes with N=3 have no fallback nodes, so read and
        // write quorums overlap, and every client observes an applied add.
        if (isRemovable && outcome == WriteOutcome.Applied)
        {
            _expected.Removable.Enqueue(item);
        }
    }

    private async Task RemoveItemAsync(string item)
    {
        if (await TryChangeAsync(() => _set.RemoveAsync(item)) is not null)
        {
            _expected.RecordRemove(item);
        }
    }

    /// <summary>Counts the result of a change. Returns null if the change failed.</summary>
    private async Task<WriteOutcome?> TryChangeAsync(Func<Task<WriteResponse>> change)
    {
        try
        {
            var response = await change();
            switch (response.Outcome)
            {
                case WriteOutcome.Applied:
                    Interlocked.Increment(ref _applied);
                    break;
                case WriteOutcome.Unknown:
                    Unknown++;
                    LastError = response.Cause?.Message ?? LastError;
                    break;
                default:
                    throw new CheckFailedException($"A change by {_name} had the outcome {response.Outcome}.");
            }

            return response.Outcome;
        }
        catch (DynamoKvException exception)
        {
            Failed++;
            LastError = exception.Message;
            return null;
        }
    }
}
