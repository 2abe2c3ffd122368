using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.SwarmInvariants;

namespace DynamoKv.Engine.Simulation.Swarm;

/// <summary>
/// Runs one randomized test. Safety must hold during the fault phase, and the cluster must then converge within a time
/// limit. The run stops at the first violation.
/// </summary>
internal sealed class SwarmRun(SwarmPlan plan) : IDisposable
{
    public static TimeSpan ConvergenceTimeout { get; } = TimeSpan.FromSeconds(40);

    private const int RequiredStableRounds = 2;
    private const int RoundsWithoutPause = 25;
    private static readonly TimeSpan RoundDuration = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan OperatorStep = TimeSpan.FromMilliseconds(100);

    private readonly SimulationRun _run =
        new(plan.Scenario, new MemoryStoreFactory { ValidatesCallerAssumptions = true }, new RunOptions { MaxLogEntries = 300_000 });
    private readonly RunChecker _checker = new(plan.Expectations);
    private readonly Coverage _coverage = new();
    private readonly ResendCheck? _resends = plan.ResendAllowance is { } bytes ? new ResendCheck(bytes) : null;
    private int _processedEventCount;
    private int _processedDecisionCount;
    private Instant _calm = plan.Calm;

    private CatchUpCheck CatchUp => field ??= new CatchUpCheck(_run, _checker.Verdict);

    private ListingCheck Listings => field ??= new ListingCheck(_run, _checker.Verdict);

    public SwarmOutcome RunAndCheck(string reproCommand)
    {
        RunProcedures();
        StepUntil(_calm);
        WaitForConvergence();
        if (_checker.Verdict.Holds)
        {
            CheckFinalState();
        }

        if (_resends?.FindViolation() is { } resent)
        {
            _checker.Verdict.Add(resent);
        }

        return new SwarmOutcome(
            plan.Scenario.Seed, reproCommand, _checker.Verdict, _coverage, _run.Log, _run.Steps, _run.Now - _calm);
    }

    public void Dispose() => _run.Dispose();

    private void RunProcedures()
    {
        foreach (var awaited in plan.Procedures.IsEmpty ? [] : new SimulatedOperator(_run, plan.Procedures).Work())
        {
            ProcessNewEvents();
            StepUntil(_run.Now + OperatorStep);
            if (_run.StopReason is not null || _run.Now - plan.Calm > ConvergenceTimeout)
            {
                var problem = $"The operator is still waiting for {awaited}.";
                _checker.Verdict.Add(new Violation("ProceduresFinish", problem, []));
            }

            if (!_checker.Verdict.Holds)
            {
                break;
            }
        }

        _calm = _run.Now > _calm ? _run.Now : _calm;
    }

    private void StepUntil(Instant until)
    {
        while (_checker.Verdict.Holds && _run.NextAt is { } next && next <= until)
        {
            _run.Step();
            ProcessNewEvents();
            Listings.ListIfDue();
        }

        if (_checker.Verdict.Holds)
        {
            _run.RunUntil(until);
        }
    }

    private void ProcessNewEvents()
    {
        for (; _processedDecisionCount < _run.OperatorDecisions.Count; _processedDecisionCount++)
        {
            _checker.Ledger.LostCopies.Record(_run.OperatorDecisions[_processedDecisionCount]);
        }

        for (; _processedEventCount < _run.Log.Count; _processedEventCount++)
        {
            var entry = _run.Log[_processedEventCount];
            _checker.ProcessEvent(entry);
            CatchUp.ProcessEvent(entry);
            _resends?.ProcessEvent(entry);
            _coverage.Take(entry);
            if (entry is { What: WorldEvent.NodeCrashed { IsRollback: false }, Node: { } node } && !_run.IsUp(node))
            {
                _checker.CheckDiskAfterCrash(GetDiskState(node), entry.Number);
            }

            if (entry.What is TraceEvent.ChangeCompleted)
            {
                _checker.CheckMembershipChange(GetPrimaryReplicas, _run.Quorum.LimitTo(_run.Ring.Members.Length).R, entry.Number);
            }
        }
    }

