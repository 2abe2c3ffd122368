using DynamoKv.Engine.Node.Transfers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>A loaded cluster in which a membership change runs under a transfer rate, with anti-entropy.</summary>
internal sealed class PacedChange : IDisposable
{
    public const int KeysPerSecond = 20, BatchKeys = 4;

    private const int TickMilliseconds = 100;

    private readonly List<string> _problems = [];
    private readonly Placement _before;

    /// <param name="configure">Changes the scenario, whose timeouts are short by default.</param>
    public PacedChange(
        ChangeProcedure procedure, int n, int keyCount, ulong seed = 1, Func<Scenario, Scenario>? configure = null)
    {
        Plan = new(procedure, n, ChangeFault.Pause, ChangeRole.Staying, false, FaultTiming.MidTransfer, null);
        var scenario = CreateScenario(seed);
        var options = new RunOptions { IsTracing = false, SkipsRowEncoding = true };
        Run = StartRun(configure?.Invoke(scenario) ?? scenario, options);
        Client = new ChangeClient(Run, _problems);
        Keys = CreateKeys("old", keyCount);
        Plan.Joining.ToList().ForEach(node => Run.Apply(new StartNodeAction(node)));
        Run.RunFor(Run.Scenario.Node.Gossip!.Every.TotalMilliseconds * 6);
        Put(Keys, OldMembers[0]);
        Keys.Take(keyCount / 10).ToList().ForEach(key => Client.Delete(OldMembers[0], key, isStrict: true));
        Run.RunFor(100);
        Client.ProcessResponses();
        _before = Run.Inspect(OldMembers[0])!.Placement!;
    }

    public ChangeCase Plan { get; }

    public SimulationRun Run { get; }

    public ChangeClient Client { get; }

    /// <summary>The keys that were written before the change. The first tenth has been deleted.</summary>
    public ImmutableArray<Key> Keys { get; }

    public ImmutableArray<NodeId> OldMembers => Plan.Staying.AddRange(Plan.Leaving);

    public ImmutableArray<NodeId> NewMembers => Plan.Staying.AddRange(Plan.Joining);

    public Instant CommittedAt { get; private set; }

    public bool HasFinished => NewMembers.Any(
        node => Run.Inspect(node)?.Placement is { Next: null } placement && placement.Epoch > _before.Epoch);

    /// <summary>Every stream of the change, as its target reports it.</summary>
    public IEnumerable<TransferView> Streams =>
        from node in NewMembers
        from stream in Run.Inspect(node)?.Transfers.Transfers ?? []
        where stream.Target == node
        select stream;

    public static ImmutableArray<Key> CreateKeys(string prefix, int count) =>
        [.. Enumerable.Range(0, count).Select(number => Key.Of($"{prefix}{number}"))];

    public static Scenario WithoutSinglePath(Scenario scenario) => scenario with
    {
        Profile = new(scenario.Profile.Features & ~ProtocolFeatures.SinglePathTransfers),
    };

    public void Commit()
    {
        if (Plan.IsRemoval)
        {
            Client.Excuse(Plan.Leaving[0]);
            Run.Apply(new CrashAction(Plan.Leaving[0], CrashLoss.Disk));
            Run.RunFor(1_500);
        }

        var administrator = new ChangeOperator(Run, Plan);
        administrator.TryCommit();
        Assert.True(administrator.HasCommitted, administrator.Refusal);
        CommittedAt = Run.Now;
    }

    /// <summary>Writes keys, and requires that every write is acknowledged within 100 ms.</summary>
    public void Put(IEnumerable<Key> keys, NodeId via, bool isStrict = true)
    {
        var expected = Client.CheckedKeyCount + keys.Count();
        keys.ToList().ForEach(key => Client.Put(via, key, isStrict));
        Run.RunFor(100);
        Client.ProcessResponses();
        Assert.Equal(expected, Client.CheckedKeyCount);
    }

    /// <summary>Runs until a condition holds, and fails if that takes longer than the given time.</summary>
    public void RunUntil(Func<bool> condition, double seconds = 60)
    {
        var deadline = Run.Now + TimeSpan.FromSeconds(seconds);
        while (!condition())
        {
            Assert.True(Run.Now < deadline, $"The condition does not hold after {seconds} s.");
            Run.RunFor(TickMilliseconds);
        }
    }

    public bool IsOldReplica(NodeId node, Key key) => _before.Current.PreferenceListOf(key, Plan.N).Contains(node);

    public bool Stores(NodeId node, Key key) => !Run.ReadRow(node, key).IsEmpty;

    /// <summary>Counts the keys from before the change that a node stores although it was not their replica.</summary>
    public int CountCopiedKeys(NodeId node) => Keys.Count(key => !IsOldReplica(node, key) && Stores(node, key));

    /// <summary>Destroys the leaving members as soon as the change finishes, and checks every key.</summary>
    public void FinishAndCheckData()
    {
        RunUntil(() => HasFinished);
        foreach (var node in Plan.Leaving.Where(Run.IsUp))
        {
            Run.Apply(new CrashAction(node, CrashLoss.Disk));
        }

        Run.RunFor(2_000);
        Client.CheckEveryKey(NewMembers);
        Run.RunFor(500);
        Client.ProcessResponses();
        Assert.Equal(0, Client.AbandonRequests());
        ProblemAssert.None(_problems);
    }

    public void Dispose() => Run.Dispose();

    private Scenario CreateScenario(ulong seed)
    {
        var scenario = RecoveryTrial.CreateScenario(size: 1, Plan.Quorum, seed);
        return scenario with
        {
            Members = [.. OldMembers.Select(node => new RingMember(node, ChangeOperator.Tokens))],
            Node = scenario.Node with
            {
                Gossip = scenario.Node.Gossip! with { Seeds = OldMembers[..2] },
                Transfers = scenario.Node.Transfers with { BatchKeys = BatchKeys, KeysPerSecond = KeysPerSecond },
                AntiEntropy = scenario.Node.AntiEntropy! with { Leaves = 64 },
            },
        };
    }
}
