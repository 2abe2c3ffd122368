using DynamoKv.Engine.Checking.SwarmInvariants;

namespace DynamoKv.Engine.Checking;

/// <summary>Checks a run's events and its final disk state against all invariants.</summary>
internal sealed class RunChecker
{
    private readonly Invariant[] _invariants;
    private readonly ChangesKeepQuorums _membershipChangeInvariant;

    public RunChecker(Expectations expectations)
    {
        Ledger = new CausalLedger(expectations);
        _membershipChangeInvariant = new ChangesKeepQuorums(Ledger, Verdict);
        _invariants =
        [
            new NothingIsForgottenUnseen(Ledger, Verdict),
            new NoFalseSibling(Ledger, Verdict),
            new DotsAreUnique(Ledger, Verdict),
            new IncarnationsAreUnique(Ledger, Verdict),
            new FallbackNodesStoreHints(Ledger, Verdict),
            new HintsAreBounded(Ledger, Verdict),
            new HintsArriveBeforeTheyGo(Ledger, Verdict),
            new AnswersAreHonest(Ledger, Verdict),
            new WritesHaveTheirQuorum(Ledger, Verdict),
            new ReadsHaveTheirQuorum(Ledger, Verdict),
            new ReadsSeeAcknowledgedWrites(Ledger, Verdict),
            new StaleRingsAreRefused(Ledger, Verdict),
            new OrphanedRowsGoWhenReplicasHaveThem(Ledger, Verdict),
            _membershipChangeInvariant,
            new NoAcknowledgedWriteLost(Ledger, Verdict),
            new NoResurrection(Ledger, Verdict),
            new RestoredDataIsServed(Ledger, Verdict),
            new ReplicasAreEqual(Ledger, Verdict),
            new HintsAreDrained(Ledger, Verdict),
            new MerkleRootsAreEqual(Ledger, Verdict),
        ];
    }

    public CausalLedger Ledger { get; }

    public RunVerdict Verdict { get; } = new();

    public void ProcessEvent(LogEntry entry)
    {
        Ledger.ProcessEvent(entry);
        if (entry is { What: TraceEvent.PlacementChanged, Node: { } node }
            && Ledger.Expectations.FixedMembers.Contains(node))
        {
            Verdict.Add(new("RingChangesOnlyByJoin", $"The ring of {node} changed without a join.", [entry.Number]));
        }

        foreach (var invariant in _invariants)
        {
            invariant.CheckEvent(entry);
        }
    }

    /// <summary>Checks that quorums still overlap after a membership change completes.</summary>
    public void CheckMembershipChange(Func<Key, ImmutableArray<NodeId>> getPrimaryReplicas, int readQuorum, long eventNumber) =>
        _membershipChangeInvariant.CheckCompletedChange(getPrimaryReplicas, readQuorum, eventNumber);

    /// <summary>Verifies that a node's disk matches what the node reported in the event log.</summary>
    public void CheckDisk(DiskState disk, long eventNumber) => DisksHoldWhatWasSaid.CheckDisk(Ledger, disk, eventNumber, Verdict);

    /// <summary>Verifies that everything a crashed node reported as durable is on its disk.</summary>
    public void CheckDiskAfterCrash(DiskState disk, long eventNumber)
    {
        if (Ledger.Expectations.MayLoseBufferedRows)
        {
            BufferedRows.ReconcileAfterCrash(Ledger, disk, eventNumber, Verdict);
        }

        CheckDisk(disk, eventNumber);
    }

    public void CheckFinalState(FinalState state)
    {
        foreach (var invariant in _invariants)
        {
            invariant.CheckFinalState(state);
        }
    }
}