    private void WaitForConvergence()
    {
        var stableRounds = 0;
        for (var round = 0; stableRounds < RequiredStableRounds && _checker.Verdict.Holds; round++)
        {
            StepUntil(_run.Now + RoundDuration);
            var pendingWork = _run.StopReason ?? FindPendingWork();
            stableRounds = pendingWork is null ? stableRounds + 1 : 0;
            if (pendingWork is not null && (_run.StopReason is not null || _run.Now - _calm > ConvergenceTimeout))
            {
                _checker.Verdict.Add(new Violation("SettlesInTime", $"{ConvergenceTimeout.TotalSeconds:0} s after the last fault was healed: {pendingWork}", []));
            }
            else if (plan.IsReadRepairEnabled && (round < RoundsWithoutPause || round % 3 != 0))
            {
                // Reads at the period of reaping could write a tombstone back after every round, so late rounds pause.
                ReadEveryKey(round);
            }
        }
    }

    private void CheckFinalState()
    {
        ProcessNewEvents();
        foreach (var node in _run.Nodes)
        {
            _checker.CheckDisk(GetDiskState(node), _run.Log.Count);
        }

        _checker.CheckFinalState(CaptureFinalState());
    }

    // Explains why the cluster has not converged, or returns null if it has.
    private string? FindPendingWork() =>
        FindPendingMembershipChange()
        ?? CatchUp.FindPendingWork()
        ?? FindUnflushedRows()
        ?? _run.Nodes.Where(_run.IsAuditing).Where(_run.Ring.HasMember)
            .Select(node => $"Node {node} is auditing.").FirstOrDefault()
        ?? HintsAreDrained.FindViolation(CaptureFinalState())
        ?? NoAcknowledgedWriteLost.FindStrandedWrite(_checker.Ledger, CaptureFinalState())
        ?? (plan.ExpectsConvergence ? ReplicasAreEqual.FindViolation(_checker.Ledger, CaptureFinalState()) ?? FindMerkleTreeMismatch() : null);

    private string? FindUnflushedRows() =>
        _run.Nodes.Where(node => _run.Inspect(node)?.BufferedRows > 0).Select(node => $"Node {node} still has buffered rows that are not on disk.").FirstOrDefault();

    private string? FindMerkleTreeMismatch()
    {
        foreach (var member in _run.Ring.Members)
        {
            if (_run.Inspect(member.Id)?.AntiEntropy is { IsReady: false })
            {
                return $"Node {member.Id} is still building its Merkle trees.";
            }
        }

        return MerkleRootsAreEqual.FindViolation(CaptureFinalState());
    }

    private string? FindPendingMembershipChange()
    {
        var ring = _run.Ring;
        long? epoch = null;
        foreach (var member in ring.Members)
        {
            if (_run.Inspect(member.Id)?.Placement is not { } placement)
            {
                return $"Node {member.Id} is down or does not belong to a cluster.";
            }

            if (placement.Next is not null)
            {
                return $"Node {member.Id} is waiting for a membership change to finish.";
            }

            if ((epoch ??= placement.Epoch) != placement.Epoch)
            {
                return $"Node {member.Id} disagrees with the other nodes about the cluster membership.";
            }
        }

        return null;
    }

    private void ReadEveryKey(int round)
    {
        var members = _run.Ring.Members;
        foreach (var history in _checker.Ledger.KeyHistories)
        {
            var via = members[round++ % members.Length].Id;
            var get = new RequestAction(via, new ClientRequest.Get(_run.NextOperation(via), history.Key, RequestOptions.None));
            if (_run.Validate(get) is null)
            {
                _run.Apply(get);
            }
        }

        ProcessNewEvents();
    }

    private FinalState CaptureFinalState() => new([.. _run.Nodes.Select(GetDiskState)], GetPrimaryReplicas, GetMerkleRoots(), plan.ExpectsConvergence)
    {
        MustDeliverHints = node => plan.Scenario.Node.Reaping is null || _run.Ring.HasMember(node),
    };

    private ImmutableArray<TreeRoot> GetMerkleRoots() =>
        [.. _run.Ring.Members.SelectMany(member => _run.Inspect(member.Id)?.AntiEntropy is { IsReady: true } known
            ? known.Trees.Select(tree => new TreeRoot(member.Id, tree.Range, tree.Root))
            : [])];

    private ImmutableArray<NodeId> GetPrimaryReplicas(Key key) =>
        _run.Ring.PreferenceListOf(key, _run.Quorum.N);

    private DiskState GetDiskState(NodeId node) =>
        new(node, _run.Rows(node), _run.Hints(node)) { SetAside = _run.SetAsideRows(node) };
}
