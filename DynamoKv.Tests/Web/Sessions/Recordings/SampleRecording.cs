using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Recordings;

namespace DynamoKv.Tests.Sessions.Recordings;

/// <summary>Makes recordings from simulated runs, so that tests of recordings need no processes.</summary>
internal static class SampleRecording
{
    public static ScenarioFile Scenario { get; } = ScenarioReader.Require("""
        dynamokv: 1
        name: recorded
        seed: 7
        until: 2s
        settle: 1s
        cluster: { nodes: [A, B, C], quorum: { n: 3, r: 2, w: 2 } }
        workload: { clients: 2, rate: { open: 20/s } }
        faults:
          - { id: f1, at: 500ms, for: 500ms, crash: { node: C } }
        assert:
          - { id: a1, kind: no_lost_acked_writes }
        """);

    /// <summary>A recording that equals the simulation of its scenario with the production profile.</summary>
    public static RunRecording Default { get; } = Create(Scenario);

    public static RunRecording Create(ScenarioFile file)
    {
        using var runner = ScenarioRunner.CreateMeasured(ExecutedScenario.From(file), file.Seed);
        var (outcome, figures, metrics) = SweepCellRunner.Run(runner, null, CancellationToken.None);
        var record = RunRecord.FromOutcome(file.Name, "", outcome, figures).WithMetrics(metrics);
        return new RunRecording(file, record with { Real = new(1, 1, 1, null) }, outcome, [.. runner.Run.Log]);
    }

    public static byte[] ToBytes(this RunRecording recording, RecordingLimits? limits = null)
    {
        using var stream = new MemoryStream();
        recording.Write(stream, limits ?? RecordingLimits.Default);
        return stream.ToArray();
    }
}
