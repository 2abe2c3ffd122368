using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Hosting.Chaos;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>
/// Adds the scenario's disk latency and the injected disk faults to each commit, and records the commit's duration. As
/// in the simulator, a batch that wrote nothing is not affected. Used only by the event loop.
/// </summary>
internal sealed class ScenarioDisk(Latency latency, ChaosDisk faults, NodeTraceWriter trace) : ICommitInterceptor
{
    public bool IsFull => faults.IsFull;

    public bool IsCommitFree(IReplicaStore store) => store.IsCommitFree;

    public void Commit(IReplicaStore store)
    {
        if (store.IsCommitFree)
        {
            store.Commit();
            return;
        }

        var start = TimeProvider.System.GetTimestamp();
        PreciseWait.Block(latency.Draw(faults.Random));
        faults.Commit(store);
        trace.RecordCommit(TimeProvider.System.GetElapsedTime(start));
    }
}
