using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests the watchdog. The code under test advances the watchdog's clock, so no test waits.</summary>
public sealed class RunWatchdogTests
{
    private readonly ManualTimeProvider _time = new();

    [Fact]
    [Limit("Real time that a Simulate test can block")]
    public async Task Reports_a_test_that_blocks_for_30_seconds()
    {
        var isReported = false;
        try
        {
            var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => RunAsync(_ =>
            {
                // The first poll sees the progress that the run made before it blocked.
                _time.Advance(TimeSpan.FromSeconds(31));
                while (!Volatile.Read(ref isReported))
                {
                    Thread.Yield();
                }

                return Task.CompletedTask;
            }));

            Assert.Contains("blocked the simulator for 30 s", misuse.Message, StringComparison.Ordinal);
        }
        finally
        {
            Volatile.Write(ref isReported, true);
        }
    }

    [Fact]
    public async Task Reports_a_test_that_waits_for_a_result_synchronously()
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var run = RunAsync(world =>
        {
            var read = world.Client("ann").GetAsync("cart");
            started.SetResult();
            return Task.FromResult(read.Result);
        });
        await started.Task;

        _time.Advance(TimeSpan.FromSeconds(31));

        var misuse = await Assert.ThrowsAsync<SimulationMisuseException>(() => run);
        Assert.Contains(".Result", misuse.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Does_not_trip_while_a_slow_run_makes_progress()
    {
        var result = await RunAsync(async world =>
        {
            for (var step = 0; step < 10; step++)
            {
                _time.Advance(TimeSpan.FromSeconds(29));
                await world.DelayAsync(TimeSpan.FromMilliseconds(1));
            }
        });

        Assert.True(result.HasPassed);
    }

    [Fact]
    public async Task Does_not_trip_under_a_debugger()
    {
        var result = await RunAsync(
            _ =>
            {
                _time.Advance(TimeSpan.FromMinutes(10));
                return Task.CompletedTask;
            },
            isDebugging: true);

        Assert.True(result.HasPassed);
    }

    private Task<WorldRunResult> RunAsync(Func<SimulatedWorld, Task> test, bool isDebugging = false)
    {
        var process = new TestProcess(_time, _ => null, () => isDebugging);
        var watchdog = new RunWatchdog(test, new SimulateOptions().BlockTimeout, process);
        return watchdog.StartAsync(() => watchdog.Execute(new WorldCase(new ScenarioFile { Name = "test" }, [])));
    }
}
