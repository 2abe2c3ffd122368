namespace DynamoKv.Tests.Mutants;

/// <summary>The seeded bugs, each a mistake that somebody could make.</summary>
internal static class MutantList
{
    public static ImmutableArray<Mutant> All { get; } =
        [.. Durability(), .. Versions(), .. Quorums(), .. Handoff(), .. Background(), .. Extras(), .. RealNodes().Select(mutant => mutant with { IsBulk = true })];

    private static Mutant[] Durability() =>
    [
        new("A node speaks before its disk has committed", "Simulator/Simulation/Runtime/SimulatedNode.cs",
            "_isCommitting = true;", "_isCommitting = true; _batch.Release(this); _batch.Clear();", 11),
        new("A node begins every life with the same incarnation", "Core/Node/DotSource.cs",
            "Incarnation = store.BeginIncarnation(atLeast: (scope.Now.Microseconds / 1000) + 1);", "Incarnation = 1;", 1),
        new("A node that lost its disk counts on from its first incarnation", "Core/Node/DotSource.cs",
            "store.BeginIncarnation(atLeast: (scope.Now.Microseconds / 1000) + 1)", "store.BeginIncarnation(atLeast: 1)", 3),
    ];

    private static Mutant[] Versions() =>
    [
        new("Dominance is reversed", "Core/Versioning/DottedRules.cs",
            "newer.Past.Covers(older.Dot) && !older.Past.Covers(newer.Dot)", "older.Past.Covers(newer.Dot) && !newer.Past.Covers(older.Dot)", 1),
        new("Tombstones count for nothing in a merge", "Core/Versioning/DottedRules.cs",
            "SiblingMerge.Merge(left, right, Supersedes)", "!left.HasLiveValue ? right : !right.HasLiveValue ? left : SiblingMerge.Merge(left, right, Supersedes)", 1),
        new("A put ignores its context", "Core/Node/VersionMaker.cs",
            "local.Rules.Put(held, write.Context,", "local.Rules.Put(held, null,", 1),
        new("A blind put supersedes nothing", "Core/Versioning/DottedRules.cs",
            "context is null ? current.Context :", "context is null ? VectorClock.Empty :", 1),
        new("A put supersedes one version too many", "Core/Versioning/DottedRules.cs",
            "count += past.Covers(sibling.Dot) ? 0 : 1;", "count += past.Covers(sibling.Dot) || past[sibling.Dot.Actor] + 1 == sibling.Dot.Counter ? 0 : 1;", 2),
    ];

    private static Mutant[] Quorums() =>
    [
        new("A duplicate acknowledgement counts for somebody who is silent", "Core/Quorums/Tally.cs",
            "var bit = NodeBits.Of(Asked, node) & ~(_succeeded | _failed);",
            "var bit = NodeBits.Of(Asked, node); bit = (bit & _succeeded) != 0 ? ~_succeeded & (_succeeded + 1) & All : bit & ~_failed;", 2),
        new("A refused read counts towards R", "Core/Node/PendingRead.cs",
            "null => Tally.Fail(replica)", "null => Tally.Succeed(replica)", 38),
        new("A write that timed out is answered as stored", "Core/Node/WriteCoordinator.cs",
            "answers.Settle(write.Operation, new ClientResponse.TimedOut(\n            timer.Operation, scope.Self, "
                + "Participation.Of(write.Tally), write.Operation.Request.Kind, scope.Now - write.Operation.StartedAt));",
            "answers.Settle(write.Operation, Success(write, Participation.Of(write.Tally)));", 1),
        new("A late acknowledgement counts for another write", "Core/Node/WriteCoordinator.cs",
            "On(Message.ReplicaPutAcknowledged message, NodeId sender) => Count(message.Operation,",
            "On(Message.ReplicaPutAcknowledged message, NodeId sender) => Count(_pending.ContainsKey(message.Operation) ? message.Operation : _pending.Keys.LastOrDefault(),", 3),
        new("One replica less than W settles a write", "Core/Quorums/Tally.cs",
            "        BitOperations.PopCount(nodes & _counted) >= _neededNow\n        && BitOperations.PopCount(nodes & _countedNext) >= _neededNext\n",
            "        BitOperations.PopCount(nodes & _counted) >= Math.Max(1, _neededNow - 1)\n", 1),
        new("Fallbacks count where the request wants a strict quorum", "Core/Node/RequestTerms.cs",
            "options.Handoff is { } handoff && (request.IsSloppy ?? handoff.IsSloppy)", "options.Handoff is not null", 3),
        new("A replica takes part although its coordinator knows an older ring", "Core/Node/ReplicaRole.cs",
            "return epoch < scope.RingEpoch;", "return false;", 2),
        new("A node gives the fifteenth name of its life again and again", "Core/Node/DotSource.cs",
            "++_lastCounter", "_lastCounter += _lastCounter % 16 == 15 ? 0 : 1", 2),
    ];

