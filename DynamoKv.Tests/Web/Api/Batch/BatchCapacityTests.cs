// Tests the limit on lines in flight across all batches, and when capacity is released.
using DynamoKv.Web.Api.Batch;
using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Live.Overload;
using DynamoKv.Web.Sessions.Access;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Api.Batch;

public sealed class BatchCapacityTests
{
    private static readonly ClientResponse SampleResponse = new ClientResponse.Overloaded(default, new NodeId("A"), Participation.None, 1);

    private readonly WorkLimiter _limiter = new(new WorkBounds(MaxStreamWeight: 4), TimeProvider.System);
    private readonly TokenGrant _token = new(new("writer", AccessScope.Write) { Hash = [] });

    private static CancellationToken TestCancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_batch_line_releases_its_capacity_on_success_or_failure()
    {
        var first = await StartChunkAsync(CreateChunk("abc"), TestCancellation);
        var (second, third) = (StartChunkAsync(CreateChunk("de"), TestCancellation), StartChunkAsync(CreateChunk("f"), TestCancellation));
        Assert.Equal(2, _limiter.Status.WaitingStreams); // The third batch would fit, but must wait behind the second.

        first.Operations[2].Answer(SampleResponse);
        Assert.Equal(1, _limiter.Status.WaitingStreams);
        first.Operations[0].Fail(new TimeoutException());

        await Task.WhenAll(second, third).WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task Batch_lines_for_the_same_key_share_one_slot()
    {
        var run = await StartChunkAsync(CreateChunk("aaa"), TestCancellation);
        await StartChunkAsync(CreateChunk("bcd"), TestCancellation).WaitAsync(Eventually.Timeout, TestCancellation);
        var last = StartChunkAsync(CreateChunk("e"), TestCancellation);

        foreach (var step in run.Operations)
        {
            Assert.Equal(1, _limiter.Status.WaitingStreams);
            step.Answer(SampleResponse);
        }

        await last.WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task A_large_batch_line_holds_its_capacity_while_waiting_for_its_key()
    {
        var pair = CreateChunk("a");
        pair.Add(CreateChunk("a", bytes: 10_000).Operations[0]);
        await StartChunkAsync(pair, TestCancellation);
        var (two, one) = (StartChunkAsync(CreateChunk("bc"), TestCancellation), StartChunkAsync(CreateChunk("d"), TestCancellation));
        Assert.Equal((3, 2), (pair.Operations[1].Weight, _limiter.Status.WaitingStreams));

        pair.Operations[0].Answer(SampleResponse);
        Assert.Equal(2, _limiter.Status.WaitingStreams);
        pair.Operations[1].Answer(SampleResponse);

        await Task.WhenAll(two, one).WaitAsync(Eventually.Timeout, TestCancellation);
        await StartChunkAsync(CreateChunk("e"), TestCancellation).WaitAsync(Eventually.Timeout, TestCancellation);
        Assert.False(StartChunkAsync(CreateChunk("f"), TestCancellation).IsCompleted);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task A_batch_releases_its_capacity_when_the_client_disconnects(int stage)
    {
        var (pair, operations) = (CreateChunk("a"), CreateExecutor());
        pair.Add(CreateChunk("a", bytes: 10_000).Operations[0]);
        DisconnectAtStage(0);
        await operations.StartAsync(pair, TestCancellation);
        DisconnectAtStage(1);
        pair.Operations[0].Answer(SampleResponse);
        if (DisconnectAtStage(2))
        {
            pair.Operations[1].Answer(SampleResponse); // The second line had already started.
        }

        await StartChunkAsync(CreateChunk("bcde"), TestCancellation).WaitAsync(Eventually.Timeout, TestCancellation);
        Assert.False(StartChunkAsync(CreateChunk("f"), TestCancellation).IsCompleted);

        bool DisconnectAtStage(int now)
        {
            if (now == stage)
            {
                operations.Stop();
            }

            return now == stage;
        }
    }

    [Fact]
    public async Task Invalid_batch_lines_do_not_wait_for_capacity()
    {
        await StartChunkAsync(CreateChunk("abcde"), TestCancellation);
        var bad = CreateChunk("");
        bad.Add(new PendingBatchOperation(1, new BatchAnswer(null, null, 400)));

        Assert.True(StartChunkAsync(bad, TestCancellation).IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Concurrent_clients_all_make_progress_without_exceeding_the_capacity()
    {
        var capacityInUse = 0;
        await Task.WhenAll(Enumerable.Range(0, 8).Select(client => Task.Run(async () =>
        {
            for (var round = 0; round < 250; round++)
            {
                var weight = 1 + ((client + round) % 4);
                await _limiter.AcquireForStreamAsync(weight, TestCancellation);
                Assert.InRange(Interlocked.Add(ref capacityInUse, weight), 1, 4);
                await Task.Yield();
                Interlocked.Add(ref capacityInUse, -weight);
                _limiter.Release(WorkLane.Stream, weight);
            }
        }))).WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public async Task A_batch_line_larger_than_the_capacity_runs_alone()
    {
        await StartChunkAsync(CreateChunk("a", bytes: 1 << 20), TestCancellation).WaitAsync(Eventually.Timeout, TestCancellation);

        Assert.False(StartChunkAsync(CreateChunk("b"), TestCancellation).IsCompleted);
    }

    [Fact]
    public async Task A_canceled_client_is_removed_from_the_queue()
    {
        using var cancellationSource = new CancellationTokenSource();
        var first = await StartChunkAsync(CreateChunk("a"), TestCancellation);
        var (second, third) = (StartChunkAsync(CreateChunk("bcde"), cancellationSource.Token), StartChunkAsync(CreateChunk("fghi"), TestCancellation));

        await cancellationSource.CancelAsync();
        first.Operations[0].Answer(SampleResponse);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => second);
        await third.WaitAsync(Eventually.Timeout, TestCancellation);
    }

    [Fact]
    public void A_chunk_takes_a_quarter_of_the_limit_and_counts_the_values_that_it_reads()
    {
        var versions = Storage.TestRows.CreateValue(new string('v', 61 << 10));
        _limiter.Weights.RecordResponse(
            Key.Of("large"), new ClientResponse.Written(default, default, Participation.None, versions, default));
        var chunk = new BatchChunk(new ReadSizeEstimator(ReadSizeEstimator.MinEstimateBytes), _limiter);

        while (!chunk.IsFull)
        {
            chunk.Add(new PendingBatchOperation(30, new BatchLine(OperationKind.Get, Key.Of("large"), null, null)));
        }

        Assert.Equal((2, AdaptiveLimit.Initial / 4), (chunk.Operations.Count, chunk.Weight));
    }

    [Fact]
    public async Task Lines_that_wait_for_capacity_or_for_their_key_do_not_start_after_a_revocation()
    {
        var running = await StartChunkAsync(CreateChunk("aabc"), TestCancellation);
        var waiting = StartChunkAsync(CreateChunk("de"), TestCancellation);
        Assert.False(waiting.IsCompleted);

        _token.Revoke();
        running.Operations[0].Answer(SampleResponse);

        var later = await waiting.WaitAsync(Eventually.Timeout, TestCancellation);
        foreach (var operation in later.Operations.Append(running.Operations[1]))
        {
            await operation.WaitAsync(TestCancellation).WaitAsync(Eventually.Timeout, TestCancellation);
            Assert.Equal(401, Assert.IsType<BatchAnswer>(operation.TakeResult().Outcome).Status);
        }
    }

    /// <summary>Creates a batch chunk with one put per character, using the character as the key.</summary>
    private static BatchChunk CreateChunk(string keys, int bytes = 1)
    {
        var chunk = new BatchChunk(new ReadSizeEstimator());
        foreach (var key in keys)
        {
            chunk.Add(new PendingBatchOperation(bytes, new BatchLine(OperationKind.Put, Key.Of($"{key}"), WriteContent.None, null)));
        }

        return chunk;
    }

    private async Task<BatchChunk> StartChunkAsync(BatchChunk chunk, CancellationToken cancellation)
    {
        await CreateExecutor().StartAsync(chunk, cancellation);
        return chunk;
    }

    private BatchExecutor CreateExecutor()
    {
        var http = new DefaultHttpContext();
        http.Features.Set<IScopeGrant>(_token);
        return new(new UnresponsiveDataClient(), maxInFlight: 100, _limiter, new(http));
    }

    private sealed class UnresponsiveDataClient : IDataClient
    {
        public HashRing Ring => throw new NotSupportedException();

        public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation) => new TaskCompletionSource<ClientResponse>().Task;
    }
}
