// Tests that the client never leaves a simulator's synchronization context.
using DynamoKv.Client;
using DynamoKv.Client.Retries;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ClientSchedulingTests
{
    [Fact]
    public void Every_continuation_runs_on_the_context_of_the_caller()
    {
        List<SynchronizationContext?> contexts = [];
        using var harness = new RetryHarness("ab", jitter: () =>
        {
            contexts.Add(SynchronizationContext.Current);
            return 0.25;
        });
        contexts.Clear();
        FakeReply[] failoverTimeoutAndBackoff = [FakeReply.Unreachable, FakeReply.Hang, FakeReply.Unavailable];
        harness.Transport.Pages = cursor => new(["k"], cursor is null ? "next" : null);

        harness.Script([.. failoverTimeoutAndBackoff, FakeReply.Success, FakeReply.Hang]);
        Assert.Equal(WriteOutcome.Applied, harness.Update(isIdempotent: true).Outcome);
        harness.Script([FakeReply.Success, .. failoverTimeoutAndBackoff]);
        Assert.Equal(2, harness.ListKeys().Count);
        harness.Script([FakeReply.Success, .. failoverTimeoutAndBackoff]);
        harness.Batch(Enumerable.Repeat(new BatchOperation.Get("k"), ChunkedBatch.MaxChunkOperations + 1));

        Assert.Equal((17, 7), (harness.Transport.Attempts.Count, contexts.Count));
        contexts.AddRange(harness.Transport.Attempts.Select(attempt => attempt.Context));
        Assert.All(contexts, context => Assert.Same(harness, context));
    }
}
