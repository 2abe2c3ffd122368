using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.RealRuns.Faults;

namespace DynamoKv.Tests.RealRuns.Faults;

/// <summary>Builds three-node scenarios for the tests of real faults.</summary>
internal static class FaultScenarios
{
    public static ScenarioFile Read(string sections, string until = "10s") => ScenarioReader.Require(
        $"dynamokv: 1\nname: faults\nuntil: {until}\nsettle: 1s\ncluster: {{ nodes: [A, B, C] }}\n{sections}");

    public static FaultTimeline Resolve(params string[] faults)
    {
        Requires.Signals(); // Otherwise, pauses are refused.
        return FaultTimeline.Resolve(Read($"faults: [{string.Join(", ", faults)}]"), seed: 1);
    }

    public static Instant At(double seconds) => Instant.After(TimeSpan.FromSeconds(seconds));
}
