using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Runtime;
using DynamoKv.Engine.Testing.Runtime;

namespace DynamoKv.Engine.Testing;

/// <summary>Runs a test once in a simulated world.</summary>
internal static class WorldRunner
{
    /// <summary>Runs the test on the calling thread. Only code that blocks this thread can prevent a return.</summary>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public static WorldRunResult Execute(
        WorldCase worldCase,
        Func<SimulatedWorld, Task> test,
        WorldHeartbeat? heartbeat = null,
        WorldLimits? limits = null)
    {
        // The world ends the planned faults itself, because the engine would also end the faults of the test.
        var scenario = worldCase.File.ToScenario() with { Clients = null, Workload = null, ManualActions = [], HealAllAt = null };
        scenario = worldCase.HasSetup ? scenario with { Faults = [] } : scenario;
        using var engine = new SimulationWorld(scenario, new MemoryStoreFactory(), new RunOptions());
        return new WorldRun(engine, worldCase, heartbeat ?? new(), limits ?? WorldLimits.Default).Execute(test);
    }
}
