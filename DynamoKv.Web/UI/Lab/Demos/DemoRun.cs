using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Player.Demos;

namespace DynamoKv.Web.UI.Lab.Demos;

/// <summary>A run of a demo. It is recognized by its scenario, so a reload, a fork or a link keeps the demo.</summary>
/// <param name="FirstReplayedAction">The time of the first action that a restored or linked run adds.</param>
internal sealed record DemoRun(LabDemo Demo, IRunControls Controls, Instant? FirstReplayedAction)
{
    /// <summary>The time at which a user first changed the run, or null. Later captions may be false.</summary>
    public Instant? TakenOverAt => FirstReplayedAction ?? Controls.FirstActionTime;

    /// <summary>Returns null for any other run, including a demo with another seed or other settings.</summary>
    public static DemoRun? Recognize(IClusterSession run, BuiltInScenarios scenarios)
    {
        if (run is not { Scenario: { } actual, Controls: { } controls }
            || DemoCatalog.All.FirstOrDefault(one => one.ScenarioId == actual.Name) is not { } demo
            || scenarios.Find(demo.ScenarioId)?.ParseResult.File is not { } bundled
            || Describe(actual with { Seed = run.Seed ?? actual.Seed }) != Describe(bundled))
        {
            return null;
        }

        var added = actual.ManualActions.ExceptBy(
            bundled.ManualActions.Select(line => (line.At, line.Action.ToScenarioLine())),
            line => (line.At, line.Action.ToScenarioLine()));
        return new(demo, controls, added.Min(line => (Instant?)line.At));
    }

    private static string Describe(ScenarioFile file) => ScenarioWriter.Write(file with { ManualActions = [] });
}
