using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Live;

/// <summary>The run registry for a real node. It contains a single run, which represents the live cluster.</summary>
internal sealed class LiveRunRegistry(LiveSession main) : IRunRegistry
{
    public IClusterSession Main => main;

    public IReadOnlyList<IClusterSession> All => [main];

    public IClusterSession? Find(string name) => name == main.Name ? main : null;

    public IClusterSession Create(ulong? seed) => throw new SimulationRequiredException(LiveSessionLimits.SingleRunMessage);

    public IClusterSession Create(ScenarioFile file, ulong? seed) => throw new SimulationRequiredException(LiveSessionLimits.SingleRunMessage);

    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        throw new SimulationRequiredException(LiveSessionLimits.SingleRunMessage);
}
