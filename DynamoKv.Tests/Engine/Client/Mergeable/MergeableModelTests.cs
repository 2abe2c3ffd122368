// Compares three handles with a simple model, under stale reads, siblings, lost responses, failures and cancellation.
using CsCheck;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using Mishap = DynamoKv.Tests.Client.Mergeable.UnreliableKeyClient.Mishap;

namespace DynamoKv.Tests.Client.Mergeable;

public sealed class MergeableModelTests
{
    private const int Cases = 200;
    private const int Steps = 30;

    private static readonly string[] Actors = ["a", "b", "c"];

    [Fact]
    public void A_shared_counter_is_exact_under_faults() =>
        Gen.ULong.ForAll(seed => Run(CheckCounterAsync, seed), iter: Cases);

    [Slow]
    [Fact]
    public void A_shared_set_loses_no_add_and_restores_no_removed_element_under_faults() =>
        Gen.ULong.ForAll(seed => Run(CheckSetAsync, seed), iter: Cases);

    [Fact]
    public void A_shared_register_keeps_the_last_write_that_did_not_fail() =>
        Gen.ULong.ForAll(seed => Run(CheckRegisterAsync, seed), iter: Cases);

    private static void Run(Func<UnreliableKeyClient, DeterministicRandom, Task> check, ulong seed)
    {
        var random = new DeterministicRandom(seed);
        var mishaps = Enum.GetValues<Mishap>();
        var client = new UnreliableKeyClient
        {
            NextMishap = () => random.NextBool(0.2) ? Mishap.None : mishaps[random.NextInt32(mishaps.Length)],
            NextStaleness = () => random.NextInt32(5),
        };

        var run = check(client, random);

        // The fake client never waits, so an incomplete task means that a handle moved work to another thread.
        Assert.True(run.IsCompleted);
        run.GetAwaiter().GetResult();
    }

    private static async Task CheckCounterAsync(UnreliableKeyClient client, DeterministicRandom random)
    {
        var handles = Actors.Select(actor => new SharedCounter(client, "key", actor)).ToArray();
        var expected = 0L;
        for (var step = 0; step < Steps; step++)
        {
            var delta = random.NextInt32(200) - 80;
            expected += await CountsAsync(handles[random.NextInt32(3)].AddAsync(delta)) ? delta : 0;
            DeliverSometimes(client, random);
        }

        await HealAsync(client, handles.Select(handle => handle.FlushAsync()));
        Assert.Equal(expected, await new SharedCounter(client, "key").GetAsync());
    }

    private static async Task CheckSetAsync(UnreliableKeyClient client, DeterministicRandom random)
    {
        var handles = Actors.Select(actor => new SharedSet(client, "key", actor)).ToArray();
        var expected = new SortedSet<string>(StringComparer.Ordinal);
        for (var step = 0; step < Steps; step++)
        {
            var handle = handles[random.NextInt32(3)];
            if (random.NextBool(0.4) && (await handle.GetAsync()).ToArray() is [_, ..] visible)
            {
                var element = visible[random.NextInt32(visible.Length)];
                if (await CountsAsync(handle.RemoveAsync(element)))
                {
                    expected.Remove(element);
                    Assert.DoesNotContain(element, (await handle.GetAsync()).ToArray());
                }
            }
            else if (await CountsAsync(handle.AddAsync($"item-{step}")))
            {
                expected.Add($"item-{step}");
            }

            DeliverSometimes(client, random);
        }

        await HealAsync(client, handles.Select(handle => handle.FlushAsync()));
        Assert.Equal(expected.ToArray(), (await new SharedSet(client, "key").GetAsync()).ToArray());
    }

    private static async Task CheckRegisterAsync(UnreliableKeyClient client, DeterministicRandom random)
    {
        var clock = new SecondPerReadClock();
        var handles = Actors.Select(actor => new SharedRegister<int>(client, "key", actor, clock)).ToArray();
        var expected = 0;
        for (var step = 1; step <= Steps; step++)
        {
            var handle = handles[random.NextInt32(3)];
            if (await CountsAsync(handle.SetAsync(step)))
            {
                expected = step;
            }

            DeliverSometimes(client, random);
        }

        await HealAsync(client, handles.Select(handle => handle.FlushAsync()));
        Assert.Equal(expected, await new SharedRegister<int>(client, "key").GetAsync());
    }

    /// <summary>Returns true if the contract says that the change takes effect after a flush.</summary>
    private static async Task<bool> CountsAsync(Task<WriteResponse> change)
    {
        try
        {
            await change;
            return true;
        }
        catch (Exception error) when (error is DynamoKvException or OperationCanceledException)
        {
            return error is OperationCanceledException;
        }
    }

    private static void DeliverSometimes(UnreliableKeyClient client, DeterministicRandom random)
    {
        if (random.NextBool(0.2))
        {
            client.DeliverDelayedWrites();
        }
    }

    private static async Task HealAsync(UnreliableKeyClient client, IEnumerable<Task<WriteResponse>> lazyFlushes)
    {
        client.Script();
        foreach (var flush in lazyFlushes)
        {
            Assert.Equal(WriteOutcome.Applied, (await flush).Outcome);
        }

        client.DeliverDelayedWrites();
        client.NextStaleness = () => 0;
    }

    private sealed class SecondPerReadClock : TimeProvider
    {
        private int _seconds;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddSeconds(++_seconds);
    }
}
