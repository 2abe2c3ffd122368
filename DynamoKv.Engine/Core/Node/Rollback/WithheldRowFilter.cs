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
            if (!MaySend(recovery, message))
            {
                outbox.RemoveMessageAt(index);
            }
        }
    }

    private static bool MaySend(RecoveryState recovery, Message message) => message switch
    {
        Message.OfMembership or Message.Ping or Message.Pong => true,
        Message.ForwardedRequest or Message.ForwardedResponse or Message.ReplicaGet => true,
        Message.ReplicaGetRefused or Message.ReplicaPutRefused or Message.ExchangeRefused => true,
        Message.ReplicaPutAcknowledged or Message.BulkPutAnswered => true,
        Message.ReadRepairAcknowledged or Message.HintAcknowledged => true,
        Message.HintDelivery hint => !recovery.IsWithheld(hint.Key),
        Message.OfOperation => recovery.Phase != RecoveryPhase.Draining, // Later operations use no withheld row.
        _ => false,
    };
}
