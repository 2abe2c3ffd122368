using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Builds the scenario of a <see cref="TestCluster"/>.</summary>
internal static class TestClusterScenario
{
    /// <summary>Parses the sections of <see cref="SimulateOptions.Scenario"/>.</summary>
    /// <exception cref="FormatException">The text is invalid, or has another section.</exception>
    public static ScenarioFile Parse(string? sections) =>
        TestSettings.ParseSections(sections, ["cluster", "network", "hunt"]);

    /// <summary>Returns the scenario that a run of the case simulates. It has no clients, and does not end.</summary>
    public static ScenarioFile ForRun(WorldCase worldCase) => worldCase.File with
    {
        Until = DemoFile.EndlessDuration,
        Settle = TimeSpan.Zero,
        Workload = null,
        Background = null,
        ManualActions = [],
        Assertions = [],
        Faults = worldCase.HasSetup ? [] : worldCase.File.Faults,
    };
}
