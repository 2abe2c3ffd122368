using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Storage.Sqlite;

/// <summary>Tests that no traffic makes production nodes need more space than their small volumes have.</summary>
public sealed class SmallVolumeClusterTests : IDisposable
{
    private const int KeysPerRound = 100, Rounds = 70, GraceMilliseconds = 6_000;

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D");
    private static readonly NodeId[] EntryNodes = [A, B, C];
    private static readonly int[] LargeSizes = [3_000, 5_000, 150_000, 1 << 20];

    private readonly TemporaryFolder _folder = new();
    private int _keyCount;

    public void Dispose() => _folder.Dispose();

    [Theory]
    [Slow]
    [InlineData(1)]
    [InlineData(4)]
    public void No_mixture_of_traffic_needs_more_space_than_a_volume_has(int fullCount)
    {
        foreach (var seed in PropertyCheck.DrawSeeds(1))
        {
            using var stores = new SmallVolumeStores(Path.Combine(_folder.Path, $"{seed}"));
            using var run = Start(stores, memberCount: 4, seed);
            var (random, highest) = (new DeterministicRandom(seed), ReserveLevel.Unused);
            var live = new List<Key>();
            foreach (var node in run.Nodes.Take(fullCount))
            {
                stores.LeaveRoom(node, 256 << 10);
            }

            for (var round = 0; round < Rounds; round++)
            {
                ChangeMembers(run, round);
                SendMixture(run, random, live);
                stores.Tidy(run.Nodes.Where(run.IsUp));
                Assert.True(Array.TrueForAll(EntryNodes, run.IsUp), $"Seed {seed}: a node stopped in round {round}.");
                highest = (ReserveLevel)Math.Max((int)highest, (int)stores.GetLevel(A));
            }

            WaitForReaping(run, stores);

            // Only members with room accept the puts whose tombstones fill another member's reserve.
            var expected = fullCount == 1 ? ReserveLevel.Exhausted : ReserveLevel.InUse;
            Assert.True(highest >= expected, $"Seed {seed} reached only {highest}.");
            Assert.True(stores.MinAvailableBytes > 0, $"Seed {seed} left {stores.MinAvailableBytes} bytes.");
            Assert.All(EntryNodes, node => Assert.True(run.IsUp(node)));
        }
    }

    [Fact]
    [Slow]
    public void Three_full_members_with_only_tiny_values_recover_by_deleting_in_portions()
    {
        using var stores = new SmallVolumeStores(_folder.Path);
        using var run = Start(stores, memberCount: 3, seed: 1);
        Array.ForEach(EntryNodes, node => stores.LeaveRoom(node, 3 << 20));
        var keys = new List<Key>();
        while (!Array.TrueForAll(EntryNodes, node => stores.GetLevel(node) >= ReserveLevel.InUse))
        {
            Assert.InRange(keys.Count, 0, 10_000);
            var added = CreateKeys();
            Send(run, added.Select(key => Put(key, bytes: 1)));
            keys.AddRange(added);
        }

        // Each portion takes every fourth key, so that no single portion empties a page.
        for (var portion = 0; portion < 3; portion++)
        {
            foreach (var chunk in keys.Where((_, index) => index % 4 == portion).Chunk(KeysPerRound))
            {
                Send(run, chunk.Select(Delete));
            }

            WaitForReaping(run, stores);
        }

        Assert.All(EntryNodes, node => Assert.Equal(ReserveLevel.Unused, stores.GetLevel(node)));
        run.TakeResponses();
        Send(run, [Put(Key.Of("again"), bytes: 1)]);
        Assert.IsType<ClientResponse.Written>(Assert.Single(run.TakeResponses()));
        Assert.True(stores.MinAvailableBytes > 0, $"A volume had {stores.MinAvailableBytes} bytes left.");
    }

    private static SimulationRun Start(SmallVolumeStores stores, int memberCount, ulong seed)
    {
        var scenario = FiveNodeScenario with
        {
            Seed = seed,
            Members = FiveNodeScenario.Members[..memberCount],
            Profile = ProtocolProfile.Production,
            Disk = new DiskOptions { CommitLatency = Latency.Constant(Ms(1)), MaxBatch = 200 },
            Node = new NodeOptions
            {
                Handoff = new HandoffOptions { DeliverEvery = Ms(500) },
                Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(500) },
                AntiEntropy = new AntiEntropyOptions { Every = Ms(1_000) },
                Reaping = new ReapingOptions { Grace = Ms(GraceMilliseconds), Every = Ms(1_000), Settle = Ms(100) },
            },
        };
        var run = new SimulationRun(scenario, stores, new RunOptions { IsTracing = false });
        run.RunFor(2_000);
        return run;
    }

    // The outage causes hints and repairs, and the leave causes transfers to the full members.
    private static void ChangeMembers(SimulationRun run, int round)
    {
        ScenarioAction? action = round switch
        {
            10 => new CrashAction(D, CrashLoss.Memory),
            35 => new RestartAction(D),
            55 => new LeaveAction(D),
            _ => null,
        };
        if (action is not null)
        {
            run.Apply(action);
        }
    }

    private static void WaitForReaping(SimulationRun run, SmallVolumeStores stores)
    {
        for (var waited = 0; waited < 2 * GraceMilliseconds; waited += 500)
        {
            run.RunFor(500);
            stores.Tidy(run.Nodes.Where(run.IsUp));
        }
    }

    private static void Send(SimulationRun run, IEnumerable<ClientRequest> requests)
    {
        foreach (var (index, request) in requests.Index())
        {
            var via = EntryNodes[index % EntryNodes.Length];
            run.Apply(new RequestAction(via, request with { Operation = run.NextOperation(via) }));
        }

        run.RunFor(40);
    }

    private static ClientRequest.Put Put(Key key, int bytes, TimeSpan? timeToLive = null) => new(
        default, key, RequestOptions.None, WriteContent.Text(new string('v', bytes)) with { TimeToLive = timeToLive },
        null, OnlyIfAbsent: false);

    private static ClientRequest.Delete Delete(Key key) => new(default, key, RequestOptions.None, null);

    private void SendMixture(SimulationRun run, DeterministicRandom random, List<Key> live)
    {
        var keys = CreateKeys();
        Send(run, keys.Select((key, index) => Put(
            key,
            index == 0 ? LargeSizes[random.NextInt32(LargeSizes.Length)] : 1 + random.NextInt32(20),
            random.NextBool(0.05) ? Ms(200) : null)));
        live.AddRange(keys);
        var doomed = live.Where(_ => random.NextBool(0.7)).ToList();
        live.RemoveAll(doomed.Contains);
        Send(run, doomed.Select(Delete));
        Send(run, live.Take(10).Select(key => new ClientRequest.Get(default, key, RequestOptions.None)));
    }

    // Long keys make large tombstones, so that a few thousand of them fill a reserve.
    private Key[] CreateKeys() =>
        [.. Enumerable.Range(0, KeysPerRound).Select(_ => Key.Of($"{_keyCount++}-".PadRight(1_000, 'k')))];
}
