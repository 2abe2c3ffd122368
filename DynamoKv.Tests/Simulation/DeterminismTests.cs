// Tests that a scenario and seed produce the same log in every process and at every speed.
using System.Diagnostics;
using DynamoKv.Engine.Storage.Sqlite;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class DeterminismTests
{
    private const int SeedCount = 50;

    [Slow]
    [Fact]
    public void Fifty_random_runs_produce_the_same_logs_in_three_processes()
    {
        var localHashes = Enumerable.Range(1, SeedCount).Select(seed => $"{seed} {ComputeLogHash((ulong)seed, new MemoryStoreFactory())}").ToArray();

        Assert.Equal(SeedCount, localHashes.Select(line => line.Split(' ')[1]).Distinct().Count());
        Assert.Equal(localHashes, ComputeHashesInChildProcess());
        Assert.Equal(localHashes, ComputeHashesInChildProcess());
    }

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

    private static string ComputeLogHash(ulong seed, IStoreFactory stores)
    {
        using var run = new SimulationRun(SwarmScenario.Create(seed), stores);
        run.RunUntil(SwarmScenario.End);
        return run.LogHash();
    }

    private static string[] ComputeHashesInChildProcess()
    {
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Benchmarks.dll");
        var start = new ProcessStartInfo("dotnet", [program, "hashes", "--seeds", $"{SeedCount}"]) { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.Equal(0, process.ExitCode);
        return output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
    }
}
