using System.Threading.Channels;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests what a hunt of application code reaches, and how it reports a hunt that proves little.</summary>
public sealed class HuntReachTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_test_without_requests_is_refused()
    {
        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => HuntAsync(3, _ => Task.CompletedTask));

        Assert.Contains("never sent a request", misuse.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_conditions_that_no_run_reaches_are_reported()
    {
        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => HuntAsync(5, async world =>
        {
            world.Sometimes("stored", await TryPutAsync(world.Client("ann"), "k"));
            world.Sometimes("idle", world.Attempts.Count == 0);
        }));

        Assert.StartsWith("No run reached 'idle', which", misuse.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_flush_after_settling_causes_no_warning()
    {
        var report = await HuntAsync(5, async world =>
        {
            var client = world.Client("ann");
            await TryPutAsync(client, "order");
            await Record.ExceptionAsync(() => new SharedCounter(client, "likes").AddAsync(1, new(canceled: true)));
            await world.SettleAsync();
            await client.FlushAsync(CancellationToken.None);
        });

        Assert.Empty(report.Warnings);
    }

    [Fact]
    public async Task Writes_after_settling_cause_a_warning()
    {
        var report = await HuntAsync(5, async world =>
        {
            await world.SettleAsync();
            await TryPutAsync(world.Client("ann"), "order");
        });

        Assert.Equal((5, 0), (report.AcknowledgedWrites, report.ReadsWithSiblings));
        Assert.StartsWith("5 writes ran after SettleAsync", report.Warnings[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requests_in_the_setup_do_not_count_as_tested()
    {
        var report = await HuntAsync(5, async world =>
        {
            var client = world.Client("ann");
            await world.SetUpAsync(() => TryPutAsync(client, "catalog"));
            await world.SettleAsync();
            await client.GetAsync("catalog", options: null, WorldTestRuns.NoToken);
        });

        Assert.Equal((5, 0), (report.Requests, report.AcknowledgedWrites));
        Assert.Collection(
            report.Warnings,
            one => Assert.StartsWith("No request ran before SettleAsync", one, StringComparison.Ordinal),
            one => Assert.StartsWith("No write was acknowledged", one, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Faults_spare_the_setup_and_start_after_it()
    {
        var failedSetups = 0;
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => HuntAsync(200, async world =>
        {
            var client = world.Client("ann");
            await world.SetUpAsync(async () => failedSetups += await TryPutAsync(client, "catalog") ? 0 : 1);
            await TryPutAsync(client, "order");
            await world.SettleAsync();
            Assert.True((await client.GetAsync("order", options: null, WorldTestRuns.NoToken)).Exists, "No order.");
        }));

        Assert.Equal((0, "No order."), (failedSetups, failure.InnerException!.Message));
    }

    [Slow]
    [Theory]
    [InlineData(1UL)]
    [InlineData(2UL)]
    [InlineData(3UL)]
    [InlineData(4UL)]
    [InlineData(5UL)]
    public async Task Two_clients_can_claim_one_name_in_a_partition(ulong seed)
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => HuntAsync(1_000, ClaimAsync, seed));

        Assert.Equal("Both own the name.", failure.InnerException!.Message);

        static async Task ClaimAsync(SimulatedWorld world)
        {
            var once = new WriteOptions { IfAbsent = true };
            var won = await Task.WhenAll(
                TryPutAsync(world.Client("a"), "user/x", once), TryPutAsync(world.Client("b"), "user/x", once));
            Assert.False(won[0] && won[1], "Both own the name.");
        }
    }

    [Fact]
    public async Task The_story_shows_where_long_values_differ()
    {
        var failure = await Assert.ThrowsAsync<SimulationFailedException>(() => HuntAsync(1, async world =>
        {
            var client = world.Client("ann");
            await client.WriteAsync(new string('x', 200) + "first");
            await client.WriteAsync(new string('x', 200) + "second");
            Assert.Fail("Written twice.");
        }));

        Assert.Matches("(?s)xfirst.*xsecond", failure.Message);
    }

    [Fact]
    public async Task An_escape_from_the_scheduler_names_the_call()
    {
        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => HuntAsync(1, async world =>
        {
            var keys = Channel.CreateUnbounded<string>();
            var worker = WorkAsync(world.Client("ann"), keys);
            await keys.Writer.WriteAsync("k", WorldTestRuns.NoToken);
            keys.Writer.Complete();
            await worker;
        }));

        Assert.Matches("ReadAllAsync|WorkAsync", misuse.Message);
    }

    private static async Task WorkAsync(IDynamoKvClient client, ChannelReader<string> keys)
    {
        await foreach (var key in keys.ReadAllAsync(WorldTestRuns.NoToken))
        {
            await TryPutAsync(client, key);
        }
    }

    private static async Task<bool> TryPutAsync(IDynamoKvClient client, string key, WriteOptions? options = null)
    {
        try
        {
            var response = await client.PutAsync(KeyContext.Blind(key), "mine", options, WorldTestRuns.NoToken);
            return response.Outcome == WriteOutcome.Applied;
        }
        catch (DynamoKvException)
        {
            return false;
        }
    }

    private Task<HuntReport> HuntAsync(int runs, Func<SimulatedWorld, Task> test, ulong seed = 42) => new TestHunt(
        new SimulateOptions { Runs = runs, Seed = seed, OutputFolder = _folder.Path },
        test,
        new TestProcess(new ManualTimeProvider(), _ => null, () => false)).HuntAsync();
}
