namespace DynamoKv.Engine.Protocol;

/// <summary>Estimates the size of a message on the wire without encoding the message.</summary>
/// <remarks>
/// Keys and rows are measured, and numbers and names count with a typical size. The estimate is within 48 bytes plus
/// 10% of the encoded size, and within 2% for rows of 1 KB or more.
/// </remarks>
internal static class MessageSize
{
    private const int EnvelopeBytes = 5;
    private const int FieldBytes = 2; // The tag and the length of a field.
    private const int NumberBytes = 3;
    private const int FixedBytes = 9; // A digest or a time.
    private const int OperationBytes = 12;
    private const int ExchangeBytes = 14;
    private const int TermsBytes = 13;
    private const int TreeAddressBytes = 8;
    private const int ClockEntryBytes = 12;
    private const int MemberBytes = 32;
    private const int StayBytes = 6;

    /// <summary>Returns the size in bytes.</summary>
    public static long Of(Message message) => EnvelopeBytes + message switch
    {
        Message.OfOperation operation => OperationBytes + OfBody(operation),
        Message.OfExchange request => ExchangeBytes + TermsBytes + OfBody(request),
        Message.OfAntiEntropy response => ExchangeBytes + OfBody(response),
        Message.HintDelivery hint => OfRow(hint.Key, hint.Versions),
        Message.OfHandoff handoff => OfKey(handoff.Key) + FixedBytes,
        Message.OfMembership gossip => OfBody(gossip),
        Message.OfReaping reaping => NumberBytes + FixedBytes + OfBody(reaping),
        Message.OfTransfer transfer => NumberBytes + OfBody(transfer),
        Message.Ping or Message.Pong => 0,
    };

    private static long OfBody(Message.OfOperation message) => message switch
    {
        Message.ReplicaPut put => OfRow(put.Key, put.Versions) + FixedBytes,
        Message.ReplicaGet get => OfKey(get.Key) + FixedBytes,
        Message.ReplicaGetAnswered answered => FieldBytes + answered.Versions.EncodedSize,
        Message.ReplicaGetMatched => FixedBytes,
        Message.ReplicaGetRefused refused =>
            NumberBytes + (refused.Evidence?.Versions?.EncodedSize ?? 0) + OfHorizon(refused.Evidence?.DiskHorizon),
        Message.ReadRepair repair => OfRow(repair.Key, repair.Versions),
        Message.BulkPut bulk => Sum(bulk.Rows, static row => OfRow(row.Key, row.Versions) + FixedBytes),
        Message.BulkPutAnswered answered => answered.Refused.Length * (FieldBytes + NumberBytes + NumberBytes),
        Message.ForwardedRequest forwarded => (2 * FixedBytes) + OfRequest(forwarded.Request),
        Message.ForwardedBatch batch => (2 * FixedBytes) + Sum(batch.Requests, OfRequest),
        Message.ForwardedResponse forwarded => OfResponse(forwarded.Response),
        Message.ReplicaPutAcknowledged or Message.ReplicaPutRefused or Message.ReadRepairAcknowledged => 0,
    };

    private static long OfBody(Message.OfAntiEntropy message) => message switch
    {
        Message.CompareHashes compare => compare.Nodes.Length * (TreeAddressBytes + FixedBytes),
        Message.HashesCompared compared => compared.Differing.Length * (TreeAddressBytes + (2 * FixedBytes)),
        Message.ListKeys list => (list.Leaves.Length * TreeAddressBytes) + OfKey(list.After),
        Message.KeysListed listed => Sum(listed.Keys, static entry => OfDigest(entry.Key)) + OfKey(listed.Reached),
        Message.SwapVersions swap => OfRows(swap.Offered) + Sum(swap.Wanted, static key => OfKey(key)),
        Message.VersionsSwapped swapped => OfRows(swapped.Rows) + NumberBytes,
        Message.ExchangeRefused => NumberBytes,
    };

