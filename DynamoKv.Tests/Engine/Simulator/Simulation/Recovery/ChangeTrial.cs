using DynamoKv.Engine.Node.FailureDetection;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Runs one <see cref="ChangeCase"/> with the protocol of real nodes, and checks the outcome.</summary>
/// <remarks>
/// Nothing may hide a loss: transfers are slow, anti-entropy does not run, the values are older than the grace period,
/// and the disks of the leaving members are destroyed as soon as any node reports that the change has finished.
/// </remarks>
internal sealed class ChangeTrial : IDisposable
{
    private const string FaultName = "fault";
    private const int TickMilliseconds = 50;
    private const int TicksPerRound = 3;
    private const int MaxTicksUntilResponsive = 20;

    // A member is presumed lost after one second.
    private static readonly TimeSpan Silence = Ms(1_500), FaultDuration = Ms(4_500), Patience = Ms(60_000);
    private static readonly TimeSpan HeldFaultDuration = Ms(12_000);

    private readonly ChangeCase _plan;
    private readonly SimulationRun _run;
    private readonly ChangeClient _client;
    private readonly ChangeWorkload _workload;
    private readonly ChangeOperator _operator;
    private readonly ChangePredictions _predictions;
    private readonly List<string> _problems = [];
    private readonly ImmutableArray<NodeId> _finalMembers;
    private readonly long _initialEpoch;
    private Instant? _faultStart;
    private bool _isFaultOver;
    private bool _hasFinished;
    private int _tickCount;

    public ChangeTrial(ChangeCase plan, ulong seed)
    {
        _plan = plan;
        _run = StartRun(CreateScenario(plan, seed), new RunOptions { IsTracing = false, SkipsRowEncoding = true });
        _client = new ChangeClient(_run, _problems);
        _workload = new ChangeWorkload(_run, _client);
        _predictions = new ChangePredictions(_run, _client, _problems);
        _operator = new ChangeOperator(_run, plan)
        {
            Committing = (via, command) => _predictions.RecordForecast(via, command, DownMembers),
        };
        _initialEpoch = _run.Inspect(_run.Nodes[0])!.Placement!.Epoch;
        _finalMembers = plan.Staying.AddRange(plan.Joining).RemoveRange(IsLoss ? plan.Targets : []);
    }

    private bool IsLoss => _plan.Fault == ChangeFault.Loss;

    /// <summary>The nodes that the rest of the cluster cannot hear.</summary>
    private ImmutableSortedSet<NodeId> DownMembers =>
    [
        .. _run.Nodes.Where(node => !_run.IsUp(node) && !(_hasFinished && _plan.Leaving.Contains(node))),
        .. IsFaultActive && _plan.Fault != ChangeFault.InboundCut ? _plan.Targets : [],
    ];

    private bool IsFaultActive => _faultStart is not null && (!_isFaultOver || IsLoss);

    /// <summary>Returns one line for each broken promise, which starts with the kind of harm.</summary>
    public List<string> Run()
    {
        Prepare();
        if (_plan.Timing == FaultTiming.BeforeCommit)
        {
            StartFault();
        }

        var commitAt = _run.Now + (_faultStart is null && !_plan.IsRemoval ? TimeSpan.Zero : Silence);
        while (!(_hasFinished && _isFaultOver && _finalMembers.All(IsHealthy)))
        {
            if (_run.Now - commitAt > Patience)
            {
                _problems.Add($"Never finishes: {DescribeMembers()} Last refusal: {_operator.Refusal ?? "none"}. "
                    + $"{_predictions}");
                return _problems;
            }

            Tick(mayCommit: _run.Now >= commitAt);
        }

        CheckData();
        return _problems;
    }

    public void Dispose() => _run.Dispose();

    private static Scenario CreateScenario(ChangeCase plan, ulong seed)
    {
        var scenario = RecoveryTrial.CreateScenario(size: 1, plan.Quorum, seed);
        var members = plan.Staying.AddRange(plan.Leaving);
        return scenario with
        {
            Members = [.. members.Select(node => new RingMember(node, ChangeOperator.Tokens))],
            Node = scenario.Node with
            {
                Gossip = scenario.Node.Gossip! with { Seeds = members[..2] },
                Transfers = scenario.Node.Transfers with { BatchKeys = 2, KeysPerSecond = 15 },
                AntiEntropy = new() { Every = TimeSpan.FromMinutes(10), Leaves = 64 },
            },
        };
    }

    private void Prepare()
    {
        _plan.Joining.ToList().ForEach(node => _run.Apply(new StartNodeAction(node)));
        _run.RunFor(600);
        _workload.Load(_plan.Staying.AddRange(_plan.Leaving));
        _run.RunFor(1_000);
        if (_plan.IsRemoval)
        {
            _client.Excuse(_plan.Leaving[0]);
            Destroy(_plan.Target == ChangeRole.Leaving ? [] : _plan.Leaving);
        }
    }

    private void Tick(bool mayCommit)
    {
        if (_tickCount++ % TicksPerRound == 0)
        {
            Operate(mayCommit);
            var isQuiet = _run.Now - _faultStart > FaultDuration + Silence;
            if (!isQuiet && _run.Nodes.RemoveAll(node => !Serves(node)) is [_, ..] nodes)
            {
                _workload.SendRound(nodes);
            }
        }

        _run.RunFor(TickMilliseconds);
        _client.ProcessResponses();
        if (_faultStart is null && _operator.HasCommitted && _run.Nodes.Any(IsReceivingKeys))
        {
            StartFault();
        }

        if (_operator.HasCommitted && !_hasFinished && IsFaultActive && _run.Now - _faultStart >= Silence)
        {
            _predictions.RecordReportOnce(DownMembers, probes: _plan.IsHeld);
        }

        if (!_isFaultOver && IsTimeToEndFault())
        {
            EndFault();
        }

        if (!_hasFinished && _operator.HasCommitted && _finalMembers.Any(HasFinalPlacement))
        {
            Assert.True(_faultStart is not null, "The change finished before the fault started.");
            _hasFinished = true;

            // A forgotten member keeps its disk, because its return must not revive a deleted key.
            Destroy(_plan.IsRemoval ? [] : _plan.Leaving);
        }

        // A member that still receives messages can complete the change locally, but cannot announce it.
        if (_hasFinished && _finalMembers.Except(DownMembers).Any(HasFinalPlacement))
        {
            _predictions.CheckFinish(DownMembers);
        }
    }

