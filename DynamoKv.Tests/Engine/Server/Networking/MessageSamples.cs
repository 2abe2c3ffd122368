// Sample messages of every type, with every field populated.

namespace DynamoKv.Tests.Networking;

internal static class MessageSamples
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("node-2");
    private static readonly NodeId C = new("c3");
    private static readonly Key Key1 = Key.Of("user:1");
    private static readonly Key Key2 = Key.Of("schlüssel 鍵 \U0001F511");
    private static readonly OperationId Operation = new(A, 1_234_567_890_123);
    private static readonly ExchangeId Exchange = new(B, 3, 77);
    private static readonly ExchangeTerms SampleExchangeTerms = new(9, 0xDEADBEEFCAFE, IsByHand: true);
    private static readonly MerkleAddress UpperTreeAddress = new(-1, 1);
    private static readonly MerkleAddress LeafAddress = new(449, 1_048_577);

    private static readonly Sibling LiveVersion = new(
        new Dot(new VersionActor(A, 1), 300),
        VectorClock.Of([new ClockEntry(new VersionActor(A, 1), 299, new Instant(5)), new ClockEntry(new VersionActor(B, 2), 7, Instant.Zero)]),
        new byte[] { 0, 1, 255 }, "image/png", new Instant(1_700_000_000_000_000), isTombstone: false)
    {
        ExpiresAt = new Instant(1_800_000_000_000_000),
    };

    private static readonly Sibling Tombstone = new(
        new Dot(new VersionActor(B, 2), 8), VectorClock.Empty, ReadOnlyMemory<byte>.Empty, "", new Instant(-3), isTombstone: true);

    private static readonly SiblingSet SampleSiblings = SiblingSet.Of([LiveVersion, Tombstone]);
    private static readonly CausalContext SampleContext = new(LiveVersion.Clock, B);

    private static readonly Participation Replicas = new([A, B, C], [A], [B], [C], 2) { Hinted = [new FallbackReplica(C, B)] };

    private static readonly MembershipView SampleMembership = MembershipView
        .Of([MemberRecord.Founder(new RingMember(A)), new MemberRecord(
            B, "http://10.0.0.2:8082", 64, "rack 1/ä", 2, MemberPhase.Leaving, new Instant(12),
            [new MembershipPeriod(new Instant(1), new Instant(3)), new MembershipPeriod(new Instant(4), null)])])
        .With(A, new MemberHeartbeat(4, 5, 0xFEED) { HasRestoredRows = true })
        .With(new QuorumRecord(Quorum.Default, new Quorum(5, 3, 3, 1, 2), 3, new Instant(77)));

    /// <summary>At least one sample per message type. Optional fields appear both set and unset.</summary>
    public static IReadOnlyList<Message> All { get; } =
    [
        .. CreateRequests().Select(request => new Message.ForwardedRequest(Operation, request, new Instant(-17)) { SentAt = new Instant(1_798_000_000_000_000) }),
        new Message.ForwardedBatch(Operation, [.. CreateRequests()], new Instant(-17)) { SentAt = new Instant(5) },
        .. CreateResponses().Select(response => new Message.ForwardedResponse(Operation, response)),
        new Message.ReplicaPut(Operation, Key2, SampleSiblings, 12, B, IsDurable: false) { Replaces = new(ulong.MaxValue, 300) },
        new Message.ReplicaPut(new OperationId(A, 0), Key1, SiblingSet.Empty, 0),
        new Message.ReplicaPutAcknowledged(Operation),
        .. Enum.GetValues<RefusalReason>().Select(reason => new Message.ReplicaPutRefused(Operation, reason)),
        new Message.BulkPut(
            Operation, [new(Operation.Number, Key1, default, SampleSiblings), new(7, Key2, new(uint.MaxValue), SampleSiblings, new(5, 0))], 12),
        new Message.BulkPut(
            Operation, [new(Operation.Number, Key1, default, SampleSiblings), new(7, Key2, default, SampleSiblings) { Entry = B }], 12),
        new Message.BulkPutAnswered(Operation, [new(7, RefusalReason.DiskFull), new(7, RefusalReason.DiskFull) { Entry = B }]),
        new Message.BulkPut(Operation, [new(7, Key1, default, SampleSiblings)], 12) { IntendedFor = B },
        new Message.BulkPut(Operation, [new(7, Key1, default, SampleSiblings) { Entry = B }], 0) { IntendedFor = A },
        new Message.BulkPutAnswered(Operation, []),
        new Message.BulkPutAnswered(
            Operation, [new(Operation.Number, RefusalReason.DiskFull), new(long.MaxValue, RefusalReason.StaleRing)]),
        new Message.ReplicaGet(Operation, Key1, long.MaxValue),
        new Message.ReplicaGet(Operation, Key2, 0) { Digest = ulong.MaxValue },
        new Message.ReplicaGetAnswered(Operation, SampleSiblings),
        new Message.ReplicaGetMatched(Operation, ulong.MaxValue),
        .. Enum.GetValues<RefusalReason>().Select(reason => new Message.ReplicaGetRefused(Operation, reason)),
        new Message.ReplicaGetRefused(Operation, RefusalReason.Rebuilding) { Evidence = new(null, null) },
        new Message.ReplicaGetRefused(Operation, RefusalReason.Rebuilding)
        {
            IsWithheld = true,
            Evidence = new(SiblingSet.Empty, new([new Dot(new VersionActor(C, 1), 2)])),
        },
        new Message.ReadRepair(Operation, Key2, SampleSiblings),
        new Message.ReadRepair(Operation, Key2, SampleSiblings, C),
        new Message.ReadRepairAcknowledged(Operation),
        new Message.Ping(),
        new Message.Pong(),
        .. CreateAntiEntropyMessages(),
        new Message.HintDelivery(Key1, SampleSiblings),
        new Message.HintDelivery(Key1, SampleSiblings) { Backlog = 70_000 },
        new Message.HintAcknowledged(Key1, ulong.MaxValue),
        new Message.HintRefused(Key2),
        new Message.Gossip(SampleMembership) { SentAt = new Instant(1_798_000_000_000_000) },
        new Message.GossipReply(MembershipView.Empty),
        new Message.GossipReply(MembershipView.Empty) { SenderWallTime = new Instant(1_798_000_000_000_001) },
        new Message.ReapProposed(4, 5, []) { SenderWallTime = new Instant(1_798_000_000_000_002) },
        new Message.ReapAnswered(4, [true]) { SenderWallTime = new Instant(1_798_000_000_000_003) },
        new Message.ReapAgreed(4, []) { SenderWallTime = new Instant(1_798_000_000_000_004) },
        new Message.ReapProposed(4, 5, [new ReapedKey(Key1, 6), new ReapedKey(Key2, 0)]),
        new Message.ReapAnswered(4, [true, false, true]),
        new Message.ReapAnswered(4, []),
        new Message.ReapAgreed(4, [new ReapedKey(Key1, 6)]),
        .. CreateTransferMessages(),
    ];

    private static IEnumerable<ClientRequest> CreateRequests() =>
    [
        new ClientRequest.Get(Operation, Key1, RequestOptions.None),
        new ClientRequest.Get(Operation, Key1, new RequestOptions(0, 2, 3, -4, TimeSpan.FromMilliseconds(1.5), IsSloppy: false)),
        new ClientRequest.Get(Operation, Key1, new RequestOptions(NotFoundCounts: false, IsBasicQuorum: true, Replicas: 2)),
        new ClientRequest.Put(Operation, Key2, new RequestOptions(IsSloppy: true), WriteContent.Text("value"), SampleContext, OnlyIfAbsent: true),
        new ClientRequest.Put(
            Operation, Key2, RequestOptions.None,
            new WriteContent(new byte[300], "") { TimeToLive = TimeSpan.FromDays(2),
                Metadata = "[[\"X-Riak-Meta-A\",\"b\"]]" },
            null, OnlyIfAbsent: false),
        new ClientRequest.Delete(Operation, Key1, RequestOptions.None, SampleContext with { FastestReplica = null }),
        new ClientRequest.Delete(Operation, Key1, RequestOptions.None, null),
        new ClientRequest.Delete(Operation, Key1, new RequestOptions(Write: 2) { OnlyIfUnchanged = true }, SampleContext),
        new ClientRequest.Delete(Operation, Key1, RequestOptions.None, SampleContext) { Metadata = "origin\n" },
    ];

    private static IEnumerable<ClientResponse> CreateResponses() =>
    [
        new ClientResponse.Read(Operation, A, Replicas, SampleSiblings, SampleContext, [B, C]),
        new ClientResponse.Written(Operation, B, Participation.None, SampleSiblings, LiveVersion.Dot),
        new ClientResponse.Deleted(Operation, B, Replicas, SampleSiblings, Tombstone.Dot),
        new ClientResponse.NothingToDelete(Operation, B, Replicas, SampleContext),
        new ClientResponse.AlreadyExists(Operation, B, Replicas, SampleContext),
        new ClientResponse.Changed(Operation, B, Replicas, SampleContext),
        new ClientResponse.TooManySiblings(Operation, B, Replicas, 101, 100, SampleContext),
        .. Enum.GetValues<OperationKind>().Select(kind => new ClientResponse.QuorumMissed(Operation, B, Replicas, kind, MayBeSeen: true)),
        new ClientResponse.QuorumMissed(Operation, B, Replicas, OperationKind.Get, false) { IsKeyWithheld = true, IsDiskFull = true },
        new ClientResponse.TimedOut(Operation, B, Replicas, OperationKind.Put, TimeSpan.FromSeconds(2)),
        RejectionText.NotInCluster(Operation, B, Replicas),
        RejectionText.RingMismatch(Operation, Operation.Entry, B, Replicas),
        new ClientResponse.Refused(Operation, B, Replicas, "R is more than N: ask for fewer replies. ä"),
        new ClientResponse.Overloaded(Operation, B, Replicas, 1_000),
    ];

    private static IEnumerable<Message> CreateAntiEntropyMessages() =>
    [
        new Message.CompareHashes(Exchange, 1, SampleExchangeTerms, [new MerkleHashAt(UpperTreeAddress, 1), new MerkleHashAt(LeafAddress, ulong.MaxValue)]),
        new Message.HashesCompared(Exchange, 2, [new MerkleDifference(LeafAddress, 3, 4), new MerkleDifference(UpperTreeAddress, 0, 0)]),
        new Message.ListKeys(Exchange, 3, SampleExchangeTerms with { IsByHand = false }, [LeafAddress, UpperTreeAddress], Key2),
        new Message.ListKeys(Exchange, 3, SampleExchangeTerms, [], null) { ByteLimit = 8_192 },
        new Message.KeysListed(Exchange, 4, [new KeyDigest(Key1, 5), new KeyDigest(Key2, 0)], 6, Key1),
        new Message.SwapVersions(Exchange, 5, SampleExchangeTerms, [new KeyVersions(Key1, SampleSiblings)], [Key2, Key1]),
        new Message.SwapVersions(Exchange, 5, SampleExchangeTerms, [], [Key1]) { ByteLimit = 1 << 20 },
        new Message.VersionsSwapped(Exchange, 6, [new KeyVersions(Key2, SiblingSet.Empty)], 7) { Rejected = 8, Served = 9 },
        .. Enum.GetValues<ExchangeRefusal>().Select(reason => new Message.ExchangeRefused(Exchange, 0, reason)),
    ];

    private static IEnumerable<Message> CreateTransferMessages() =>
    [
        new Message.TransferOffer(1, 2, 3, 4),
        new Message.TransferRequest(1, 2, A, Key1, 500),
        new Message.TransferRequest(1, 2, null, null, 500),
        new Message.TransferBatch(1, 2, A, Key1, [new TransferRow(Key2, SampleSiblings)], Key2, IsLast: true, 1_000_000),
        new Message.TransferBatch(1, 2, null, null, [], null, IsLast: false, 0),
        new Message.TransferPaused(1, 2, A) { HasCorruptRows = true },
        new Message.TransferFinished(1, 2),
        new Message.StrayCheck(1, [new OrphanedKey(Key1, 2)]),
        new Message.StrayChecked(1, [new OrphanedKey(Key1, 2)], [Key2]),
        new Message.StrayRows(1, [new TransferRow(Key1, SampleSiblings)]),
        new Message.StrayRowsMerged(1, [new OrphanedKey(Key1, 2)]),
        new Message.StrayRowsMerged(1, [new OrphanedKey(Key1, 2)]) { Rejected = [new OrphanedKey(Key2, 3)] },
    ];
}
