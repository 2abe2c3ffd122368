namespace DynamoKv.Engine.Node.Rollback;

/// <summary>Drops the outgoing messages that could reveal a withheld row, or imply that the row is absent.</summary>
internal static class WithheldRowFilter
{
    /// <summary>Filters the messages from an index of the outbox onward.</summary>
    public static void Apply(RecoveryState recovery, Outbox outbox, int start)
    {
        for (var index = outbox.MessageSpan.Length - 1; recovery.IsAuditing && index >= start; index--)
        {
            var (_, message) = outbox.MessageSpan[index];
            if (!MaySend(recovery, MessageClass.Of(message)))
            {
                outbox.RemoveMessageAt(index);
            }
        }
    }

    private static bool MaySend(RecoveryState recovery, MessageClass content) => content switch
    {
        MessageClass.Probe or MessageClass.Control => true,
        MessageClass.StoredHint hint => !recovery.IsWithheld(hint.Key),
        MessageClass.Write or MessageClass.Repair or MessageClass.OperationRows =>
            recovery.Phase != RecoveryPhase.Draining, // Later operations use no withheld row.
        MessageClass.Background => false,
    };
}
