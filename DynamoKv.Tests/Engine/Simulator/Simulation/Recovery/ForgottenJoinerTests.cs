namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Enumerates the removal of a lost node whose join has finished without some members' knowledge.</summary>
/// <remarks>See "A joining node was forgotten through a member that is cut off" in guarantees.md.</remarks>
public sealed class ForgottenJoinerTests
{
    private const string FaultName = "fault";

    private static readonly Dictionary<string, JoinCase> Cases = (
        from members in (int[])[4, 6]
        from joiners in (int[])[1, 2]
        from w in (int[])[2, 3]
        from route in Enum.GetValues<Route>()
        where route < Route.ViaCutOff || w == 2 // With R = 1, one member that is cut off forms a read quorum.
        select new JoinCase(members, joiners, w, route)).ToDictionary(one => $"{one}");

    /// <summary>Which member receives the forget command, and when.</summary>
    private enum Route { ViaInformed, ViaReconnected, ViaCutOff, ViaGroup }

    public static TheoryData<string> SafeNames =>
        Cases.Keys.Where(name => Cases[name].Route != Route.ViaGroup).SlowExcept("Size4-Join1-W2-ViaInformed");

    public static TheoryData<string> HazardNames =>
        Cases.Keys.Where(name => Cases[name].Route == Route.ViaGroup).SlowExcept("Size4-Join1-W2-ViaGroup");

