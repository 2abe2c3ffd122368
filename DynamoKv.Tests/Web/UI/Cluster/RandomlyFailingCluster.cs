using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.UI.Cluster;

/// <summary>A simulated cluster whose settings and faults follow from a seed.</summary>
internal sealed class RandomlyFailingCluster
{
    private const int TokensPerNode = 2;
    private const int CandidateKeys = 2_000;
    private const double SecondsPerRequest = 2;

    // These times fall before, during and after the detection of a failure.
    private static readonly double[] WaitSeconds = [0.01, 1, 8, 30, 60];

    private readonly DeterministicRandom _random;
    private readonly List<string> _history = [];
    private int _requestCount;

    public RandomlyFailingCluster(IRunRegistry runs, ulong seed)
    {
        _random = new DeterministicRandom(seed);
        var replicas = 2 + _random.NextInt32(2);
        var quorum = new Quorum(replicas, 1 + _random.NextInt32(replicas), 1 + _random.NextInt32(replicas));
        var (isSloppy, isProduction) = (_random.NextBool(0.6), _random.NextBool(0.5));
        var demo = DemoFile.Create(seed, quorum);
        var cluster = demo.Cluster with
        {
            Nodes = ClusterPart.Named(3 + _random.NextInt32(4)),
            Tokens = TokensPerNode,
            Node = demo.Cluster.Node with { Handoff = demo.Cluster.Node.Handoff! with { IsSloppy = isSloppy } },
            Profile = isProduction ? ProtocolProfile.Production : ProtocolProfile.Plain,
        };
        Session = runs.Create(demo with { Cluster = cluster, Background = null, ManualActions = [] }, seed: null);
        _history.Add($"seed {seed}, N = {quorum.N}, R = {quorum.R}, W = {quorum.W}");
        _history.Add($"sloppy: {isSloppy}, production: {isProduction}");
        Advance(10);
    }

    public IClusterSession Session { get; }

    public string History => string.Join("; ", _history);

    private ClusterSnapshot Head => Session.Current.Head;

    /// <summary>Injects or ends one or two faults, and then lets a random time pass.</summary>
    public void ChangeState()
    {
        for (var remaining = 1 + _random.NextInt32(2); remaining > 0; remaining--)
        {
            var action = PickAction();
            _history.Add(action.ToScenarioLine());
            Session.Controls!.Apply(action);
            Advance(0.01);
        }

        var wait = WaitSeconds[_random.NextInt32(WaitSeconds.Length)];
        _history.Add(TextTemplate.Format("wait {0} s", wait));
        Advance(wait);
    }

    /// <summary>Sends a get and a put for each set of replicas through each running member, all at once.</summary>
    /// <returns>Whether each request succeeded.</returns>
    public ILookup<(NodeId Entry, OperationKind Kind), bool> RequestEveryRange()
    {
        var start = Head.EventNumber;
        var placement = Session.PlacementAt(start);
        ClientRequest[] templates =
        [
            .. FindKeyPerRange("read").Select(SessionTestHarness.CreateGet),
            .. FindKeyPerRange($"written-{start}").Select(key => SessionTestHarness.CreatePut(key, "tea")),
        ];
        ClientRequest[] requests =
        [
            .. from node in Head.Nodes.Values
               where node.Condition == NodeCondition.Up && placement.HasMember(node.Id)
               from template in templates
               select template with { Operation = new OperationId(node.Id, ++_requestCount) },
        ];
        foreach (var request in requests)
        {
            Session.Controls!.Apply(new RequestAction(request.Operation.Entry, request));
        }

        Advance(SecondsPerRequest);
        var succeeded = Session.ReadLog(start + 1, (int)(Head.EventNumber - start))
            .Select(entry => entry.What).OfType<TraceEvent.ClientAnswered>()
            .Where(answer => answer.Response is ClientResponse.Read or ClientResponse.Written)
            .Select(answer => answer.Response.Operation).ToHashSet();
        return requests.ToLookup(
            request => (request.Operation.Entry, request.Kind), request => succeeded.Contains(request.Operation));
    }

    private IEnumerable<string> FindKeyPerRange(string prefix)
    {
        var (ring, replicas) = (Session.Ring, Session.Options.Quorum.N);
        return Enumerable.Range(0, CandidateKeys).Select(number => $"{prefix}-{number}")
            .DistinctBy(key => string.Join(',', ring.PreferenceListOf(Key.Of(key), replicas)));
    }

    private ScenarioAction PickAction()
    {
        var nodes = _random.Shuffled(Head.Nodes.Keys);
        var (node, name) = (nodes[0], $"fault-{_history.Count}");
        var sideSize = 1 + _random.NextInt32(nodes.Length - 1);
        var condition = Head.Nodes[node].Condition;
        return _random.NextInt32(12) switch
        {
            _ when !Head.Faults.IsEmpty && _random.NextBool(0.5) => new HealAction(Head.Faults.Keys.First()),
            _ when condition == NodeCondition.Down => new RestartAction(node),
            _ when condition == NodeCondition.Paused => new ResumeAction(node),
            0 or 1 => new PartitionAction(name, [[.. nodes[..sideSize]], [.. nodes[sideSize..]]]),
            2 => new CutAction(name, node, [.. nodes[sideSize..]]),
            3 => new FullDiskAction(name, node),
            4 => new PauseAction(node),
            5 => new JoinAction(new NodeId($"J{_history.Count}"), TokensPerNode),
            6 => new CrashAction(node, CrashLoss.Disk),
            _ => new CrashAction(node, CrashLoss.Memory),
        };
    }

    private void Advance(double seconds) =>
        Session.Controls!.AdvanceTo(Session.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);
}
