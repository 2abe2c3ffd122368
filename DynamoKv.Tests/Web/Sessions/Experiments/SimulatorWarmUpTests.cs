using DynamoKv.Tests.Experiments.Sweeps;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Sessions.Experiments;

/// <summary>Tests when the simulator's warm-up runs, and when it stops.</summary>
public sealed class SimulatorWarmUpTests : IDisposable
{
    private const string Scenario = "two-cells";

    private readonly TemporaryFolder _folder = new();
    private readonly BuiltInScenarios _scenarios;

    public SimulatorWarmUpTests()
    {
        File.WriteAllText(Path.Combine(_folder.Path, $"{Scenario}.yaml"), TwoCellSweepScenario.Yaml);
        _scenarios = new BuiltInScenarios(_folder.Path);
    }

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Only_the_first_call_simulates_one_seed_of_each_cell_at_low_priority()
    {
        var priorities = new HashSet<ThreadPriority>();
        using var warmUp = new SimulatorWarmUp(_scenarios, SessionMode.Simulation, () =>
        {
            priorities.Add(Thread.CurrentThread.Priority);
            return false;
        });

        var runs = await Task.WhenAll(warmUp.StartAsync(Scenario), warmUp.StartAsync(Scenario));

        Assert.Equal([2, 0], runs);
        Assert.Equal([ThreadPriority.BelowNormal], priorities);
    }

    [Fact]
    public async Task A_real_node_simulates_nothing()
    {
        using var warmUp = new SimulatorWarmUp(_scenarios, SessionMode.Live, () => false);

        Assert.Equal(0, await warmUp.StartAsync(Scenario));
    }

    [Fact]
    public async Task The_experiment_of_a_page_ends_the_warm_up()
    {
        using var warmUp = new SimulatorWarmUp(_scenarios, SessionMode.Simulation, () => true);

        Assert.Equal(0, await warmUp.StartAsync(Scenario));
    }

    [Fact]
    public async Task Stopping_the_server_ends_the_warm_up()
    {
        var warmUp = new SimulatorWarmUp(_scenarios, SessionMode.Simulation, () => false);
        warmUp.Dispose();

        Assert.Equal(0, await warmUp.StartAsync(Scenario));
    }
}