    [Theory]
    [MemberData(nameof(SafeNames))]
    public void Strict_reads_stay_fresh_if_fewer_than_R_members_are_unaware_of_the_join(string name)
    {
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var trial = new Trial(Cases[name], (ulong)seed);

            trial.LoseAndForgetJoiner();
            trial.Reconnect();

            ProblemAssert.None(trial.FindWrongAnswers());
        }
    }

    [Theory]
    [MemberData(nameof(HazardNames))]
    public void A_group_that_is_cut_off_loses_no_write(string name)
    {
        for (var seed = 1; seed <= RecoveryEnumerationTests.SeedCount; seed++)
        {
            using var trial = new Trial(Cases[name], (ulong)seed);

            trial.LoseAndForgetJoiner();
            trial.Reconnect();
            trial.Repair();

            ProblemAssert.None(trial.CheckEveryKey());
        }
    }

    // In this ring, both members of the group are former replicas of one of the joiner's ranges.
    [Fact]
    public void A_group_that_is_cut_off_serves_stale_strict_reads()
    {
        using var trial = new Trial(Cases["Size4-Join1-W2-ViaGroup"], seed: 1);

        trial.LoseAndForgetJoiner();

        var problems = trial.CheckEveryKey(trial.CutOff);
        Assert.Contains(problems, problem => problem.StartsWith("Stale", StringComparison.Ordinal));
    }

    // The receiving member cannot distinguish this history from the hazard, so it must not assume that a join finished.
    [Theory]
    [InlineData(4)]
    [InlineData(6)]
    public void Strict_reads_stay_fresh_if_a_lost_member_kept_the_join_from_finishing(int members)
    {
        for (var seed = 1; seed <= 5; seed++)
        {
            using var trial = new Trial(new JoinCase(members, Joiners: 1, W: 2, Route.ViaInformed), (ulong)seed);

            trial.LoseMemberAndJoiner();

            ProblemAssert.None(trial.CheckEveryKey());
        }
    }

    private sealed record JoinCase(int Members, int Joiners, int W, Route Route)
    {
        public override string ToString() => $"Size{Members}-Join{Joiners}-W{W}-{Route}";
    }

    private sealed class Trial : IDisposable
    {
        private readonly JoinCase _plan;
        private readonly SimulationRun _run;
        private readonly ChangeClient _client;
        private readonly List<string> _problems = [];
        private readonly ImmutableArray<NodeId> _members, _joiners;

        public Trial(JoinCase plan, ulong seed)
        {
            _plan = plan;
            _members = ReviewedLeaveTests.Name("S", plan.Members);
            _joiners = ReviewedLeaveTests.Name("J", plan.Joiners);
            _run = ReviewedLeaveTests.Start(_members, new Quorum(3, 4 - plan.W, plan.W), seed);
            _client = new ChangeClient(_run, _problems);
            _joiners.ToList().ForEach(node => _run.Apply(new StartNodeAction(node)));
            _run.RunFor(2_000);
        }

        private NodeId Unaware => _members[^1];

        public ImmutableArray<NodeId> CutOff => _plan.Route == Route.ViaGroup ? _members[2..] : [Unaware];

        private NodeId Lost => _joiners[0];

        private ImmutableArray<NodeId> Survivors => _members.AddRange(_joiners).RemoveAll(node => !_run.IsUp(node));

        public void Dispose() => _run.Dispose();

        public void LoseAndForgetJoiner()
        {
            JoinWithoutInformingOneMember();
            WriteThroughJoiner();
            _run.Apply(new CrashAction(Lost, CrashLoss.Disk));
            _client.Excuse(Lost);
            if (_plan.Route == Route.ViaReconnected)
            {
                _run.Apply(new HealAction(FaultName));
            }

            _run.RunFor(2_500);
            var via = _plan.Route == Route.ViaInformed ? _members[0] : Unaware;
            var forget = new NodeCommand.ForgetMember(default, Lost, By: null);
            Assert.Equal(_plan.Route == Route.ViaReconnected, GetPlacement(Unaware)!.Next is null);
            Assert.IsType<CommandAnswer.Done>(_run.ExecuteCommand(via, forget, 500));
        }

        public void Reconnect()
        {
            if (_plan.Route != Route.ViaReconnected)
            {
                _run.Apply(new HealAction(FaultName));
            }

            RunUntil(() => Survivors.All(node => GetPlacement(node) is { Next: null } ring && !ring.HasMember(Lost)));
        }

        /// <summary>Loses a member, so that the join cannot finish, and then loses and forgets both nodes.</summary>
        public void LoseMemberAndJoiner()
        {
            new ChangeWorkload(_run, _client).Load(_members);
            _run.RunFor(1_000);
            _run.Apply(new CrashAction(Unaware, CrashLoss.Disk));
            _run.Apply(new CrashAction(Lost, CrashLoss.Disk));
            CommitJoins();
            _run.RunFor(2_500);
            foreach (var node in (NodeId[])[Lost, Unaware])
            {
                var forget = new NodeCommand.ForgetMember(default, node, By: null);
                Assert.IsType<CommandAnswer.Done>(_run.ExecuteCommand(_members[0], forget, 500));
            }

            RunUntil(() => Survivors.All(node => GetPlacement(node) is { Next: null }));
        }

        public List<string> CheckEveryKey(ImmutableArray<NodeId>? coordinators = null)
        {
            _problems.Clear();
            _client.CheckEveryKey(coordinators ?? Survivors);
            _run.RunFor(500);
            _client.ProcessResponses();
            Assert.Equal(0, _client.AbandonRequests());
            return _problems;
        }

        /// <summary>Ignores failed reads, because the members may still consider each other down.</summary>
        public List<string> FindWrongAnswers() =>
            CheckEveryKey().FindAll(problem => !problem.StartsWith("Unreadable", StringComparison.Ordinal));

        /// <summary>Runs 'admin repair' against every member.</summary>
        public void Repair()
        {
            _run.RunFor(1_500);
            foreach (var (node, peer) in Survivors.SelectMany(_ => Survivors, (node, peer) => (node, peer)))
            {
                if (node < peer)
                {
                    _run.ExecuteCommand(node, new NodeCommand.ExchangeWith(default, peer), 200);
                }
            }
        }

        // The first member confirms the join only after some others have confirmed it and have been cut off.
        private void JoinWithoutInformingOneMember()
        {
            Isolate("delay", _members[0]);
            CommitJoins();
            _run.RunFor(800);
            Isolate(FaultName, CutOff);
            _run.Apply(new HealAction("delay"));
            RunUntil(() => _run.Nodes.RemoveRange(CutOff).All(
                node => GetPlacement(node) is { Next: null } ring && ring.HasMember(Lost)));
            Assert.NotNull(GetPlacement(Unaware)!.Next);
        }

        private void CommitJoins()
        {
            foreach (var node in _joiners)
            {
                var join = new NodeCommand.StageJoin(default, node, "", ChangeOperator.Tokens, null);
                _run.ExecuteCommand(_members[1], join, 0);
            }

            Assert.IsType<CommandAnswer.Done>(_run.ExecuteCommand(_members[1], new NodeCommand.CommitPlan(default), 0));
        }

        private void Isolate(string fault, params ImmutableArray<NodeId> nodes) =>
            _run.Apply(new PartitionAction(fault, [nodes, _run.Nodes.RemoveRange(nodes)]));

        // With W < N, one replica misses each write. The joiner is lost before it can repeat a write.
        private void WriteThroughJoiner()
        {
            NodeId[] absent = _plan.W < 3 ? [.. _members[..^1]] : [Unaware];
            foreach (var node in absent)
            {
                Isolate("gap", node);
                for (var number = 0; number < 60; number++)
                {
                    _client.Put(Lost, Key.Of($"without-{node}-{number}"), isStrict: true);
                }

                _run.RunFor(30);
                _run.Apply(new HealAction("gap"));
            }

            _client.ProcessResponses();
            _client.AbandonRequests();
            Assert.NotEqual(0, _client.CheckedKeyCount);
        }

        private Placement? GetPlacement(NodeId node) => _run.Inspect(node)?.Placement;

        private void RunUntil(Func<bool> isDone)
        {
            for (var start = _run.Now; !isDone(); _run.RunFor(50))
            {
                Assert.True(_run.Now - start < TimeSpan.FromSeconds(30), "The change did not finish.");
            }
        }
    }
}
