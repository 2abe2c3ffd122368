using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Experiments.Timelines;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.RunRecords;

/// <summary>What the impact table needs from the simulation of a real run.</summary>
internal sealed record SimulatedImpact(RunImpact Impact, RunTimeline Timeline)
{
    public static SimulatedImpact Measure(ScenarioFile file, ulong seed, CancellationToken cancellationToken)
    {
        var run = SweepCellRunner.Run(ExecutedScenario.From(file), seed, cancellationToken);
        return new SimulatedImpact(run.Impact!, run.Timeline! with { Intervals = [], ByNode = null });
    }
}
