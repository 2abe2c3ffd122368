using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Enumerates leaves whose member is cut off between the review of the plan and its commit by ID.</summary>
/// <remarks>The member keeps acknowledging writes, and its disk is destroyed as soon as the leave finishes.</remarks>
public sealed class ReviewedLeaveTests
{
    private const string FaultName = "fault";

    private static readonly Dictionary<string, LeaveCase> Cases = (
        from staying in (int[])[3, 5]
        from w in (int[])[1, 2]
        from leaving in (int[])[1, 2]
        from isViaLeaver in (bool[])[false, true]
        from silence in (int[])[400, 1_100, 2_500]
        where leaving >= w // A smaller group cannot acknowledge a write.
        select new LeaveCase(staying, leaving, w, isViaLeaver, silence)).ToDictionary(one => $"{one}");

    public static TheoryData<string> Names => Cases.Keys.SlowExcept("Stay3-Leave1-W1-ViaStaying-2500ms");

    [Theory]
    [MemberData(nameof(Names))]
    public void A_leave_that_was_reviewed_without_a_warning_keeps_every_write(string name)
    {
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            ProblemAssert.None(Run(Cases[name], (ulong)seed).Take(3).Select(problem => $"Seed {seed}: {problem}"));
        }
    }

    [Fact]
    public void A_commit_gives_up_only_the_silent_members_that_it_names()
    {
        var (staying, leaving) = (Name("S", 3), Name("L", 2));
        using var run = Start(staying.AddRange(leaving), Quorum.Default, seed: 1);
        var commit = Review(run, staying[0], leaving) with { Consent = PlanConsent.Of([leaving[0]]) };
        leaving.ToList().ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Memory)));
        run.RunFor(2_000);

        var done = Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(staying[0], commit, 1_000));

        Assert.Matches("Node L2 is not responding.*the change waits.*'admin forget'", done.Message);
        Assert.Equal([leaving[0]], run.Inspect(staying[1])!.Membership.Wait!.HintsGivenUp);
        Assert.Equal([leaving[0]], run.OperatorDecisions.Select(decision => decision.Member));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_leave_of_a_stopped_member_finishes_after_consent_or_forget(bool consents)
    {
        var members = Name("S", 4);
        var (via, lost) = (members[0], members[3]);
        using var run = Start(members, Quorum.Default, seed: 1);
        run.Apply(new CrashAction(lost, CrashLoss.Disk));
        run.RunFor(2_000);

        run.ExecuteCommand(via, Review(run, via, [lost]) with { Consent = consents ? PlanConsent.Of([lost]) : null });
        Assert.Equal(!consents, run.Ring.HasMember(lost));

        run.ExecuteCommand(via, new NodeCommand.ForgetMember(default, lost, By: null));
        Assert.False(run.Ring.HasMember(lost));
    }

    [Fact]
    public void Consent_does_not_apply_to_a_member_that_responds_at_the_commit()
    {
        var members = Name("S", 4);
        using var run = Start(members, Quorum.Default, seed: 1);
        var commit = Review(run, members[0], [members[3]]) with { Consent = PlanConsent.Of([members[3]]) };

        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(members[0], commit, 0));

        Assert.Empty(run.Inspect(members[0])!.Membership.Wait!.HintsGivenUp);
    }

    [Fact]
    public void Consent_for_a_member_that_stays_is_refused()
    {
        var members = Name("S", 4);
        using var run = Start(members, Quorum.Default, seed: 1);
        var commit = Review(run, members[0], [members[3]]) with { Consent = PlanConsent.Of([members[2]]) };

        Assert.IsType<CommandAnswer.Refused>(run.ExecuteCommand(members[0], commit, 0));
    }

    [Theory]
    [InlineData("plan: commit")]
    [InlineData("plan: commit, give_up: []")]
    [InlineData("plan: commit, give_up: [B, C]")]
    public void A_scenario_file_keeps_the_consent(string command)
    {
        var file = ScenarioReader.Require(
            $"dynamokv: 1\nname: test\nby_hand: [ {{ at: 1s, command: {{ node: A, {command} }} }} ]");

        var action = Assert.IsType<CommandAction>(Assert.Single(file.ManualActions).Action);

        Assert.Equal(command, NodeCommandFormatter.Format(action.Command));
    }

    private static List<string> Run(LeaveCase plan, ulong seed)
    {
        var (staying, leaving) = (Name("S", plan.Staying), Name("L", plan.Leaving));
        using var run = Start(staying.AddRange(leaving), new Quorum(3, 4 - plan.W, plan.W), seed);
        List<string> problems = [];
        var client = new ChangeClient(run, problems);
        new ChangeWorkload(run, client).Load(run.Nodes);

        // A leaving member that stores the plan stays connected, so that the others receive the commit.
        var via = plan.IsViaLeaver ? leaving[0] : staying[^1];
        var isolated = plan.IsViaLeaver && leaving.Length > plan.W ? leaving[1..] : leaving;
        var commit = Review(run, via, leaving);
        run.Apply(new PartitionAction(FaultName, [isolated, run.Nodes.RemoveRange(isolated)]));
        run.RunFor(plan.SilenceMilliseconds);
        Assert.IsType<CommandAnswer.Done>(run.ExecuteCommand(via, commit, 0));
        for (var number = 0; number < 24; number++)
        {
            client.Put(isolated[0], Key.Of($"isolated{number}"), isStrict: false);
        }

        if (!Finishes(TimeSpan.FromSeconds(4)))
        {
            run.Apply(new HealAction(FaultName));
            Assert.True(Finishes(TimeSpan.FromSeconds(30)), "The leave did not finish after the partition.");
        }

        leaving.ToList().ForEach(node => run.Apply(new CrashAction(node, CrashLoss.Disk)));
        run.RunFor(2_000);
        client.CheckEveryKey(staying);
        run.RunFor(500);
        client.ProcessResponses();
        Assert.Equal(0, client.AbandonRequests());
        return problems;

        bool Finishes(TimeSpan patience)
        {
            for (var start = run.Now; run.Now - start < patience;)
            {
                run.RunFor(50);
                client.ProcessResponses();
                if (staying.Any(node => !run.Inspect(node)!.Placement!.HasMember(leaving[0])))
                {
                    return true;
                }
            }

            return false;
        }
    }

    private static NodeCommand.CommitPlan Review(SimulationRun run, NodeId via, ImmutableArray<NodeId> leaving)
    {
        leaving.ToList().ForEach(node => run.ExecuteCommand(via, new NodeCommand.StageLeave(default, node), 0));
        return new(default) { PlanId = run.Inspect(via)!.Membership.Plan!.Id };
    }

    /// <summary>Starts a cluster in which anti-entropy cannot hide a missing write.</summary>
    internal static SimulationRun Start(ImmutableArray<NodeId> members, Quorum quorum, ulong seed)
    {
        var scenario = RecoveryTrial.CreateScenario(size: 1, quorum, seed);
        scenario = scenario with
        {
            Members = [.. members.Select(node => new RingMember(node, ChangeOperator.Tokens))],
            Node = scenario.Node with
            {
                Gossip = scenario.Node.Gossip! with { Seeds = members[..2] },
                AntiEntropy = new() { Every = TimeSpan.FromMinutes(10), Leaves = 64 },
            },
        };
        var run = StartRun(scenario, new RunOptions { IsTracing = false, SkipsRowEncoding = true });
        run.RunFor(600);
        return run;
    }

    internal static ImmutableArray<NodeId> Name(string prefix, int count) =>
        [.. Enumerable.Range(1, count).Select(number => new NodeId($"{prefix}{number}"))];

    /// <param name="SilenceMilliseconds">The time until the commit. A member is silent after one second.</param>
    private sealed record LeaveCase(int Staying, int Leaving, int W, bool IsViaLeaver, int SilenceMilliseconds)
    {
        public override string ToString() =>
            $"Stay{Staying}-Leave{Leaving}-W{W}-Via{(IsViaLeaver ? "Leaving" : "Staying")}-{SilenceMilliseconds}ms";
    }
}
