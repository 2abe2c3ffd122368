using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Tests backoff, jitter and retry budgets of simulated clients.</summary>
public sealed class ClientBackoffTests
{
    [Fact]
    public void Backoff_doubles_on_each_retry_up_to_the_maximum()
    {
        using var run = RunWithAllNodesPaused(new ClientRetry(4, Ms(250)) { Backoff = Ms(100), LongestBackoff = Ms(300) }, PutStep("w1", StartAt(100)));

        Assert.Equal([AtMs(100), AtMs(450), AtMs(900), AtMs(1450), AtMs(2000)], run.GetClientRequests().Select(one => one.At));
        Assert.Equal(1, run.Workload.Others);
    }

    [Fact]
    public void Jitter_randomizes_the_configured_fraction_of_the_backoff()
    {
        using var run = RunWithAllNodesPaused(
            new ClientRetry(1, Ms(250)) { Backoff = Ms(1000), Jitter = 0.5 },
            [.. Enumerable.Range(1, 40).Select(number => PutStep($"w{number}", StartAt(100), client: $"p{number}"))]);
        var retries = run.GetClientRequests().Where(one => one.What.Attempt == 2).Select(one => one.At).ToArray();

        Assert.Equal(40, retries.Length);
        Assert.All(retries, at => Assert.True(at >= AtMs(850) && at <= AtMs(1350)));
        Assert.True(retries.Distinct().Count() > 30);
        Assert.True(retries.Max() - retries.Min() > Ms(350));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.25, 10 + (200 / 4))]
    [InlineData(1, 200)]
    public void Retry_budget_limits_the_number_of_retries(double budget, int retries)
    {
        using var run = RunWithAllNodesPaused(
            new ClientRetry(1, Ms(250)) { Budget = budget },
            [.. Enumerable.Range(1, 200)
                .Select(number => PutStep($"w{number}", StartAt(100 * number), client: $"p{number}"))],
            25_000);

        Assert.Equal(retries, run.GetClientRequests().Count(one => one.What.Attempt == 2), 2.0);
        Assert.Equal(200, run.Workload.Others);
    }

    [Fact]
    public void Backoff_settings_do_not_change_the_scheduled_operations()
    {
        using var eager = RunClientScenario(CreateRetryingScenario(new ClientRetry(2, Ms(50))));
        using var calm = RunClientScenario(CreateRetryingScenario(new ClientRetry(2, Ms(50)) { Backoff = Ms(40), Jitter = 1 }));

        Assert.Equal(GetScheduledOperations(eager), GetScheduledOperations(calm));
        Assert.NotEqual(eager.LogHash(), calm.LogHash());
    }

    private static IEnumerable<(Instant, string)> GetScheduledOperations(SimulationRun run) =>
        run.ClientRecords.Where(record => record.Attempt == 1).Select(record => (record.Intended, record.Key.Text)).OrderBy(one => one);

    private static Scenario CreateRetryingScenario(ClientRetry retry) => FiveNodeScenario with
    {
        Network = new NetworkOptions { Latency = Latency.Exponential(Ms(20)) },
        Clients = new ClientOptions { Load = SteadyLoad with { Clients = 50 }, Retry = retry },
    };

    private static SimulationRun RunWithAllNodesPaused(ClientRetry retry, params ScriptStep[] script) => RunWithAllNodesPaused(retry, script, 9000);

    private static SimulationRun RunWithAllNodesPaused(ClientRetry retry, ScriptStep[] script, double milliseconds)
    {
        var run = StartRun(FiveNodeScenario with { Clients = new ClientOptions { Script = [.. script], Retry = retry } });
        foreach (var node in run.Nodes)
        {
            run.Apply(new PauseAction(node));
        }

        run.RunFor(milliseconds);
        return run;
    }
}
