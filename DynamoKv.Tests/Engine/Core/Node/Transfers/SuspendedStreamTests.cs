using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Node.Transfers;

/// <summary>Tests the streams that replace the source C of the joining node E, after C has returned.</summary>
public sealed class SuspendedStreamTests : IDisposable
{
    private const int KeyCount = 1_500;

    private static readonly NodeId C = TransferTestCluster.ToNodeId('C');
    private static readonly NodeId E = TransferTestCluster.ToNodeId('E');
    private static readonly TimeSpan[] Delivered = [TimeSpan.FromMilliseconds(1)];

    private readonly TransferTestCluster _cluster = new("ABCD", new TransferOptions { KeysPerSecond = 5 })
    {
        Features = ProtocolFeatures.SinglePathTransfers,
    };

    public SuspendedStreamTests()
    {
        _cluster.Populate(KeyCount).Kill('C');
        _cluster.StartRingChange(ring => ring.Join(TransferTestCluster.CreateMember('E')));
        Assert.True(_cluster.RunUntil(() => Replacements.Any() && Replacements.All(view => view.KeysDone > 0)));
    }

    // Node D has almost none of the keys, so its stream ends at once.
    private IEnumerable<TransferView> Replacements =>
        _cluster.GetTransferSnapshot(E).Transfers.Where(view => view.InsteadOf == C && view.Source.Value != "D");

    private long ReplacementKeyCount => Replacements.Sum(view => view.KeysDone);

    public void Dispose() => _cluster.Dispose();

    [Fact]
    public void Streams_request_nothing_while_the_source_delivers()
    {
        Suspend();
        var start = _cluster.Now;

        Assert.True(_cluster.RunUntil(_cluster.AreAllTransfersComplete, seconds: 600));

        Assert.Empty(GetReplacementRequests(since: start));
        AssertHasAllKeys();
    }

    [Fact]
    public void Suspended_stream_is_shown_as_paused_with_the_reason()
    {
        Suspend();

        Assert.All(Replacements, view => Assert.Equal(
            (TransferState.Paused, "suspended while C delivers these keys"), (view.State, view.Problem)));
    }

    [Fact]
    public void Source_whose_batches_are_lost_does_not_suspend_the_streams()
    {
        _cluster.DeliveryDelays = message => message is Message.TransferBatch { InsteadOf: null } ? [] : Delivered;
        _cluster.Restart(C);

        AssertStreamsAreNeverSuspended();
    }

    [Fact]
    public void Source_that_is_paused_does_not_suspend_the_streams()
    {
        _cluster.Restart(C);
        _cluster.SendCommand(C, new NodeCommand.PauseTransfers(1));

        AssertStreamsAreNeverSuspended();
    }

    [Fact]
    public void Source_whose_batches_make_no_progress_does_not_suspend_the_streams()
    {
        var request = _cluster.SentMessages.Where(sent => sent.Receiver == C)
            .Select(sent => sent.Message).OfType<Message.TransferRequest>().Last();

        _cluster.InjectMessage(C, E, new Message.TransferBatch(
            request.Epoch, request.Move, null, request.After, [], request.After, IsLast: false, KeyCount));

        AssertStreamsAreNeverSuspended();
    }

    [Fact]
    public void Streams_resume_without_delay_when_the_source_is_paused()
    {
        Suspend();
        var before = ReplacementKeyCount;

        _cluster.SendCommand(C, new NodeCommand.PauseTransfers(1));

        Assert.True(_cluster.RunUntil(() => ReplacementKeyCount > before, seconds: 5));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Streams_resume_from_their_cursors_when_the_source_stops_again(bool restartsTarget)
    {
        Suspend();
        var cursors = _cluster.SentMessages
            .Where(sent => sent.Message is Message.TransferBatch { IsLast: false } batch && batch.InsteadOf == C)
            .GroupBy(sent => sent.Sender, sent => ((Message.TransferBatch)sent.Message).Next)
            .ToDictionary(batches => batches.Key, batches => batches.Last());
        var start = _cluster.Now;

        _cluster.Kill('C');
        if (restartsTarget)
        {
            _cluster.Restart(E);
        }

        Assert.True(_cluster.RunUntil(_cluster.AreAllTransfersComplete, seconds: 600));
        var firstRequests = GetReplacementRequests(since: start).DistinctBy(request => request.Sender);
        Assert.Equal(2, cursors.Count);
        Assert.Equal(cursors, firstRequests.ToDictionary());
        AssertHasAllKeys();
    }

    [Fact]
    public void Suspended_streams_never_complete_a_transfer()
    {
        Suspend();
        var move = RangeMoves.Of(_cluster.Placement).Single(move => move.Source == C).Digest;
        var others = _cluster.GetTransferSnapshot(E).Transfers.Count(view => view.InsteadOf is null) - 1;

        // No stream of this transfer delivers any more, but all the other transfers finish.
        _cluster.DeliveryDelays = message =>
            message is Message.TransferBatch batch && batch.Move == move ? [] : Delivered;

        Assert.False(_cluster.RunUntil(() => _cluster.HasDataForNextRing(E), seconds: 200));
        Assert.Equal(others, _cluster.GetEvents<TraceEvent.TransferCompleted>(E).Count());
    }

    private void Suspend()
    {
        _cluster.Restart(C);
        _cluster.RunFor(5); // The requests that were in flight are still served.
        Assert.DoesNotContain(Replacements, view => view.State == TransferState.Done);
    }

    private void AssertStreamsAreNeverSuspended()
    {
        var before = ReplacementKeyCount;
        Assert.False(_cluster.RunUntil(() => Replacements.Any(view => view.State == TransferState.Paused), 20));
        Assert.True(ReplacementKeyCount > before);
    }

    private IEnumerable<(NodeId Sender, Key? After)> GetReplacementRequests(Instant since) =>
        from sent in _cluster.SentMessages
        let request = sent.Message as Message.TransferRequest
        where sent.At >= since && request?.InsteadOf == C
        select (sent.Receiver, request.After);

    private void AssertHasAllKeys() => Assert.Equal(
        Enumerable.Range(0, KeyCount).Select(TransferTestCluster.CreateKey)
            .Where(key => _cluster.GetNextReplicas(key).Contains(E)),
        _cluster.GetStoredKeys(E));
}
