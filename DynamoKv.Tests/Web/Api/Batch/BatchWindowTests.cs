// Tests the limits on the lines and bytes that one batch may have in flight.
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Api.Batch;

public sealed class BatchWindowTests
{
    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Limits_the_number_of_lines_in_flight()
    {
        var window = new BatchWindow(4, 1_000);
        await window.AddAsync(CreateChunk(2), TestCancellation);
        await window.AddAsync(CreateChunk(1), TestCancellation);

        var third = window.AddAsync(CreateChunk(2), TestCancellation);
        Assert.False(third.IsCompleted);

        window.RemoveOldest();
        await third.AsTask().WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task A_full_batch_window_accepts_lines_again_once_it_is_half_empty()
    {
        var window = new BatchWindow(4, 1_000);
        for (var line = 0; line < 4; line++)
        {
            await window.AddAsync(CreateChunk(1), TestCancellation);
        }

        var fifth = window.AddAsync(CreateChunk(1), TestCancellation).AsTask();
        window.RemoveOldest();
        Assert.False(fifth.IsCompleted);

        window.RemoveOldest();
        await fifth.WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task Limits_the_number_of_bytes_in_flight()
    {
        var window = new BatchWindow(100, 1_000);
        await window.AddAsync(CreateChunk(2, size: 300), TestCancellation);

        var second = window.AddAsync(CreateChunk(1, size: 600), TestCancellation);
        Assert.False(second.IsCompleted);

        window.RemoveOldest();
        await second.AsTask().WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task A_batch_line_larger_than_the_byte_limit_runs_alone()
    {
        var window = new BatchWindow(100, 10);

        await window.AddAsync(CreateChunk(1, size: 5_000), TestCancellation).AsTask().WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task A_read_error_is_thrown_after_the_pending_results()
    {
        var window = new BatchWindow(2, 10);
        await window.AddAsync(CreateChunk(1), TestCancellation);
        window.Complete(new IOException("gone"));

        Assert.True(await window.WaitAsync(TestCancellation));
        Assert.NotNull(window.OldestChunk);
        window.RemoveOldest();
        await Assert.ThrowsAsync<IOException>(async () => await window.WaitAsync(TestCancellation));
    }

    [Theory]
    [InlineData(0, 0, 3)] // No value size has been observed yet.
    [SlowData(1 << 20, 100, 3)]
    [SlowData(100, 100, 384)]
    public async Task Gets_reserve_capacity_based_on_the_size_of_earlier_values(int bytes, int completedGets, int expectedInFlight)
    {
        var expected = new ReadSizeEstimator();
        for (var get = 0; get < completedGets; get++)
        {
            expected.RecordRead(Storage.TestRows.CreateValue(new string('v', bytes)));
        }

        var window = new BatchWindow(BatchStreamResult.MaxOperations, BatchStreamResult.MaxBytes);
        var added = 0;
        for (var part = CreateGetChunk(expected); window.AddAsync(part, TestCancellation).AsTask().IsCompleted; part = CreateGetChunk(expected))
        {
            added += part.Operations.Count;
        }

        Assert.Equal(expectedInFlight, added);
    }

    [Fact]
    public void One_large_value_immediately_raises_the_expected_value_size()
    {
        var expected = new ReadSizeEstimator();
        foreach (var bytes in Enumerable.Repeat(100, 50).Append(500_000))
        {
            expected.RecordRead(Storage.TestRows.CreateValue(new string('v', bytes)));
        }

        Assert.Equal(500_000, expected.EstimatedBytes);
    }

    private static BatchChunk CreateGetChunk(ReadSizeEstimator estimator)
    {
        var part = new BatchChunk(estimator);
        while (!part.IsFull)
        {
            part.Add(new PendingBatchOperation(30, new BatchLine(OperationKind.Get, Key.Of("k"), null, null)));
        }

        return part;
    }

    private static BatchChunk CreateChunk(int lines, int size = 1)
    {
        var part = new BatchChunk(new ReadSizeEstimator());
        for (var line = 0; line < lines; line++)
        {
            part.Add(new PendingBatchOperation(size, new BatchAnswer("get", "k", 200)));
        }

        return part;
    }
}
