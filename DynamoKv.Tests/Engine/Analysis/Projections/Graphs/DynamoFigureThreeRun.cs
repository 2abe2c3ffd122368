using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Tests.Simulation;

namespace DynamoKv.Tests.Projections.Graphs;

/// <summary>
/// Replays figure 3 of the Dynamo paper: Sx writes twice, Sy and Sz write concurrently, and Sx reconciles.
/// </summary>
internal sealed class DynamoFigureThreeRun : IDisposable
{
    private readonly SimulationRun _run = SimulationTestHelpers.StartRun(new Scenario
    {
        Name = "figure 3",
        Seed = 3,
        Members = [.. new[] { "Sx", "Sy", "Sz" }.Select(name => new RingMember(new NodeId(name), Tokens: 8))],
        Node = new NodeOptions { Coordinator = CoordinatorChoice.EntryNode },
    });

    public DynamoFigureThreeRun()
    {
        _run.RunFor(100);
        var first = Put("Sx", "D1", null);
        var second = Put("Sx", "D2", first);
        Put("Sy", "D3", second);
        Put("Sz", "D4", second);
        Put("Sx", "D5", Submit("Sx", new ClientRequest.Get(default, SimulationTestHelpers.CartKey, RequestOptions.None)));
    }

    public VersionGraph Graph
    {
        get
        {
            var snapshot = _run.Log.Aggregate(
                ClusterSnapshot.Before(_run.Ring.Members.Select(member => member.Id)), (before, entry) => before.Apply(entry));
            return VersionGraph.Of(new VersionHistory(SimulationTestHelpers.CartKey).Apply(_run.Log), snapshot, VersionMode.Dotted);
        }
    }

    public void Dispose() => _run.Dispose();

    private CausalContext Put(string via, string value, CausalContext? context) => Submit(
        via, new ClientRequest.Put(default, SimulationTestHelpers.CartKey, RequestOptions.None, WriteContent.Text(value), context, false));

    private CausalContext Submit(string via, ClientRequest request)
    {
        var entry = new NodeId(via);
        _run.Apply(new RequestAction(entry, request with { Operation = _run.NextOperation(entry) }));
        _run.RunFor(100);
        return _run.TakeResponses().Single().GetContext()!;
    }
}