    // If the change was said not to need the members that are down, a held fault makes it prove that.
    private bool IsTimeToEndFault()
    {
        var elapsed = _run.Now - _faultStart;
        if (!_plan.IsHeld || _hasFinished || !_operator.HasCommitted)
        {
            return elapsed >= FaultDuration;
        }

        return !_predictions.PromisesFinish && elapsed >= HeldFaultDuration;
    }

    private void Operate(bool mayCommit)
    {
        if (mayCommit && !_operator.HasCommitted)
        {
            _operator.TryCommit();
            if (_operator.HasCommitted && _plan.Timing == FaultTiming.AfterCommit)
            {
                StartFault();
            }
        }

        if (IsLoss && !_operator.HasForgotten && _run.Now - _faultStart >= Silence + Silence)
        {
            _operator.TryForget();
        }
    }

    private void StartFault()
    {
        _faultStart = _run.Now;
        var (targets, others) = (_plan.Targets, _run.Nodes.RemoveRange(_plan.Targets));
        IEnumerable<ScenarioAction> actions = _plan.Fault switch
        {
            ChangeFault.Partition => [new PartitionAction(FaultName, [targets, others])],
            ChangeFault.OutboundCut => [new CutsAction(FaultName, "a cut", [new(targets, others)])],
            ChangeFault.InboundCut => [new CutsAction(FaultName, "a cut", [new(others, targets)])],
            ChangeFault.Pause => targets.Select(node => new PauseAction(node)),
            _ => targets.Select(node => new CrashAction(node, IsLoss ? CrashLoss.Disk : CrashLoss.Unsynced)),
        };
        actions.ToList().ForEach(_run.Apply);
        if (IsLoss)
        {
            _client.Excuse(targets[0]);
        }
    }

    private void EndFault()
    {
        _isFaultOver = true;
        var survivors = _plan.Targets.RemoveRange(_hasFinished && !_plan.IsRemoval ? _plan.Leaving : []);
        IEnumerable<ScenarioAction> actions = _plan.Fault switch
        {
            ChangeFault.Loss => [],
            ChangeFault.Pause => survivors.Select(node => new ResumeAction(node)),
            ChangeFault.Crash => survivors.Select(node => new RestartAction(node)),
            _ => [new HealAction(FaultName)],
        };
        actions.ToList().ForEach(_run.Apply);
    }

    private void Destroy(ImmutableArray<NodeId> nodes)
    {
        foreach (var node in nodes.Where(_run.IsUp))
        {
            _run.Apply(new CrashAction(node, CrashLoss.Disk));
        }
    }

    private void CheckData()
    {
        _run.RunFor(1_000);

        // Gossip rounds that go to the destroyed members can make a running member look down for a moment.
        for (var tick = 0; tick < MaxTicksUntilResponsive && _finalMembers.Any(HasUnresponsivePeer); tick++)
        {
            _run.RunFor(TickMilliseconds);
        }

        _client.ProcessResponses();
        _client.AbandonRequests();
        Assert.True(_client.CheckedKeyCount >= 20, $"Only {_client.CheckedKeyCount} keys can be checked.");
        _client.CheckEveryKey(_finalMembers);
        _run.RunFor(500);
        _client.ProcessResponses();
        Assert.Equal(0, _client.AbandonRequests());
    }

    // The manual says to stop sending requests to an unreachable member before removing it.
    private bool Serves(NodeId node) =>
        _run.IsUp(node) && !_run.IsPaused(node)
        && !(_plan.Leaving.Contains(node)
            && (_plan.IsRemoval || (_plan.Timing == FaultTiming.BeforeCommit && _plan.Targets.Contains(node))));

    private bool IsReceivingKeys(NodeId node) => _run.Inspect(node)?.Transfers.Transfers.Any(
        transfer => transfer.Target == node && transfer.KeysDone > 0) == true;

    private bool HasFinalPlacement(NodeId node) =>
        _run.Inspect(node)?.Placement is { Next: null } placement
        && placement.Epoch > _initialEpoch && placement.Quorum == _plan.NextQuorum
        && placement.Current.Members.Length == _finalMembers.Length && _finalMembers.All(placement.HasMember);

    private bool IsHealthy(NodeId node) =>
        HasFinalPlacement(node) && _run.Inspect(node) is { IsRebuilding: false, Audit: null, Handoff.Count: 0 } status
        && !status.Suspects.Any(_finalMembers.Contains);

    private bool HasUnresponsivePeer(NodeId node) => !UnresponsivePeers.Find(_run.Inspect(node)!).IsEmpty;

    private string DescribeMembers() => string.Join(' ', _run.Nodes.Select(node => _run.Inspect(node) switch
    {
        null => $"{node} is down.",
        { Placement.Next: not null } status => $"{node} waits for [{string.Join(", ", status.Membership.WaitingFor)}].",
        var status => $"{node} has {status.Placement?.Current.Members.Length} members and {status.Handoff.Count} hints"
            + $"{(IsHealthy(node) ? "" : ", and is not healthy")}.",
    }));
}
