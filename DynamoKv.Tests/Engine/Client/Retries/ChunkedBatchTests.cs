// Tests how batches are split, retried and reported.
using DynamoKv.Client;
using DynamoKv.Client.Retries;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ChunkedBatchTests : IDisposable
{
    private const int Chunk = ChunkedBatch.MaxChunkOperations;

    private readonly RetryHarness _harness = new("ab");

    private IEnumerable<int> SentSizes =>
        _harness.Transport.Attempts.Select(attempt => ((IReadOnlyList<BatchOperation>)attempt.Request!).Count);

    [Fact]
    public void An_empty_batch_sends_nothing()
    {
        Assert.Empty(_harness.Batch([]));
        Assert.Empty(SentSizes);
    }

    [Fact]
    public void A_long_batch_is_sent_in_chunks_and_keeps_its_order()
    {
        var keys = Enumerable.Range(0, (2 * Chunk) + 1).Select(number => $"k{number}").ToList();

        var results = _harness.Batch(keys.Select(key => new BatchOperation.Get(key)));

        Assert.Equal(keys, results.Select(result => result.Read!.Context.Key));
        Assert.Equal([Chunk, Chunk, 1], SentSizes);
    }

    [Fact]
    public void Large_values_make_smaller_chunks()
    {
        const int Half = ChunkedBatch.MaxChunkBytes / 2;
        _harness.Batch([Put("a", Half), Put("b", Half), Put("c", 3 * Half), Put("d")]);
        Assert.Equal([2, 1, 1], SentSizes);
    }

    [Fact]
    public void A_rejected_batch_is_retried_but_a_failed_line_is_not()
    {
        _harness.Script(FakeReply.Unavailable);
        _harness.Transport.FailingKeys.Add("k0");

        Assert.Equal(["Unavailable", "Applied"], _harness.Batch(Puts(2)).Select(Describe));
        Assert.Equal([2, 2], SentSizes);
    }

    [Fact]
    public void A_timeout_makes_writes_unknown_and_fails_reads_and_unsent_operations()
    {
        _harness.Script(FakeReply.Hang);

        var results = _harness.Batch([new BatchOperation.Get("k"), .. Puts(Chunk)]);

        Assert.Equal(["Timeout", .. Enumerable.Repeat("Unknown", Chunk - 1), "Timeout"], results.Select(Describe));
        Assert.Equal([Chunk], SentSizes);
    }

    [Fact]
    public void A_batch_of_reads_is_retried_after_a_timeout()
    {
        _harness.Transport.Fallback = _ => FakeReply.Hang;

        Assert.Equal(["Timeout"], _harness.Batch([new BatchOperation.Get("k")]).Select(Describe));
        Assert.Equal("ababab", _harness.Transport.Hosts);
    }

    [Fact]
    public void A_batch_throws_only_if_its_first_chunk_fails()
    {
        var forbidden = FakeReply.Fail(DynamoKvError.Forbidden);
        _harness.Script(forbidden, FakeReply.Success, forbidden);

        Assert.Throws<DynamoKvException>(() => _harness.Batch(Puts(3 * Chunk)));
        Assert.Equal(
            [.. Enumerable.Repeat("Applied", Chunk), .. Enumerable.Repeat("Forbidden", 2 * Chunk)],
            _harness.Batch(Puts(3 * Chunk)).Select(Describe));
    }

    [Fact]
    public void A_later_chunk_does_not_overtake_an_unknown_write_to_the_same_key()
    {
        _harness.Script(FakeReply.Unknown);

        var results = _harness.Batch([.. Puts(Chunk), Put("k0"), Put("other")]);

        Assert.Equal(["ConnectionLost", "Applied"], results.Skip(Chunk).Select(Describe));
        Assert.Equal([Chunk, 1], SentSizes);
    }

    [Fact]
    public void An_invalid_operation_rejects_the_batch_before_any_chunk_is_sent()
    {
        BatchOperation[] invalid =
        [
            new BatchOperation.Delete(RetryHarness.Cart, new WriteOptions { WriteQuorum = 1 }),
            new BatchOperation.Put(RetryHarness.Cart, BinaryData.Empty, new WriteOptions { SloppyQuorum = false }),
            new BatchOperation.Put(RetryHarness.Cart, null!),
            new BatchOperation.Get(""),
            null!,
        ];

        Assert.All(invalid, operation => Assert.Contains(
            $"index {Chunk}",
            Assert.Throws<ArgumentException>(() => _harness.Batch([.. Puts(Chunk), operation])).Message,
            StringComparison.Ordinal));
        Assert.Empty(SentSizes);
    }

    public void Dispose() => _harness.Dispose();

    private static BatchOperation.Put Put(string key, int bytes = 1) =>
        new(KeyContext.Blind(key), new BinaryData(new byte[bytes]));

    private static IEnumerable<BatchOperation> Puts(int count) =>
        Enumerable.Range(0, count).Select(number => Put($"k{number}"));

    private static string Describe(BatchResult result) => $"{result.Write?.Outcome}{result.Error?.Error}";
}
