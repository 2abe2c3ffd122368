namespace DynamoKv.Engine.Protocol;

/// <summary>Extracts the keys and client operations that a message refers to, ignoring paging cursors.</summary>
internal static class MessageSubject
{
    /// <summary>Returns the message's key, or null unless the message has exactly one key.</summary>
    public static Key? KeyOf(Message message) => message switch
    {
        Message.ForwardedRequest forwarded => forwarded.Request.Key,
        Message.ReplicaPut put => put.Key,
        Message.ReplicaGet get => get.Key,
        Message.ReadRepair repair => repair.Key,
        Message.OfHandoff handoff => handoff.Key,
        _ => null,
    };

    /// <summary>Lists the client operations that a message carries or answers by name.</summary>
    public static IEnumerable<OperationId> OperationsOf(Message message) => message switch
    {
        Message.ForwardedBatch batch => batch.Requests.Select(request => request.Operation),
        Message.BulkPut bulk => bulk.Rows.Select(row => row.GetOperation(bulk.Operation)),
        Message.OfOperation single => [single.Operation],
        _ => [],
    };

    /// <summary>Returns true if a message refers to the given key.</summary>
    public static bool Names(Message message, Key key) => message switch
    {
        Message.ForwardedBatch batch => batch.Requests.Any(request => request.Key == key),
        Message.BulkPut bulk => bulk.Rows.Any(row => row.Key == key),
        Message.KeysListed listed => listed.Keys.Any(row => row.Key == key),
        Message.SwapVersions swap => swap.Offered.Any(row => row.Key == key) || swap.Wanted.Contains(key),
        Message.VersionsSwapped swapped => swapped.Rows.Any(row => row.Key == key),
        Message.ReapProposed proposed => proposed.Keys.Any(row => row.Key == key),
        Message.ReapAgreed agreed => agreed.Keys.Any(row => row.Key == key),
        Message.TransferBatch batch => batch.Rows.Any(row => row.Key == key),
        Message.StrayCheck check => check.Keys.Any(row => row.Key == key),
        Message.StrayChecked check => check.Held.Any(row => row.Key == key) || check.Wanted.Contains(key),
        Message.StrayRows stray => stray.Rows.Any(row => row.Key == key),
        Message.StrayRowsMerged merged => merged.Keys.Concat(merged.Rejected).Any(row => row.Key == key),
        _ => KeyOf(message) == key,
    };
}
