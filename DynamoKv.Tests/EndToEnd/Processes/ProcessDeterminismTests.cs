using System.Diagnostics;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Processes;

/// <summary>Tests that a seed produces the same log in every process.</summary>
public sealed class ProcessDeterminismTests
{
    private const int SeedCount = 20;

    [Fact]
    public void Random_runs_produce_the_same_logs_in_another_process()
    {
        var localHashes = Enumerable.Range(1, SeedCount).Select(seed => $"{seed} {DeterminismTests.ComputeLogHash((ulong)seed, new MemoryStoreFactory())}").ToArray();

        Assert.Equal(SeedCount, localHashes.Select(line => line.Split(' ')[1]).Distinct().Count());
        Assert.Equal(localHashes, ComputeHashesInChildProcess());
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
