using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.UI;

/// <summary>
/// Scripts a simulated cluster for a component test. The seed is fixed, and time passes only inside these methods.
/// The protocol settings and latencies are those of the Lab's default run.
/// </summary>
internal sealed class SimulatedCluster
{
    private const string PartitionName = "partition";
    private const double StepSeconds = 0.5;
    private const int MaxStepsPerRequest = 20;

    private readonly bool _isSloppy;
    private int _requestCount;

    public SimulatedCluster(IRunRegistry runs, int nodes, bool isSloppy, Func<ClusterPart, ClusterPart>? edit = null)
    {
        var demo = DemoFile.Create(DemoScenario.DefaultSeed, Quorum.Default);
        var cluster = demo.Cluster with { Nodes = ClusterPart.Named(nodes) };
        cluster = edit?.Invoke(cluster) ?? cluster;
        Session = runs.Create(demo with { Cluster = cluster, Background = null, ManualActions = [] }, seed: null);
        _isSloppy = isSloppy;
        Advance(StepSeconds);
    }

    public IClusterSession Session { get; }

    /// <summary>Returns the names of a key's primary replicas, in the order of its preference list.</summary>
    public string[] ReplicasOf(string key) =>
        [.. Session.Ring.PreferenceListOf(Key.Of(key), Quorum.Default.N).Select(node => node.Value)];

    /// <summary>Writes a value that supersedes the versions that the coordinator has.</summary>
    public ClientResponse Put(string key, string value, string via) =>
        Send(SessionTestHarness.CreatePut(key, value), via);

    public ClientResponse Put(string key, string value, string via, TimeSpan timeToLive) => Send(
        (ClientRequest.Put)SessionTestHarness.CreatePut(key, value) with
        {
            Content = WriteContent.Text(value) with { TimeToLive = timeToLive },
        },
        via);

    public ClientResponse Get(string key, string via) => Send(SessionTestHarness.CreateGet(key), via);

    public void Partition(params string[][] sides) => Apply(new PartitionAction(
        PartitionName, [.. sides.Select(side => side.Select(name => new NodeId(name)).ToImmutableArray())]));

    public void HealPartition() => Apply(new HealAction(PartitionName));

    public void Crash(string node) => Apply(new CrashAction(new NodeId(node), CrashLoss.Memory));

    public void Restart(string node) => Apply(new RestartAction(new NodeId(node)));

    public void Apply(ScenarioAction action)
    {
        Session.Controls!.Apply(action);
        Advance(0.1); // A restart, for example, is not visible until the node has started.
    }

    public void Advance(double seconds) =>
        Session.Controls!.AdvanceTo(Session.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);

    private ClientResponse Send(ClientRequest request, string via)
    {
        var id = new OperationId(new NodeId(via), ++_requestCount);
        var options = request.Options with { IsSloppy = _isSloppy };
        Session.Controls!.Apply(
            new RequestAction(new NodeId(via), request with { Operation = id, Options = options }));
        for (var step = 0; step < MaxStepsPerRequest; step++)
        {
            Advance(StepSeconds);
            if (Session.Current.Head.Operations.FindLast(one => one.Id == id)?.Response is { } response)
            {
                Advance(StepSeconds); // Lets replicas beyond the quorum and fallback nodes respond.
                return response;
            }
        }

        throw new InvalidOperationException($"Node {via} did not respond. Send the request to a running node.");
    }
}
