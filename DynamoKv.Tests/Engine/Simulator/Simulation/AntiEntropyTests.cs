// Tests anti-entropy commands and how anti-entropy handles failures.
using static DynamoKv.Tests.Simulation.AntiEntropyTestCluster;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class AntiEntropyTests
{
    private static readonly string[] ManyKeys = [.. Enumerable.Range(1, 60).Select(number => $"key-{number:00}")];

    [Theory]
    [InlineData(SyncMode.Pull, 30, 0)]
    [InlineData(SyncMode.Push, 0, 30)]
    [InlineData(SyncMode.Both, 30, 30)]
    public void Exchange_transfers_versions_only_in_the_requested_direction(SyncMode mode, int pulled, int pushed)
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, ManyKeys[..30]);
        run.PutWhileNodeIsDown(A, C, ManyKeys[30..]);

        var comparison = run.RunExchange(C, A, mode: mode);

        Assert.Equal((30, 30, 0), (comparison.Counts.Missing, comparison.Counts.Extra, comparison.Counts.Mismatched));
        Assert.Equal((pulled, pushed), (comparison.Counts.Pulled, comparison.Counts.Pushed));
        Assert.Equal((30 + pulled, 30 + pushed), (run.Rows(C).Count, run.Rows(A).Count));
    }

    [Fact]
    public void Concurrent_versions_become_siblings_on_both_replicas()
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);
        run.Apply(new PartitionAction("split", [[A, B], [C]]));
        run.PutKey(A, CartKey.Text, "milk");
        run.PutKey(C, CartKey.Text, "bread"); // The write misses its quorum and is stored only on C.
        run.RunFor(2000);
        run.Apply(new HealAction("split"));
        run.RunFor(3000);

        var comparison = run.RunExchange(C, A);

        Assert.Equal([CartKey], comparison.KeysThatAre(KeyDifference.Mismatched));
        Assert.Equal((1, 1), (comparison.Counts.Pulled, comparison.Counts.Pushed));
        Assert.Equal(["milk", "bread"], run.GetCartValues(A));
        Assert.Equal(run.GetCartValues(A), run.GetCartValues(C));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Corrupted_row_is_repaired_after_a_client_request_detects_it(bool isOverwritten)
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, ManyKeys);
        run.RunExchange(C, A);
        var key = Key.Of(ManyKeys[7]);
        run.Apply(new BitFlipAction(C, key));
        if (isOverwritten)
        {
            run.PutKey(C, key.Text, "bread");
        }
        else
        {
            run.Apply(new RequestAction(A, new ClientRequest.Get(run.NextOperation(A), key, RequestOptions.None)));
        }

        run.RunFor(1000);
        Assert.Single(run.GetEvents<TraceEvent.RowDamaged>());
        run.RunExchange(C, A);
        run.RunExchange(C, B);
        run.AssertReplicasEqual();
        Assert.Equal(60, run.GetAntiEntropyState(C).Trees.Sum(tree => tree.KeyCount));
    }

    [Fact]
    public void Exchange_transfers_all_keys_even_with_a_small_batch_size()
    {
        using var run = StartRun(CreateScenario(new AntiEntropyOptions { Every = TimeSpan.FromHours(1), Leaves = 1, BatchKeys = 3, BatchesPerStep = 2 }));
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, ManyKeys);

        Assert.Equal(60, run.RunExchange(C, A).Counts.Pulled);
        Assert.Equal(run.Rows(A), run.Rows(C));
        var messages = run.GetEvents<WorldEvent.MessageSent>().Select(sent => sent.Message).OfType<Message.OfAntiEntropy>().ToArray();
        Assert.All(messages.OfType<Message.KeysListed>(), listed => Assert.InRange(listed.Keys.Length, 0, 3));
        Assert.All(messages.OfType<Message.VersionsSwapped>(), swapped => Assert.InRange(swapped.Rows.Length, 0, 3));
    }

    [Fact]
    public void Replicas_converge_despite_lost_and_duplicated_messages()
    {
        var bad = PeriodicExchangeScenario with
        {
            Network = new NetworkOptions { Latency = Latency.Exponential(Ms(3)), Loss = 0.1, Duplicate = 0.2 },
            Node = PeriodicExchangeScenario.Node with { AntiEntropy = PeriodicExchangeScenario.Node.AntiEntropy! with { AnswerWithin = Ms(100), BatchKeys = 4 } },
        };
        using var run = StartRun(bad);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, ManyKeys);
        run.RunFor(15_000);

        run.AssertReplicasEqual();
    }

    [Fact]
    public void Next_exchange_finishes_a_repair_that_a_crash_interrupted()
    {
        using var run = StartRun(CreateScenario(ManualExchangeScenario.Node.AntiEntropy! with { BatchKeys = 2, AnswerWithin = Ms(200) }));
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, ManyKeys);
        run.Apply(new CommandAction(C, new NodeCommand.ExchangeWith(run.NextCommand, A)));
        while (run.Rows(C).Count < 5)
        {
            run.RunFor(5);
        }

        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.RunFor(1000);

        Assert.Contains("A did not respond", Assert.IsType<CommandAnswer.Refused>(Assert.Single(run.TakeCommandAnswers())).Reason, StringComparison.Ordinal);
        Assert.Contains(run.GetEvents<TraceEvent.ExchangeAbandoned>(), abandoned => abandoned.Reason == ExchangeRefusal.Silent);
        Assert.InRange(run.Rows(C).Count, 1, 59);
        run.Apply(new RestartAction(A));
        run.RunFor(3000);
        Assert.Equal(60 - run.Rows(C).Count, run.RunExchange(C, A).Counts.Missing);
        run.AssertReplicasEqual();
    }

    [Fact]
    public void Merkle_trees_stay_correct_when_keys_are_written_during_the_build()
    {
        using var run = StartRun(CreateScenario(new AntiEntropyOptions { Every = TimeSpan.FromHours(1), Leaves = 256, BuildRows = 5, BuildEvery = Ms(50) }));
        run.RunFor(10);
        foreach (var key in ManyKeys)
        {
            run.PutKey(A, key);
            run.RunFor(5);
        }

        run.Apply(new CrashAction(B, CrashLoss.Memory));
        run.Apply(new RestartAction(B));
        run.RunFor(60);
        Assert.False(run.GetAntiEntropyState(B).IsReady);
        Assert.InRange(run.GetAntiEntropyState(B).Progress, 0.1, 0.3);
        Assert.Null(run.MerkleTree(B, new RingPosition(0), 1));
        run.PutKey(B, ManyKeys[0], "bread"); // The tree build has already scanned this key.
        run.PutKey(B, ManyKeys[^1], "bread"); // The tree build has not scanned this key yet.
        run.PutKey(B, "key-new", "bread");
        run.RunFor(2000);

        Assert.True(run.GetAntiEntropyState(B).IsReady);
        Assert.Equal(61, run.GetAntiEntropyState(B).Trees.Sum(tree => tree.KeyCount));
        Assert.Equal(1, run.RunExchange(A, B).Counts.Hashes);
    }

    [Fact]
    public void Peer_that_is_still_building_its_trees_rejects_an_exchange()
    {
        using var run = StartRun(CreateScenario(new AntiEntropyOptions { Every = TimeSpan.FromHours(1), BuildRows = 1, BuildEvery = Ms(1000) }));
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, "one", "two", "three");
        run.Apply(new CrashAction(A, CrashLoss.Memory));
        run.Apply(new RestartAction(A));
        run.RunFor(10);

        Assert.Contains("A is still building", run.GetExchangeRejection(C, A), StringComparison.Ordinal);
    }

    [Fact]
    public void Rejects_an_exchange_with_itself_an_unknown_node_or_an_unreachable_node()
    {
        using var run = StartRun(ManualExchangeScenario);
        run.RunFor(10);

        Assert.Contains("A with itself", run.GetExchangeRejection(A, A), StringComparison.Ordinal);
        Assert.Contains("member named 'Z'", run.GetExchangeRejection(A, new NodeId("Z")), StringComparison.Ordinal);
        run.Apply(new CrashAction(C, CrashLoss.Memory));
        run.PutKey(A, "cart");
        run.RunFor(1500);
        Assert.Contains("A cannot reach C", run.GetExchangeRejection(A, C), StringComparison.Ordinal);
        Assert.Empty(run.GetEvents<TraceEvent.ExchangeStarted>());
    }

    [Fact]
    public void Exchanges_are_rejected_when_anti_entropy_is_disabled()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(60_000);

        Assert.Contains("disabled", run.GetExchangeRejection(A, B), StringComparison.Ordinal);
        Assert.Null(run.Inspect(A)!.AntiEntropy);
        Assert.Empty(run.GetEvents<TraceEvent.OfAntiEntropy>());
    }

    [Fact]
    public void Exchange_covers_only_the_keys_that_both_nodes_replicate()
    {
        var five = FiveNodeScenario with { Node = ManualExchangeScenario.Node };
        using var run = StartRun(five);
        run.RunFor(10);
        foreach (var key in ManyKeys)
        {
            run.PutKey(A, key);
            run.RunFor(5);
        }

        run.RunFor(100);
        run.Apply(new CrashAction(B, CrashLoss.Disk));
        run.Apply(new RestartAction(B));
        run.RunFor(3000);
        var comparison = run.RunExchange(B, A);
        var shared = ManyKeys.Count(key => run.Ring.PreferenceListOf(Key.Of(key), 3) is var list && list.Contains(A) && list.Contains(B));

        Assert.Equal(shared, comparison.Counts.Pulled);
        Assert.Equal(shared, run.Rows(B).Count);
        Assert.Equal(shared, comparison.FullCopyKeys);
    }

    [Fact]
    public void Replicas_converge_after_a_disk_loss_and_a_partition_under_load()
    {
        var members = FiveNodeScenario.Members;
        var storm = FiveNodeScenario with
        {
            Node = PeriodicExchangeScenario.Node with { AntiEntropy = PeriodicExchangeScenario.Node.AntiEntropy! with { Every = Ms(200) } },
            Workload = new WorkloadOptions { Clients = 4, OperationsPerSecond = 100, Keys = [.. ManyKeys.Select(Key.Of)], Stop = AtMs(3000) },
            Timeline =
            [
                new TimedAction(AtMs(500), new CrashAction(members[1].Id, CrashLoss.Disk)),
                new TimedAction(AtMs(900), new RestartAction(members[1].Id)),
                new TimedAction(AtMs(1200), new PartitionAction("split", [[members[0].Id, members[1].Id], [members[2].Id, members[3].Id, members[4].Id]])),
                new TimedAction(AtMs(2500), new HealAction("split")),
            ],
        };
        using var run = StartRun(storm);
        run.RunFor(12_000);

        foreach (var key in ManyKeys.Select(Key.Of))
        {
            var held = run.Ring.PreferenceListOf(key, 3)
                .Select(node => run.Rows(node).FirstOrDefault(row => row.Key == key).Value).ToArray();
            Assert.All(held, versions => Assert.Equal(held[0], versions));
        }
    }

    [Fact]
    public void Anti_entropy_snapshot_reports_exchanges_peers_and_trees()
    {
        using var run = StartRun(PeriodicExchangeScenario);
        run.RunFor(10);
        run.PutWhileNodeIsDown(C, A, "cart:alice");
        run.RunFor(3000);
        var state = run.GetAntiEntropyState(C);

        Assert.True(state is { IsReady: true, IsPaused: false, Progress: 1, Exchanges: > 2, Abandoned: 0 });
        Assert.Equal([A, B], state.Peers.Select(peer => peer.Peer));
        Assert.All(state.Peers, peer => Assert.NotNull(peer.EndedAt));
        Assert.Equal(24, state.Trees.Length);
        var tree = state.Trees.Single(one => one.Range.Contains(RingPosition.OfKey(CartKey)));
        Assert.Equal(1, tree.KeyCount);
        Assert.Equal(tree.Root, run.MerkleTree(C, RingPosition.OfKey(CartKey), 0)!.Hash);
    }

    [Fact]
    public void Anti_entropy_commands_are_formatted_in_scenario_syntax()
    {
        string FormatCommand(NodeCommand command) => new CommandAction(A, command).ToScenarioLine();

        Assert.Equal("command: { node: A, exchange_with: B, mode: pull, dry_run: true }", FormatCommand(new NodeCommand.ExchangeWith(1, B, true, SyncMode.Pull)));
        Assert.Equal("command: { node: A, compare_with: B }", FormatCommand(new NodeCommand.Compare(1, B)));
        Assert.Equal("command: { node: A, anti_entropy: paused }", FormatCommand(new NodeCommand.PauseAntiEntropy(1)));
        Assert.Equal("command: { node: A, anti_entropy: resumed }", FormatCommand(new NodeCommand.ResumeAntiEntropy(1)));
    }
}