    private static Mutant[] Handoff() =>
    [
        new("A hint is removed before it is acknowledged", "Core/Node/Handoff/HintedHandoffRole.cs",
            "scope.Outbox.Send(target, new Message.HintDelivery(hint.Key, hint.Versions));",
            "scope.Outbox.Send(target, new Message.HintDelivery(hint.Key, hint.Versions)); hints.Forget(hint); scope.Outbox.Trace(new TraceEvent.HintDelivered(target, hint.Key));", 2),
        new("An old acknowledgement removes a hint that has grown", "Core/Node/Handoff/HintedHandoffRole.cs",
            "is { } hint && hint.Versions.Digest == message.Digest)", "is { } hint)", 2),
        new("One hint more than allowed is kept", "Core/Node/Handoff/HintKeeper.cs",
            "kept.Count > Options.MaxHints ||", "kept.Count > Options.MaxHints + 1 ||", 23),
        new("A replica does not show the hints that it keeps", "Core/Node/ReplicaRole.cs",
            "hints.AddTo(held, get.Key)", "held", 2),
        new("A hint keeps the first versions that were kept, whatever comes", "Core/Node/Handoff/HintKeeper.cs",
            "known is null ? versions : local.Rules.Merge(known.Versions, versions)", "known is null ? versions : known.Versions", 2),
    ];

    private static Mutant[] Background() =>
    [
        new("Read repair sends only what the coordinator holds itself", "Core/Node/ReadRepairer.cs",
            "new Message.ReadRepair(id, key, read.Merged, intended)", "new Message.ReadRepair(id, key, local.Read(key) ?? read.Merged, intended)", 86),
        new("A Merkle leaf takes no notice of tombstones", "Core/Node/AntiEntropy/ForestKeeper.cs",
            "Forest.Set(scope.PositionOf(key), key, versions.Digest)", "Forest.Set(scope.PositionOf(key), key, versions.HasLiveValue ? versions.Digest : 0)", 19),
        new("A Merkle tree misses every other change of a key", "Core/Node/AntiEntropy/ForestKeeper.cs",
            "=> Forest.Set(scope.PositionOf(key), key, versions.Digest);", "{ if (versions.Digest % 2 == 0) Forest.Set(scope.PositionOf(key), key, versions.Digest); }", 1),
        new("A transfer is finished after its first batch", "Core/Node/Transfers/TransferReceiver.cs",
            "var progress = stream.Progress.After(batch);", "var progress = stream.Progress.After(batch with { IsLast = true });", 100),
        new("Rows that come with a transfer replace what is held", "Core/Node/Transfers/TransferReceiver.cs",
            "local.Merge(null, row.Key, row.Versions, StoreReason.Transferred)", "local.Replace(null, row.Key, row.Versions, StoreReason.Transferred)", 24),
    ];

    private static Mutant[] Extras() =>
    [
        new("Silence counts as agreement to forget a tombstone", "Core/Node/Reaping/ReapRound.cs",
            "public bool IsComplete => _silent.Count == 0;", "public bool IsComplete => _silent.Count <= 1;", 56),
        new("A replica agrees to forget a tombstone whatever it holds", "Core/Node/Reaping/ReapAnswerer.cs",
            "held.IsEmpty ? !IsReplica(proposed.Key) : held.Digest == proposed.Digest", "true", 55),
        new("Hints are not asked about tombstones", "Core/Node/Reaping/ReapAnswerer.cs",
            "if (hint.Versions.Digest != proposed.Digest)", "if (false)", 102),
        new("Rows that wait in memory are forgotten when they should be written", "Core/Node/Buffering/WriteBuffer.cs",
            "store.Write(key, versions);\n            return true;", "return true;", 17),
        new("A node that lost its memory still shows what only waited there", "Core/Node/Buffering/WriteBuffer.cs",
            "public void Forget(Key key) => _rows.Remove(key);", "public void Forget(Key key) { }", 17),
    ];

    private static Mutant[] RealNodes() =>
    [
        new("A bulk counts as stored although rows of it were refused", "Core/Node/Bulk/BulkCoordinator.cs",
            "bulk.Unfolded is null && message.Refused.IsEmpty", "bulk.Unfolded is null", 1),
        new("A bulk is settled by its coordinator's own copy", "Core/Node/Bulk/BulkCoordinator.cs",
            "!bulk.IsSettled && bulk.Tally.State == TallyState.Reached", "!bulk.IsSettled", 1),
        new("Puts with other replicas join a bulk", "Core/Node/Bulk/BulkGatherer.cs",
            "NodeBits.Of(replicas, bulk.Tally.Asked) == NodeBits.All(replicas)", "true", 50),
        new("An overwrite replaces a version that its client has not seen", "Core/Versioning/DottedRules.cs",
            " && (context is null || context.Covers(held.Dot))", "", 1),
        new("A replica writes over a version that is concurrent", "Core/Versioning/DottedRules.cs",
            "sole.HasSeen(older) && !older.HasSeen(sole)", "!older.HasSeen(sole)", 18),
        new("An overwrite's clock leaves out the write that it replaces", "Core/Versioning/SoleVersion.cs",
            "Math.Max(counter, ", "Math.Min(counter, ", 1),
        new("A replica takes any row for the one that its coordinator names", "Core/Node/LocalReplica.cs",
            "DigestOf(key) == digest", "DigestOf(key) > 0", 1),
        new("The answer to a bulk leaves before the commit, as requests do", "Core/Node/CommitFence.cs",
            "message is Message.BulkPut or", "message is Message.BulkPut or Message.BulkPutAnswered or", 1),
        new("A digest that was written back to its leaf once never is again", "Core/AntiEntropy/DigestCache.cs",
            "_isDirty[slot] = false;", "", 1),
    ];
}
