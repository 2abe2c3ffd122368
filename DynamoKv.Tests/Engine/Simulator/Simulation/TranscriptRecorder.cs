using DynamoKv.Engine.Projections;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

/// <summary>Runs a scenario and records an annotated transcript to compare with a golden file.</summary>
internal sealed class TranscriptRecorder : IDisposable
{
    private readonly List<string> _lines = [];
    private ClusterSnapshot _snapshot;

    public TranscriptRecorder(Scenario scenario)
    {
        Run = StartRun(scenario);
        _snapshot = ClusterSnapshot.Before(scenario.Members.Select(member => member.Id));
        RunFor(100);
    }

    public SimulationRun Run { get; }

    public ClusterSnapshot Snapshot => _snapshot;

    /// <summary>The replicas of the cart key, in preference-list order.</summary>
    public (NodeId First, NodeId Second, NodeId Third) CartReplicas => (Run.GetCartReplicas()[0], Run.GetCartReplicas()[1], Run.GetCartReplicas()[2]);

    public void AddRemark(string remark) => _lines.Add($"-- {remark}");

    public void Apply(ScenarioAction action) => Run.Apply(action);

    public void RunFor(double milliseconds)
    {
        Run.RunFor(milliseconds);
        foreach (var entry in Run.Log.Skip((int)_snapshot.EventNumber))
        {
            if (Narration.Of(entry, _snapshot) is { } caption)
            {
                _lines.Add($"{caption.At} s  {caption.Text}");
            }

            _snapshot = _snapshot.Apply(entry);
        }
    }

    public ClientResponse Put(NodeId via, string value, CausalContext? context = null, double waitMs = 200) => SendRequest(
        via, new ClientRequest.Put(default, CartKey, RequestOptions.None, WriteContent.Text(value), context, false), waitMs);

    public ClientResponse Get(NodeId via, RequestOptions? options = null, double waitMs = 200) =>
        SendRequest(via, new ClientRequest.Get(default, CartKey, options ?? RequestOptions.None), waitMs);

    /// <summary>Appends each node's on-disk and buffered versions of the cart to the transcript.</summary>
    public void RecordCartState(params NodeId[] nodes)
    {
        foreach (var node in nodes)
        {
            var view = _snapshot.Nodes[node];
            var memory = view.Buffered.TryGetValue(CartKey, out var buffered) ? $"; in memory: {FormatVersions(buffered)}" : "";
            _lines.Add($"   {node}: on disk: {(view.Rows.TryGetValue(CartKey, out var row) ? FormatVersions(row) : "nothing")}{memory}");
        }
    }

    public void AssertMatchesGoldenFile(string name) => GoldenFile.AssertMatches(name, _lines);

    public void Dispose() => Run.Dispose();

    private static string FormatVersions(SiblingSet versions) => string.Join(
        " and ", versions.Siblings.Select(one => $"{(one.IsTombstone ? "a tombstone" : one.ValueAsText())} ({one.Dot} after {FormatClock(one.Past)})"));

    // Includes incarnations, which the default text format of a vector clock omits.
    private static string FormatClock(VectorClock clock) => $"[{string.Join(", ", clock.Entries.Select(entry => $"{entry.Actor}:{entry.Counter}"))}]";

    private ClientResponse SendRequest(NodeId via, ClientRequest request, double waitMs)
    {
        Apply(new RequestAction(via, request with { Operation = Run.NextOperation(via) }));
        RunFor(waitMs);
        return Run.TakeResponses().Single();
    }
}
