namespace DynamoKv.Tests.Mutants;

/// <summary>The catalog of planted bugs, each modeled on a plausible programming mistake.</summary>
internal static class MutantList
{
    public static ImmutableArray<Mutant> All { get; } =
        [.. DurabilityMutants(), .. VersioningMutants(), .. QuorumMutants(), .. HintMutants.All,
            .. CopyMutants.All, .. ReapingAndBufferingMutants(), .. ListingMutants(),
            .. RollbackMutants().Select(mutant => mutant with { SwarmOptions = "--operators true" }),
            .. PresumptionMutants().Select(mutant => mutant with { SwarmOptions = "--presumptions true" })];

    private static Mutant[] DurabilityMutants() =>
    [
        new("A node sends responses before its commit finishes", "Simulator/Simulation/Runtime/Nodes/SimulatedNode.cs",
            "_isCommitting = true;", "_isCommitting = true; _batch.ReleaseOutputs(this); _batch.Clear();", 11),
        new("A node reuses the same incarnation after every restart", "Core/Node/Writes/DotGenerator.cs",
            "Incarnation = store.BeginIncarnation(atLeast: (scope.Now.Microseconds / 1000) + 1);", "Incarnation = 1;", 1),
        new("A node with a wiped disk restarts its incarnation numbers from 1", "Core/Node/Writes/DotGenerator.cs",
            "store.BeginIncarnation(atLeast: (scope.Now.Microseconds / 1000) + 1)", "store.BeginIncarnation(atLeast: 1)", 3),
    ];

    private static Mutant[] VersioningMutants() =>
    [
        new("The check for which version supersedes another is reversed", "Core/Versioning/DottedVersionVectorRules.cs",
            "newer.Past.Covers(older.Dot) && !older.Past.Covers(newer.Dot)", "older.Past.Covers(newer.Dot) && !newer.Past.Covers(older.Dot)", 1),
        new("A merge ignores tombstones", "Core/Versioning/DottedVersionVectorRules.cs",
            "SiblingMerge.Merge(left, right, Supersedes)", "!left.HasLiveValue ? right : !right.HasLiveValue ? left : SiblingMerge.Merge(left, right, Supersedes)", 1),
        new("A put ignores its context", "Core/Node/Writes/VersionFactory.cs",
            "local.Rules.Put(stored, write.Context,", "local.Rules.Put(stored, null,", 1),
        new("A put without a context supersedes nothing", "Core/Versioning/DottedVersionVectorRules.cs",
            "context is null ? current.Context :", "context is null ? VectorClock.Empty :", 1),
        new("A put supersedes one version too many", "Core/Versioning/DottedVersionVectorRules.cs",
            "count += past.Covers(sibling.Dot) ? 0 : 1;", "count += past.Covers(sibling.Dot) || past[sibling.Dot.Actor] + 1 == sibling.Dot.Counter ? 0 : 1;", 2),
    ];

    private static Mutant[] QuorumMutants() =>
    [
        new("A duplicate acknowledgement is credited to a replica that has not responded", "Core/Quorums/QuorumCounter.cs",
            "var bit = NodeBitmask.GetMask(Asked, node) & ~(_succeededMask | _failedMask);",
            "var bit = NodeBitmask.GetMask(Asked, node); bit = (bit & _succeededMask) != 0 ? ~_succeededMask & (_succeededMask + 1) & AllNodesMask : bit & ~_failedMask;", 2),
        new("A failed replica read counts toward R", "Core/Node/Reads/PendingRead.cs",
            "null => QuorumCounter.Fail(replica)", "null => QuorumCounter.Succeed(replica)", 38),
        new("A write that timed out is reported as successful", "Core/Node/Writes/WriteCoordinator.cs",
            "responses.Complete(write.Operation, CreateTimeoutResponse(write));",
            "responses.Complete(write.Operation, CreateSuccessResponse(write, Participation.Of(write.QuorumCounter)));", 1),
        new("A late acknowledgement is credited to a different write", "Core/Node/Writes/WriteCoordinator.cs",
            "message.Operation, sender, isSuccess: true",
            "_pendingWrites.ContainsKey(message.Operation) ? message.Operation : _pendingWrites.Keys.LastOrDefault(), sender, isSuccess: true",
            3),
        new("A write succeeds with only W - 1 acknowledgements", "Core/Quorums/QuorumCounter.cs",
            "        CountCopies(nodes & _currentGroupMask) >= _currentGroupQuorum\n        && CountCopies(nodes & _nextGroupMask) >= _nextGroupQuorum\n",
            "        CountCopies(nodes & _currentGroupMask) >= Math.Max(1, _currentGroupQuorum - 1)\n", 1),
        new("Fallback nodes count toward a strict quorum", "Core/Node/RequestOptionsExtensions.cs",
            "options.Handoff is { } handoff && (request.IsSloppy ?? handoff.IsSloppy)", "options.Handoff is not null", 3),
        new("A replica accepts a request from a coordinator with an outdated ring", "Core/Node/Replicas/ReplicaRole.cs",
            "return epoch < scope.RingEpoch;", "return false;", 2),
        new("A node reuses the same dot after its fifteenth write", "Core/Node/Writes/DotGenerator.cs",
            "++_lastCounter", "_lastCounter += _lastCounter % 16 == 15 ? 0 : 1", 2),
    ];

