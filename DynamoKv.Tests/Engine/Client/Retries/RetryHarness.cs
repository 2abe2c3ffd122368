using System.Collections.Concurrent;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

/// <summary>A single-threaded synchronization context that runs a client with scripted nodes and manual time.</summary>
internal sealed class RetryHarness : SynchronizationContext, ISimulationContext, IDisposable
{
    private readonly ConcurrentQueue<Action> _posted = [];

    /// <summary>Creates a client for one node per letter. By default, its first node is the first letter.</summary>
    public RetryHarness(string hosts, Action<DynamoKvClientOptions>? configure = null, Func<double>? jitter = null)
    {
        Options = new DynamoKvClientOptions { TimeProvider = Time };
        foreach (var host in hosts)
        {
            Options.Nodes.Add(new Uri($"http://{host}:8080"));
        }

        configure?.Invoke(Options);
        Transport = new ScriptedNodeTransport(Time);
        Client = new DynamoKvClient(Options, Transport, new SuppliedRandom(jitter ?? (() => 0)));
    }

    public static KeyContext Cart { get; } = KeyContext.Blind("cart");

    public ManualTimeProvider Time { get; } = new();

    TimeProvider ISimulationContext.Time => Time;

    public Random ActorRandom => throw new NotSupportedException();

    public DynamoKvClientOptions Options { get; }

    public ScriptedNodeTransport Transport { get; }

    public DynamoKvClient Client { get; }

    public double[] AttemptMilliseconds => [.. Transport.Attempts.Select(attempt => attempt.At.TotalMilliseconds)];

    public void Script(params FakeReply[] replies) => Array.ForEach(replies, Transport.Script.Enqueue);

    /// <summary>Lets manual time pass inside <see cref="Run"/>, which advances the clock to the next timer.</summary>
    public async Task AdvanceAsync(TimeSpan duration)
    {
        var elapsed = new TaskCompletionSource();
        using var timer = Time.CreateTimer(_ => elapsed.SetResult(), null, duration, Timeout.InfiniteTimeSpan);
        await elapsed.Task;
    }

    public GetResult Get() => Run(token => Client.GetAsync("cart", null, token));

    public WriteResponse Put() => Run(token => Client.PutAsync(Cart, "milk", null, token));

    public WriteResponse Update(bool isIdempotent) => Run(token => Client.UpdateAsync(
        "cart",
        _ => BinaryData.FromString("milk"),
        siblings => siblings[0],
        new UpdateOptions { IsIdempotent = isIdempotent },
        token));

    public IReadOnlyList<BatchResult> Batch(IEnumerable<BatchOperation> operations) =>
        Run(token => Client.BatchAsync([.. operations], token));

    public List<string> ListKeys(string? prefix = null) => Run(async token =>
    {
        List<string> keys = [];
        await foreach (var key in Client.ListKeysAsync(prefix, token))
        {
            keys.Add(key);
        }

        return keys;
    });

    /// <summary>Runs an operation to completion. Timers fire outside this context, as real timers do.</summary>
    public T Run<T>(Func<CancellationToken, Task<T>> operation)
    {
        var original = Current;
        try
        {
            SetSynchronizationContext(this);
            var task = operation(CancellationToken.None);
            while (!task.IsCompleted)
            {
                if (_posted.TryDequeue(out var continuation))
                {
                    SetSynchronizationContext(this);
                    continuation();
                }
                else
                {
                    SetSynchronizationContext(null);
                    Time.Advance(Time.TimeUntilNextTimer ?? throw new InvalidOperationException(
                        "The operation is waiting for something other than this context or its clock."));
                }
            }

            return task.GetAwaiter().GetResult();
        }
        finally
        {
            SetSynchronizationContext(original);
        }
    }

    public override void Post(SendOrPostCallback d, object? state) => _posted.Enqueue(() => d(state));

    public void Dispose() => Client.Dispose();

    private sealed class SuppliedRandom(Func<double> next) : Random
    {
        public override double NextDouble() => next();
    }
}
