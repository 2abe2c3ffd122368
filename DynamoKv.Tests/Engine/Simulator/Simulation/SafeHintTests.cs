// Tests that a node of the production profile never drops the last copies of an acknowledged write.
using DynamoKv.Engine.Node.Handoff;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class SafeHintTests
{
    private const double LifetimeMs = 2000;

    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), D = new("D"), E = new("E");

    private static readonly HandoffOptions Handoff =
        new() { DeliverEvery = Ms(250), FallbackAfter = Ms(50), MaxAge = Ms(LifetimeMs), Window = 4 };

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 10)]
    public void Writes_survive_an_outage_of_all_their_replicas_only_with_safe_hints(bool isSafe, int lost)
    {
        var features = ProtocolProfile.Production.Features & ~(isSafe ? 0 : ProtocolFeatures.SafeHints);
        using var run = StartOutage(CreateScenario(Handoff) with { Profile = new(features) }, A, B, C);
        var keys = FindKeys(run, 10, A, B, C);
        Assert.Equal(keys, Put(run, D, keys));

        run.RunFor(2 * LifetimeMs);
        Restart(run, A, B, C);

        Assert.Equal(lost, keys.Count(key => CountCopies(run, key) < 2));
        Assert.Equal(0, CountHints(run));
    }

    [Fact]
    public void Overdue_hints_are_reported_until_they_are_delivered()
    {
        using var run = StartOutage(CreateScenario(Handoff), A, B, C);
        Put(run, D, FindKeys(run, 10, A, B, C));
        Assert.Null(OverdueHintText.Describe(run.Inspect(D)!));

        run.RunFor(2 * LifetimeMs);
        Assert.StartsWith("D holds 10 overdue hints for ", OverdueHintText.Describe(run.Inspect(D)!));

        Restart(run, A, B, C);
        Assert.Null(OverdueHintText.Describe(run.Inspect(D)!));
    }

    [Fact]
    public void Hints_that_must_be_kept_do_not_stop_later_hints_from_expiring()
    {
        using var run = StartOutage(CreateScenario(Handoff), A, B);
        var unsafeKeys = FindKeys(run, 10, A, B, C);
        Put(run, C, unsafeKeys);
        Put(run, C, FindKeys(run, 10, A, C, D));
        Assert.Equal(30, CountHints(run));

        run.RunFor(2 * LifetimeMs);

        Assert.All([D, E], node => Assert.Equal(unsafeKeys.Order(), run.Hints(node).Select(hint => hint.Key).Order()));
    }

    [Fact]
    public void An_expired_hint_reaches_the_other_replicas_before_it_is_dropped()
    {
        using var run = StartOutage(CreateScenario(Handoff), A, B, C);
        var keys = Put(run, D, FindKeys(run, 10, A, B, C));
        run.RunFor(2 * LifetimeMs);

        Restart(run, B, C);

        Assert.All(keys, key => Assert.Equal(2, CountCopies(run, key)));
        Assert.Equal(0, CountHints(run));
    }

    [Fact]
    public void A_replica_that_refuses_a_hint_does_not_confirm_it()
    {
        using var run = StartOutage(CreateScenario(Handoff), A, B, C);
        Put(run, D, FindKeys(run, 10, A, B, C));
        Restart(run, B);
        run.Apply(new RestartAction(C));
        run.Apply(new FullDiskAction("full", C));

        run.RunFor(2 * LifetimeMs);

        Assert.DoesNotContain(run.GetEvents<TraceEvent.HintDropped>(), dropped => dropped.Loss == HintLoss.Expired);
        Assert.NotEqual(0, CountHints(run));
    }

    [Theory]
    [InlineData(3, long.MaxValue)]
    [InlineData(1000, 500)]
    public void A_refused_hint_does_not_count_toward_the_write_quorum(int maxHints, long maxBytes)
    {
        using var run = StartOutage(CreateScenario(Handoff with { MaxHints = maxHints, MaxBytes = maxBytes }), A, B, C);

        var acknowledged = Put(run, D, FindKeys(run, 30, A, B, C));

        Assert.InRange(acknowledged.Length, 3, 12);
        Assert.All(run.Inspect(D)!.Handoff.Targets, hints => Assert.True(hints.Count <= maxHints && hints.Bytes <= maxBytes));
        run.RunFor(2 * LifetimeMs);
        Restart(run, A, B, C);
        Assert.All(acknowledged, key => Assert.InRange(CountCopies(run, key), 2, 3));
    }

    [Theory]
    [InlineData(CoordinatorChoice.FirstReachable)]
    [InlineData(CoordinatorChoice.EntryNode)]
    public void With_one_node_down_a_full_hint_store_fails_no_write_and_makes_space(CoordinatorChoice coordinator)
    {
        var scenario = CreateScenario(Handoff with { MaxHints = 4, MaxAge = TimeSpan.FromHours(1) });
        using var run = StartOutage(scenario with { Node = scenario.Node with { Coordinator = coordinator } }, A);
        var keys = FindKeys(run, 40, A, B, C);

        Assert.Equal(keys, Put(run, D, keys));

        Assert.NotEmpty(run.GetEvents<TraceEvent.WriteRefused>());
        Assert.NotEqual(0, run.Inspect(D)!.Handoff.Overflowed);
        Assert.InRange(run.Hints(D).Count, 0, 4);
    }

    [Fact]
    public void Kept_hints_reach_the_new_replicas_when_their_targets_are_forgotten()
    {
        using var run = StartOutage(CreateScenario(Handoff with { MaxHints = 4 }), A, B, C);
        var keys = Put(run, D, FindKeys(run, 30, A, B, C));
        run.RunFor(2 * LifetimeMs);

        Assert.All([A, B, C], lost => Assert.IsType<CommandAnswer.Done>(Forget(run, lost)));
        run.RunFor(3000);

        Assert.NotEmpty(keys);
        Assert.All(keys, key => Assert.Equal(2, CountCopies(run, key)));
        Assert.Equal(0, CountHints(run));
    }

    [Fact]
    public void A_kept_hint_does_not_bring_back_a_deleted_key()
    {
        using var run = StartOutage(CreateScenario(Handoff), A, B, C);
        var key = Put(run, D, FindKeys(run, 1, A, B, C)).Single();
        run.RunFor(2 * LifetimeMs);
        run.Apply(new CutAction("cut", D, [A, B, C]));
        Restart(run, A, B, C);

        run.Apply(new RequestAction(A, new ClientRequest.Delete(run.NextOperation(A), key, new(Read: 3), null)));
        run.RunFor(3000);
        Assert.Single(run.Hints(D));
        run.Apply(new HealAction("cut"));
        run.RunFor(5000);

        Assert.Contains(run.GetEvents<TraceEvent.RowRemoved>(), removed => removed.Reason == RemoveReason.Reaped);
        Assert.Equal((0, 0), (CountCopies(run, key), CountHints(run)));
    }

    [Fact]
    public void A_member_does_not_finish_leaving_until_it_has_handed_off_its_hints()
    {
        using var run = StartLeaveWithUndeliveredHints(out var keys);
        Assert.Equal([D], run.Inspect(E)!.Membership.WaitingFor);

        run.Apply(new CrashAction(D, CrashLoss.Memory));
        run.RunFor(5000);
        Assert.Equal([D], run.Inspect(E)!.Membership.WaitingFor);

        run.Apply(new HealAction("cut"));
        Restart(run, D);
        Assert.False(run.Inspect(E)!.Placement!.HasMember(D));
        Assert.Empty(run.Hints(D));
        Assert.All(keys, key => Assert.Equal(3, CountCopies(run, key)));
    }

    [Fact]
    public void Forgetting_a_leaving_member_finishes_the_change()
    {
        using var run = StartLeaveWithUndeliveredHints(out _);
        run.Apply(new CrashAction(D, CrashLoss.Disk));
        run.RunFor(2000);

        Assert.IsType<CommandAnswer.Done>(Forget(run, D, via: E));
        run.RunFor(1000);

        Assert.All([A, B, C, E], member => Assert.False(run.Inspect(member)!.Placement!.HasMember(D)));
    }

    [Theory]
    [InlineData("AB", "ABC", "ABC", 2, 2, true)]
    [InlineData("AD", "ABC", "ABC", 2, 2, false)] // D is not a replica.
    [InlineData("AB", "ABC", "ABC", 2, 3, false)] // W is increasing.
    [InlineData("AB", "ABC", "ABC", 3, 2, false)] // W is decreasing.
    [InlineData("AB", "AB", "AB", 3, 3, true)] // There are fewer replicas than W.
    [InlineData("AC", "ABC", "ABD", 2, 2, false)] // The replicas after the change have one copy.
    [InlineData("AD", "ABC", "ABD", 2, 2, false)] // The replicas before the change have one copy.
    public void A_hint_needs_W_of_the_replicas_before_and_after_a_change(
        string confirmed, string before, string after, int w, int nextW, bool isSafe)
    {
        using var run = StartRun(FiveNodeScenario);
        var placement = new Placement(run.Ring, run.Ring, Epoch: 1) { Quorum = new(3, 2, w), NextQuorum = new(3, 2, nextW) };

        Assert.Equal(isSafe, HintOffer.IsWriteQuorum(Parse(confirmed), new(Parse(before), Parse(after)), placement));

        static ImmutableArray<NodeId> Parse(string names) => [.. names.Select(name => new NodeId(name.ToString()))];
    }

    private static Scenario CreateScenario(HandoffOptions handoff) => FiveNodeScenario with
    {
        Profile = ProtocolProfile.Production,
        Node = new NodeOptions
        {
            Handoff = handoff,
            Gossip = new GossipOptions { Every = Ms(100), DownAfter = Ms(500) },
            Transfers = new TransferOptions { RetryAfter = Ms(100) },
            AntiEntropy = new AntiEntropyOptions { Every = Ms(300) },
            Reaping = new ReapingOptions { Grace = Ms(500), Every = Ms(400), Settle = Ms(100) },
            RequestTimeout = Ms(200),
            SuspicionPeriod = Ms(200),
        },
    };

    private static SimulationRun StartOutage(Scenario scenario, params NodeId[] down)
    {
        var run = StartRun(scenario);
        run.RunFor(2000);
        Array.ForEach(down, node => run.Apply(new CrashAction(node, CrashLoss.Memory)));
        run.RunFor(2000);
        return run;
    }

    // D's heartbeats still reach everyone through E, but its hints cannot reach their replicas.
    private static SimulationRun StartLeaveWithUndeliveredHints(out Key[] keys)
    {
        var run = StartOutage(CreateScenario(Handoff), A, B, C);
        keys = Put(run, D, FindKeys(run, 10, A, B, C));
        run.Apply(new CutAction("cut", D, [A, B, C]));
        Restart(run, A, B, C);
        run.Apply(new LeaveAction(D));
        run.RunFor(8000);
        return run;
    }

    private static void Restart(SimulationRun run, params NodeId[] nodes)
    {
        Array.ForEach(nodes, node => run.Apply(new RestartAction(node)));
        run.RunFor(3000);
    }

    private static CommandAnswer Forget(SimulationRun run, NodeId lost, NodeId? via = null)
    {
        run.TakeCommandAnswers();
        run.Apply(new CommandAction(via ?? D, new NodeCommand.ForgetMember(run.NextCommand, lost, By: null)));
        run.RunFor(10);
        return Assert.Single(run.TakeCommandAnswers());
    }

    private static Key[] FindKeys(SimulationRun run, int count, params NodeId[] replicas) =>
    [
        .. Enumerable.Range(0, 10_000).Select(number => Key.Of($"key-{number}"))
            .Where(key => run.Ring.PreferenceListOf(key, 3).Order().SequenceEqual(replicas)).Take(count),
    ];

    /// <summary>Writes each key, and returns those that were acknowledged.</summary>
    private static Key[] Put(SimulationRun run, NodeId via, Key[] keys) => Array.FindAll(keys, key =>
    {
        run.TakeResponses();
        var put = new ClientRequest.Put(run.NextOperation(via), key, RequestOptions.None, WriteContent.Text("v"), null, false);
        run.Apply(new RequestAction(via, put));
        run.RunFor(20);
        return run.TakeResponses() is [ClientResponse.Written];
    });

    private static int CountCopies(SimulationRun run, Key key) =>
        run.Nodes.Count(node => run.Rows(node).Any(row => row.Key == key && row.Value.HasLiveValue));

    private static int CountHints(SimulationRun run) => run.Nodes.Sum(node => run.Hints(node).Count);
}
