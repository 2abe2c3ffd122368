using DynamoKv.Client;
using DynamoKv.Engine.Testing;

namespace DynamoKv.Exercises.Checks;

/// <summary>The phone or laptop on which a solution runs.</summary>
/// <param name="Name">A name that no other device has.</param>
/// <param name="Client">The device's connection to the cluster.</param>
/// <param name="Time">The device's clock, which can be several minutes ahead.</param>
/// <param name="Random">Random numbers that repeat when a run is replayed.</param>
internal sealed record Device(string Name, IDynamoKvClient Client, TimeProvider Time, Random Random)
{
    private const int MaxSkewSeconds = 600;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);

    public static Device Create(SimulatedWorld world, string name, bool hasClientRetries = true)
    {
        var client = world.Client(name, options =>
        {
            options.AttemptTimeout = TimeSpan.FromSeconds(2);
            options.Retry.MaxAttempts = hasClientRetries ? options.Retry.MaxAttempts : 1;
        });
        var skew = TimeSpan.FromSeconds(world.Random.Next(MaxSkewSeconds));
        return new Device(name, client, new SkewedClock(world.Time, skew), world.Random);
    }

    public Task DelayAsync(TimeSpan delay) => Task.Delay(delay, Time);

    /// <summary>Reads a key, and tries again until the read succeeds.</summary>
    public Task<GetResult> ReadAsync(string key, GetOptions? options = null) =>
        RepeatAsync(() => Client.GetAsync(key, options), _ => true);

    /// <summary>Calls a function until its write is known to be applied.</summary>
    public Task RepeatUntilAppliedAsync(Func<Task<WriteResponse>> write) =>
        RepeatAsync(write, response => response.Outcome == WriteOutcome.Applied);

    private async Task<T> RepeatAsync<T>(Func<Task<T>> attempt, Func<T, bool> isDone)
    {
        while (true)
        {
            try
            {
                var result = await attempt();
                if (isDone(result))
                {
                    return result;
                }
            }
            catch (DynamoKvException)
            {
                // The request had no effect, so it is safe to send it again.
            }

            await DelayAsync(RetryInterval);
        }
    }
}
