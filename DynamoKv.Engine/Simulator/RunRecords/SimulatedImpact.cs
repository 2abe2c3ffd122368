using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords;

/// <summary>What the impact table needs from the simulation of a real run.</summary>
internal sealed record SimulatedImpact(RunImpact Impact, RunTimeline Timeline)
{
    /// <summary>Returns a scenario as real nodes run it. They keep its feature switches.</summary>
    public static ScenarioFile GetExecutedFile(ScenarioFile file) =>
        file.WithFixedPlacement() with { Cluster = file.Cluster with { Profile = ProtocolProfile.Production } };

    public static SimulatedImpact Measure(ScenarioFile file, ulong seed, CancellationToken cancellationToken)
    {
        var run = SweepCellRunner.Run(GetExecutedFile(file), seed, cancellationToken);
        return new SimulatedImpact(run.Impact!, run.Timeline! with { Intervals = [], ByNode = null });
    }
}
