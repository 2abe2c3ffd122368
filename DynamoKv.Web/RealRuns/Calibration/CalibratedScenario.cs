using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.RealRuns.Calibration;

/// <summary>A scenario with the production profile and with latencies that were measured on real processes.</summary>
/// <param name="File">Has the name, seeds, faults, assertions and sweep of the original scenario.</param>
/// <param name="Report">Sentences for the user about what was measured and how well the simulation matches.</param>
internal sealed record CalibratedScenario(ScenarioFile File, ImmutableArray<string> Report)
{
    public const string FileName = "calibrated.yaml";

    /// <summary>Returns an ordinary scenario file, which starts with the report as a comment.</summary>
    public string ToYaml() =>
        string.Concat(Report.Select(line => $"# {line.ReplaceLineEndings(" ")}\n")) + ScenarioWriter.Write(File);
}
