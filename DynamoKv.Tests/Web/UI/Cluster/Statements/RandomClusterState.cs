using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Tests.UI.Cluster.Statements;

/// <summary>A simulated cluster whose settings and faults follow from a seed.</summary>
internal sealed class RandomClusterState
{
    public const string ShownKey = "cart";

    /// <summary>Long enough to mark a silent peer as down, and to presume that it is lost.</summary>
    public static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(32);

    private const int TokensPerNode = 2;

    private readonly ScenarioFile _file;
    private readonly List<string> _history = [];

    /// <param name="isSettled">False to stop at a random time before failure detection is sure to be complete.</param>
    public RandomClusterState(IRunRegistry runs, ulong seed, bool isSettled)
    {
        Random = new DeterministicRandom(seed);
        _file = CreateScenario(seed);
        Session = runs.Create(_file, seed: null);
        Advance(TimeSpan.FromSeconds(5));
        WriteShownKey(probability: 0.5);
        for (var remaining = Random.NextInt32(5); remaining > 0; remaining--)
        {
            Array.ForEach(PickActions(), Apply);
            Advance(TimeSpan.FromMilliseconds(Random.NextBool(0.5) ? 1 : 2000));
        }

        var wait = isSettled ? SettleTime : TimeSpan.FromSeconds(Random.NextBool(0.4) ? 0 : Random.NextInt32(24));
        _history.Add($"wait {wait}");
        Advance(wait);
        WriteShownKey(probability: 0.4);
    }

    public IClusterSession Session { get; }

    public DeterministicRandom Random { get; }

    public ClusterSnapshot Head => Session.Current.Head;

    public NodeId[] Running =>
        [.. Head.Nodes.Values.Where(node => node.Condition == NodeCondition.Up).Select(node => node.Id)];

    public string History => string.Join("; ", _history);

    public void Apply(ScenarioAction action)
    {
        _history.Add(action.ToScenarioLine());
        Session.Controls!.Apply(action);
        Advance(TimeSpan.FromMilliseconds(1));
    }

    /// <summary>Replays the run so far. The copy shares nothing with the session.</summary>
    public StatementTrial Copy()
    {
        var file = _file with { ManualActions = Session.SaveAsScenario()!.ManualActions };
        var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory(), new RunOptions { IsTracing = false });
        run.RunUntil(Session.Now);
        Assert.Equal(
            Running.Select(node => Identify(Session.GetNodeStatus(node))),
            Running.Select(node => Identify(run.Inspect(node))));
        return new StatementTrial(run);

        static (long?, long?, StoreStatistics?) Identify(NodeSnapshot? node) =>
            (node?.Placement?.Epoch, node?.Membership.Members.Sum(member => member.Heartbeat), node?.Store);
    }

    private ScenarioFile CreateScenario(ulong seed)
    {
        var n = Random.NextBool(0.7) ? 3 : 1 + Random.NextInt32(2);
        var (r, w) = (1 + Random.NextInt32(n), 1 + Random.NextInt32(n));
        var quorum = Random.NextBool(0.4) ? Quorum.Default
            : Random.NextBool(0.7) ? new Quorum(n, r, w)
            : new Quorum(n, r, w, Random.NextInt32(r + 1), Random.NextInt32(w + 1));
        var (isSloppy, isProduction) = (Random.NextBool(0.65), Random.NextBool(0.6));
        var demo = DemoFile.Create(seed, quorum);
        var node = demo.Cluster.Node with
        {
            Handoff = new HandoffOptions { IsSloppy = isSloppy },
            ReadRepair = Random.NextBool(0.1) ? ReadRepairMode.Sync : ReadRepairMode.Async,
            ExplicitCoordinator = Random.NextBool(0.25) ? Random.Shuffled(Enum.GetValues<CoordinatorChoice>())[0] : null,
            Gossip = demo.Cluster.Node.Gossip! with { DownAfter = TimeSpan.FromSeconds(20) },
            AntiEntropy = demo.Cluster.Node.AntiEntropy! with { Leaves = 16 },
        };
        var cluster = demo.Cluster with
        {
            Nodes = ClusterPart.Named(3 + Random.NextInt32(4)),
            Tokens = TokensPerNode,
            Node = node,
            Profile = isProduction ? ProtocolProfile.Production : ProtocolProfile.Plain,
        };
        var numbers = (quorum.N, quorum.R, quorum.W, quorum.PrimariesRead, quorum.PrimariesWrite);
        _history.Add($"seed {seed}, {cluster.Nodes.Length} nodes, N, R, W, PR, PW = {numbers}, sloppy: {isSloppy}");
        _history.Add($"production: {isProduction}, {node.ReadRepair}, {node.ExplicitCoordinator}");
        var network = new NetworkOptions { Latency = Latency.Lognormal(TimeSpan.FromMilliseconds(2), 0.3) };
        return demo with { Cluster = cluster, Network = new() { Options = network }, Background = null, ManualActions = [] };
    }

    private ScenarioAction[] PickActions()
    {
        var (nodes, name) = (Random.Shuffled(Head.Nodes.Keys), $"fault-{_history.Count}");
        var (node, sideSize) = (nodes[0], 1 + Random.NextInt32(nodes.Length - 1));
        return Random.NextInt32(16) switch
        {
            _ when Head.Nodes[node].Condition != NodeCondition.Up => [],
            0 or 1 or 2 or 3 => [new PartitionAction(name, [[.. nodes[..sideSize]], [.. nodes[sideSize..]]])],
            4 => [new CutAction(name, node, [.. nodes[sideSize..]])],
            5 or 6 or 7 => [new FullDiskAction(name, node)],
            8 => [new PauseAction(node)],
            9 => [new JoinAction(new NodeId($"J{_history.Count}"), TokensPerNode)],
            10 or 11 => [Command(new NodeCommand.StageLeave(0, nodes[1])), Command(new NodeCommand.CommitPlan(0))],
            12 or 13 => [new CrashAction(node, CrashLoss.Disk), new RestartAction(node)],
            _ => [new CrashAction(node, CrashLoss.Memory)],
        };

        CommandAction Command(NodeCommand command) => new(node, command);
    }

    // After a partition, this write leaves hints on fallback nodes.
    private void WriteShownKey(double probability)
    {
        if (Random.NextBool(probability) && Random.Shuffled(Running) is [var via, ..])
        {
            var put = SessionTestHarness.CreatePut(ShownKey, "tea") with { Operation = new(via, _history.Count) };
            Apply(new RequestAction(via, put));
            Advance(TimeSpan.FromSeconds(4));
        }
    }

    private void Advance(TimeSpan time) =>
        Session.Controls!.AdvanceTo(Session.Now + time, TestContext.Current.CancellationToken);
}
