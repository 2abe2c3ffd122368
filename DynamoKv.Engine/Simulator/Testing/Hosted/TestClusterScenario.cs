using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>Builds the scenario of a <see cref="TestCluster"/>.</summary>
internal static class TestClusterScenario
{
    /// <summary>Parses the sections of <see cref="SimulateOptions.Scenario"/>. The default profile is production.</summary>
    /// <exception cref="FormatException">The text is invalid, or has another section.</exception>
    public static ScenarioFile Parse(string? sections) =>
        TestSettings.ParseSections(sections, ["cluster", "network", "hunt"], WithProductionProfile);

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

    private static TextNode.Mapping WithProductionProfile(TextNode.Mapping sections)
    {
        var cluster = sections.Find("cluster") ?? new TextNode.Mapping(sections.At, []);
        return cluster is TextNode.Mapping fields && fields.Find("profile") is null
            ? sections.With("cluster", fields.With("profile", new TextNode.Scalar(fields.At, "production")))
            : sections;
    }
}
