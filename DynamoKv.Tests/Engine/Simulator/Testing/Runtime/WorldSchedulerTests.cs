using DynamoKv.Engine.Testing;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Runtime;

/// <summary>Tests that escapes, deadlocks, endless loops and unhandled exceptions end a run with the reason.</summary>
public sealed class WorldSchedulerTests
{
    // An escape ends the wait at once, so this limit only makes the tests independent of the machine's speed.
    private static readonly WorldLimits Patient = new() { EscapeWait = TimeSpan.FromMinutes(5) };

    private static readonly Dictionary<string, Func<SimulatedWorld, Task>> Escapes = new()
    {
        ["thread pool"] = async _ => await Task.Run(() => 1, NoToken),
        ["thread pool, finished before the await"] = _ =>
        {
            var task = Task.Run(() => 1, NoToken);
            SpinWait.SpinUntil(() => task.IsCompleted);
            return task;
        },
        ["ConfigureAwait"] = async world => await world.Client("ann").ReadAsync().ConfigureAwait(false),
        ["ContinueWith"] = world => world.DelayAsync(Seconds(1)).ContinueWith(_ => 1, TaskScheduler.Default),
        ["real timer"] = async _ =>
        {
            var fired = new TaskCompletionSource();
            using var timer = new Timer(_ => fired.SetResult(), null, 1, Timeout.Infinite);
            await fired.Task;
        },
        ["task completed elsewhere"] = async world =>
        {
            var completion = new TaskCompletionSource();
            SynchronizationContext.Current!.Post(_ => new Thread(() => completion.SetResult()).UnsafeStart(), null);
            await completion.Task;
        },
        ["world used without the execution context"] = world =>
        {
            var thread = new Thread(() => world.Random.Next());
            thread.UnsafeStart();
            thread.Join();
            return Task.CompletedTask;
        },
    };

    public static TheoryData<string> EscapeNames => [.. Escapes.Keys];

    [Theory]
    [MemberData(nameof(EscapeNames))]
    public void Code_that_leaves_the_scheduler_is_reported(string name) =>
        Assert.Equal(WorldProblemKind.Escape, WorldRunner.Execute(Calm, Escapes[name], limits: Patient).Problem?.Kind);

    [Fact]
    public async Task Escaped_code_that_outlives_its_run_has_no_effect_and_gets_no_exception()
    {
        var (resume, leftover) = (new TaskCompletionSource(), (Task<Task>?)null);
        var result = WorldRunner.Execute(
            Calm,
            world => leftover = Task.Run<Task>(
                async () =>
                {
                    await resume.Task;
                    world.Faults.Crash("A");
                    return world.Client("ann").ReadAsync();
                },
                NoToken),
            limits: Patient);
        var events = result.Log.Count;

        resume.SetResult();

        Assert.False((await leftover!).IsCompleted);
        Assert.Equal(events, result.Log.Count);
    }

    [Fact]
    public void A_run_leaves_the_contexts_of_its_caller_unchanged()
    {
        var (before, local) = (SynchronizationContext.Current, new AsyncLocal<int>());

        Pass(_ => Task.FromResult(local.Value = 1));

        Assert.Same(before, SynchronizationContext.Current);
        Assert.Equal(0, local.Value);
    }

    [Fact]
    public void A_semaphore_orders_concurrent_requests_without_an_escape() => Pass(async world =>
    {
        var ann = world.Client("ann");
        using var gate = new SemaphoreSlim(1);
        await Task.WhenAll(Enumerable.Range(0, 3).Select(async _ =>
        {
            await gate.WaitAsync(NoToken);
            await ann.ReadAsync();
            gate.Release();
        }));

        Assert.Equal(3, world.Attempts.DistinctBy(attempt => attempt.SentAt).Count());
    });

    [Fact]
    public void A_deadlock_is_reported_when_the_last_request_has_finished()
    {
        var result = WorldRunner.Execute(
            Calm,
            world => Task.WhenAll(world.Client("ann").ReadAsync(), new TaskCompletionSource().Task),
            limits: new WorldLimits { EscapeWait = TimeSpan.Zero });

        Assert.Equal(WorldProblemKind.Deadlock, result.Problem?.Kind);
        Assert.Equal(result.Attempts.Single().EndedAt, result.Elapsed);
    }

    [Theory]
    [InlineData("100 requests")]
    [InlineData("of simulated time. It may be")]
    [InlineData("10,000 steps")]
    [Limit("Length of a Simulate run")]
    public void An_endless_loop_ends_at_a_limit(string limit)
    {
        var heartbeat = new WorldHeartbeat();
        var result = WorldRunner.Execute(
            Calm,
            async world =>
            {
                var ann = world.Client("ann");
                while (true)
                {
                    await Task.Yield();
                    await (limit switch
                    {
                        "100 requests" => ann.ReadAsync(),
                        "10,000 steps" => Task.CompletedTask,
                        _ => world.DelayAsync(Seconds(1)),
                    });
                }
            },
            heartbeat,
            new WorldLimits { MaxRequests = 100, MaxElapsed = Seconds(10), MaxSteps = 10_000 });

        Assert.Equal(WorldProblemKind.Limit, result.Problem?.Kind);
        Assert.Contains(limit, result.Problem!.Message, StringComparison.Ordinal);
        Assert.True(heartbeat.Beats > 10);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_exception_that_nothing_can_await_fails_the_run(bool isFromTimer)
    {
        var thrown = new FormatException();
        Action fireAndForget = async () => await Task.FromException(thrown);

        var result = WorldRunner.Execute(Calm, async world =>
        {
            if (isFromTimer)
            {
                using var timer = world.Time.CreateTimer(_ => throw thrown, null, Seconds(1), Timeout.InfiniteTimeSpan);
                await world.DelayAsync(Seconds(2));
            }
            else
            {
                fireAndForget();
            }
        });

        Assert.Same(thrown, result.Exception?.InnerException);
    }
}
