using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>The concrete faults and membership changes of a scenario with one seed, in time order.</summary>
internal sealed class FaultTimeline
{
    private FaultTimeline(ScenarioFile file, IEnumerable<FaultStep> steps, Instant end)
    {
        Steps = FaultCallPlanner.Plan(file.Cluster.Nodes, steps);
        ExpectedStarts = [.. Steps.Where(step => step.IsStart).Select(step => step.Process!.Value)];
        ClientCuts = new ClientCutSchedule(Steps, end);
    }

    public ImmutableArray<FaultStep> Steps { get; }

    /// <summary>The node of each process that starts after time zero (a restart or a join), in time order.</summary>
    public ImmutableArray<NodeId> ExpectedStarts { get; }

    public IClientCuts ClientCuts { get; }

    /// <summary>The planned end of each fault in the 'faults' section that starts and ends, by ID.</summary>
    public ImmutableDictionary<string, Instant> FaultEnds { get; private init; } = [];

    /// <summary>The IDs of the faults in the 'faults' section that never start.</summary>
    public ImmutableArray<string> UnstartedFaults { get; private init; } = [];

    /// <summary>The joins and leaves of the 'faults' section, with their simulated progress.</summary>
    public ImmutableArray<PlannedChange> PlannedChanges { get; private init; } = [];

    /// <summary>
    /// Simulates the scenario and records what its faults resolve to. The simulation includes the workload, because a
    /// selector such as primary(key) depends on how far a transfer has progressed.
    /// </summary>
    /// <param name="file">A single scenario, not a parameter sweep.</param>
    /// <exception cref="RealRunException">The scenario is not supported, or exceeds a limit.</exception>
    public static FaultTimeline Resolve(ScenarioFile file, ulong seed)
    {
        if (RealRunSupport.FindProblems(file) is [var problem, ..])
        {
            throw new RealRunException(problem);
        }

        var end = Instant.After(ScenarioRunner.GetDuration(file));
        if (file.Faults.IsEmpty && file.ManualActions.All(line => line.Action is RequestAction))
        {
            return new FaultTimeline(file, [], end);
        }

        var recorder = new FaultStepRecorder();
        var options = new RunOptions { IsTracing = false, MaxClientRecords = 0, ActionObserver = recorder };
        using var run = new SimulationRun(file.ToScenario(seed), new MemoryStoreFactory(), options);
        run.RunUntil(end);
        if (run.StopReason is not null)
        {
            throw new RealRunException(
                $"The faults cannot be planned, because the simulation of the scenario is overloaded at {run.Now} s. "
                + "Lower the request rate.");
        }

        return new FaultTimeline(file, recorder.Steps, end)
        {
            FaultEnds = file.Faults.Where(fault => run.GetFaultEndTime(fault.Id) is not null)
                .ToImmutableDictionary(fault => fault.Id, fault => run.GetFaultEndTime(fault.Id)!.Value),
            UnstartedFaults = [.. run.UnstartedFaults],
            PlannedChanges = run.PlannedChanges,
        };
    }
}
