using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests which commands restart with the runtime settings for simulations, and with which values.</summary>
public sealed class SimulationRuntimeTests
{
    private const long Gibibyte = 1L << 30;

    [Fact]
    public void Only_the_runtime_that_the_program_targets_is_restarted()
    {
        var target = new System.Runtime.Versioning.FrameworkName(AppContext.TargetFrameworkName!).Version;

        Assert.True(SimulationRuntime.IsTargetRuntime(target));
        Assert.False(SimulationRuntime.IsTargetRuntime(new Version(target.Major + 1, 0)));
    }

    [Theory]
    [InlineData("run a-node-crashes", true)]
    [InlineData("hunt mine.yaml --for 1m", true)]
    [InlineData("experiment pbs", true)]
    [InlineData("run a-node-crashes --real", false)]
    [InlineData("run --real=true a-node-crashes", false)]
    [InlineData("node --id run", false)]
    [InlineData("cluster", false)]
    [InlineData("test -- dotnet run", false)] // The program under test would inherit the settings.
    [InlineData("", false)]
    public void Only_commands_without_real_nodes_restart(string line, bool expected) => Assert.Equal(
        expected, SimulationRuntime.IsSimulation(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)));

    [Theory]
    [InlineData("DOTNET_gcConcurrent", true)]
    [InlineData("DOTNET_GCHeapHardLimit", true)]
    [InlineData("COMPlus_TieredCompilation", true)]
    [InlineData("DOTNET_DiagnosticPorts", true)]
    [InlineData("CORECLR_ENABLE_PROFILING", true)]
    [InlineData("DOTNET_ROOT", false)]
    [InlineData("DOTNET_RUNNING_IN_CONTAINER", false)]
    [InlineData("DOTNET_EnableDiagnostics", false)]
    public void Only_variables_that_tune_or_observe_the_runtime_prevent_the_restart(string name, bool expected) =>
        Assert.Equal(expected, SimulationRuntime.IsRuntimeVariable(name));

    [Theory]
    [InlineData(1, 64, 0)]
    [InlineData(64, 0.375, 0)]
    [InlineData(8, 3.9, 0)]
    [InlineData(2, 24, 2)]
    [InlineData(64, 24, 12)]
    [InlineData(128, 512, 16)]
    public void The_heaps_fit_the_cores_and_a_sixteenth_of_the_memory(int cores, double gibibytes, int expectedHeaps)
    {
        var settings = SimulationRuntime.GetSettings(cores, (long)(gibibytes * Gibibyte));

        Assert.Equal(expectedHeaps, Read("DOTNET_GCHeapCount"));
        Assert.InRange(expectedHeaps * Read("DOTNET_GCGen0MaxBudget"), 0, gibibytes * Gibibyte / 16);
        Assert.Contains(settings.Keys, SimulationRuntime.IsRuntimeVariable); // Otherwise, the restart would repeat.

        long Read(string name) => Convert.ToInt64(settings.GetValueOrDefault(name, "0"), fromBase: 16);
    }
}
