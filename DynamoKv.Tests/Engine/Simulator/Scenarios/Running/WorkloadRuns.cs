using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Scenarios.Running;

/// <summary>Reads and runs short scenarios for tests of the workload's keywords.</summary>
internal static class WorkloadRuns
{
    public const string Header = "dynamokv: 1\nname: test\n";

    public static ScenarioFile ReadFile(string text)
    {
        var reading = ScenarioReader.Read(Header + text);
        Assert.Empty(reading.Problems);
        return reading.File!;
    }

    public static SimulationRun RunFile(ScenarioFile file, ulong seed = 1, bool isTracing = false)
    {
        var options = new RunOptions { IsTracing = isTracing };
        var run = new SimulationRun(file.ToScenario(seed), new MemoryStoreFactory(), options);
        run.RunUntil(Instant.After(ScenarioRunner.GetDuration(file)));
        return run;
    }
}