    private static Mutant[] ReapingAndBufferingMutants() =>
    [
        new("A tombstone is reaped although one member has not responded", "Core/Node/Reaping/ReapRound.cs",
            "public bool IsComplete => _pendingVoters.Count == 0;", "public bool IsComplete => _pendingVoters.Count <= 1;", 56),
        new("A replica agrees to reap a tombstone without checking its own versions", "Core/Node/Reaping/ReapParticipant.cs",
            "stored.IsEmpty ? !IsReplica(proposed.Key) : stored.Digest == proposed.Digest", "true", 55),
        new("A tombstone is reaped without checking stored hints", "Core/Node/Reaping/ReapParticipant.cs",
            "if (hint.Versions.Digest != proposed.Digest)", "if (false)", 102),
        new("Buffered writes are discarded instead of being flushed", "Core/Node/Buffering/WriteBuffer.cs",
            "store.Write(key, versions);\n            return true;", "return true;", 17),
        new("A node still serves buffered writes that a crash should have lost", "Core/Node/Buffering/WriteBuffer.cs",
            "public void Remove(Key key) => _rows.Remove(key);", "public void Remove(Key key) { }", 17),
    ];

    private static Mutant[] ListingMutants() =>
    [
        new("A node does not report the tombstones that it omits from a listing", "Core/Listings/RowPageBuilder.cs",
            "Omit(key, key);", "", 1),
    ];

    private static Mutant[] RollbackMutants() =>
    [
        new("A rolled-back node keeps the values that the cluster has reaped", "Core/Node/Rollback/RollbackAudit.cs",
            "!version.IsTombstone && (local", "version.IsTombstone && (local", 1),
        new("A rolled-back node discards its rows and relies on the rebuild", "Core/Node/Rollback/RollbackAudit.cs",
            "scope.Recovery.BeginAudit();",
            "scope.Recovery.BeginAudit(); foreach (var row in local.Store.Scan(null, int.MaxValue)) { local.Remove(row.Key, row.Value, RemoveReason.SetAside); }", 7),
        new("A rolled-back node sets a value aside although no complete replica lacks it", "Core/Node/Rollback/AuditedKey.cs",
            "_hasWitness ? doubtful : doubtful.Where(IsUnconfirmed)", "doubtful", 33),
        new("A rolled-back node trusts its own copy while the other replicas are down", "Core/Node/Rollback/AuditedKey.cs",
            "doubtful.TrueForAll(IsHeldElsewhere)", "doubtful.RemoveAll(_ => true) >= 0", 57),
        new("A rolled-back node serves its undecided keys", "Core/Node/Rollback/RollbackAudit.cs",
            "scope.Recovery.MarkUndecided(audited.Key);", "", 40),
    ];

    private static Mutant[] PresumptionMutants() =>
    [
        new("A transfer skips a leaving source that is merely presumed lost", "Core/Node/Transfers/TransferReceiver.cs",
            "maySkip: scope.Roles.MaySkip",
            "maySkip: member => _plan!.Removes(member) && scope.IsPresumedLost(member)", 14),
    ];
}
