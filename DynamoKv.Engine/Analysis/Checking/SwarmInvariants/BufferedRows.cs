namespace DynamoKv.Engine.Checking.SwarmInvariants;

/// <summary>
/// Checks that after a crash loses buffered rows, the node's disk matches one of its earlier states (Dynamo paper,
/// section 6.1).
/// </summary>
internal static class BufferedRows
{
    /// <summary>Validates a crashed node's disk and updates the ledger to match the disk.</summary>
    public static void ReconcileAfterCrash(CausalLedger ledger, DiskState disk, long eventNumber, RunVerdict verdict)
    {
        foreach (var history in ledger.KeyHistories)
        {
            var reported = history.GetReplicaState(disk.Node);
            var found = disk.GetRow(history.Key);
            if (!reported.WritesEverInRow.IsSupersetOf(history.GetCausalClosure(found)))
            {
                verdict.Add(new Violation(nameof(BufferedRows),
                    $"{disk.Node}'s disk holds {found} for '{history.Key}', which the node never reported storing.",
                    [eventNumber]));
            }
            else if (!reported.IsDamaged)
            {
                MarkLostWrites(history, reported, found);
            }
        }
    }

    // Buffering can lose a write that was acknowledged from memory only (Dynamo paper, section 6.1).
    private static void MarkLostWrites(KeyHistory history, ReplicaKeyState reported, SiblingSet found)
    {
        reported.Row = found;
        var remaining = history.GetWritesOnAnyNode();
        foreach (var write in history.Writes)
        {
            if (reported.WritesEverInRow.Contains(write.Index) && !remaining.Contains(write.Index))
            {
                write.Exemption ??= Exemption.SimulatorSettings;
            }
        }
    }
}
