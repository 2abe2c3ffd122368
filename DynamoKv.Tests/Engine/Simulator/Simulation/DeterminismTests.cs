// Tests that a scenario and seed produce the same log at every speed and with every store.
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class DeterminismTests
{
    [Theory]
    [InlineData(0.25)]
    [InlineData(17)]
    [InlineData(1000)]
    public void Log_is_independent_of_the_time_step_size(double milliseconds)
    {
        using var run = StartRun(SwarmScenario.Create(3));
        while (run.Now < SwarmScenario.End)
        {
            run.RunUntil(run.Now + Ms(milliseconds) < SwarmScenario.End ? run.Now + Ms(milliseconds) : SwarmScenario.End);
        }

        Assert.Equal(ComputeLogHash(3, new MemoryStoreFactory()), run.LogHash());
    }

    [Fact]
    public void Single_stepping_produces_the_same_log_as_a_continuous_run()
    {
        using var run = StartRun(SwarmScenario.Create(4));
        while (run.NextAt <= SwarmScenario.End)
        {
            Assert.Equal(1, run.RunUntil(SwarmScenario.End, maxSteps: 1));
        }

        Assert.Equal(ComputeLogHash(4, new MemoryStoreFactory()), run.LogHash());
    }

    [Fact]
    public void Computing_the_log_hash_mid_run_does_not_change_the_final_hash()
    {
        using var run = StartRun(SwarmScenario.Create(5));
        run.RunFor(1000);
        Assert.NotEqual(ComputeLogHash(5, new MemoryStoreFactory()), run.LogHash());
        run.RunUntil(SwarmScenario.End);

        Assert.Equal(ComputeLogHash(5, new MemoryStoreFactory()), run.LogHash());
    }

    [Theory]
    [InlineData(1)]
    [SlowData(2)]
    [SlowData(3)]
    public void In_memory_and_sqlite_stores_produce_the_same_log(ulong seed)
    {
        var folder = Directory.CreateTempSubdirectory("dynamokv-simulation-");
        try
        {
            var files = new SqliteStoreFactory(folder.FullName, new SqliteStoreOptions { Durability = SqliteDurability.Normal });
            Assert.Equal(ComputeLogHash(seed, new MemoryStoreFactory()), ComputeLogHash(seed, files));
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    internal static string ComputeLogHash(ulong seed, IStoreFactory stores)
    {
        using var run = new SimulationRun(SwarmScenario.Create(seed), stores);
        run.RunUntil(SwarmScenario.End);
        return run.LogHash();
    }
}