    private static long OfBody(Message.OfMembership message) =>
        (4 * FixedBytes) + OfHorizon(message.Horizon)
        + Sum(message.View.Members, static member => OfMember(member.Record))
        + (message.DiskRegistry is { } registry ? (1 + registry.Disks.Length) * (ClockEntryBytes + FixedBytes) : 0)
        + ((message.GivenUp?.Members.Length ?? 0) * ClockEntryBytes);

    private static long OfBody(Message.OfReaping message) => message switch
    {
        Message.ReapProposed proposed =>
            Sum(proposed.Keys, static entry => OfDigest(entry.Key)) + OfHorizon(proposed.Horizon),
        Message.ReapAnswered answered => answered.Agreed.Length,
        Message.ReapAgreed agreed => Sum(agreed.Keys, static entry => OfDigest(entry.Key)),
    };

    private static long OfBody(Message.OfTransfer message) => message switch
    {
        Message.TransferRequest request => FixedBytes + NumberBytes + OfKey(request.After),
        Message.TransferBatch batch => FixedBytes + OfKey(batch.After) + OfRows(batch.Rows) + OfKey(batch.Next),
        Message.StrayCheck check => OfDigests(check.Keys),
        Message.StrayChecked answer => OfDigests(answer.Held) + Sum(answer.Wanted, static key => OfKey(key)),
        Message.StrayRows stray => OfRows(stray.Rows),
        Message.StrayRowsMerged merged => OfDigests(merged.Keys) + OfDigests(merged.Rejected),
        Message.TransferOffer or Message.TransferPaused or Message.TransferFinished => FixedBytes + NumberBytes,
    };

    private static long OfRequest(ClientRequest request) =>
        OperationBytes + (4 * FieldBytes) + OfKey(request.Key) + request switch
        {
            ClientRequest.Put { Content: var content } put =>
                content.Value.Length + OfText(content.ContentType) + OfText(content.Metadata) + OfContext(put.Context),
            ClientRequest.Delete delete => OfText(delete.Metadata) + OfContext(delete.Context),
            ClientRequest.Get => 0,
        };

    private static long OfResponse(ClientResponse response) =>
        (2 * OperationBytes) + (response.Replicas.Asked.Length * FixedBytes) + response switch
        {
            ClientResponse.Stored stored => stored.Versions.EncodedSize + ClockEntryBytes,
            ClientResponse.Read read => read.Versions.EncodedSize + OfContext(read.Context),
            ClientResponse.Refused refused => OfText(refused.Reason),
            _ => OfContext(response.GetContext()),
        };

    private static long OfMember(MemberRecord record) =>
        MemberBytes + record.Id.Value.Length + record.Address.Length + OfText(record.Rack ?? "")
        + (record.Stays.Length * StayBytes);

    private static long OfRows(ImmutableArray<KeyVersions> rows) =>
        Sum(rows, static row => OfRow(row.Key, row.Versions));

    private static long OfRows(ImmutableArray<TransferRow> rows) =>
        Sum(rows, static row => OfRow(row.Key, row.Versions));

    private static long OfRow(Key key, SiblingSet versions) => (2 * NumberBytes) + OfKey(key) + versions.EncodedSize;

    private static long OfDigests(ImmutableArray<OrphanedKey> keys) => Sum(keys, static entry => OfDigest(entry.Key));

    private static long OfDigest(Key key) => FieldBytes + OfKey(key) + FixedBytes;

    private static long OfContext(CausalContext? context) =>
        context is null ? 0 : FixedBytes + (context.Clock.Count * ClockEntryBytes);

    private static long OfHorizon(ReapHorizon? horizon) => (horizon?.Latest.Length ?? 0) * ClockEntryBytes;

    private static long OfKey(Key? key) => key is { } known ? OfText(known.Text) : 0;

    private static long OfText(string text) => text.Length == 0 ? 0 : FieldBytes + Encoding.UTF8.GetByteCount(text);

    private static long Sum<T>(ImmutableArray<T> items, Func<T, long> measure)
    {
        long bytes = 0;
        foreach (var item in items)
        {
            bytes += measure(item);
        }

        return bytes;
    }
}
