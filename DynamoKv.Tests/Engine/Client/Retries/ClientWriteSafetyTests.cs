// Tests that no sequence of failures makes the client repeat a write that may have been applied, or call it failed.
using DynamoKv.Client;
using DynamoKv.Client.Retries;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ClientWriteSafetyTests
{
    private const int Seeds = 500;

    private static readonly FakeReply[] Replies =
    [
        FakeReply.Success, FakeReply.Success, FakeReply.Hang, FakeReply.Unknown, FakeReply.ConditionFailed,
        FakeReply.Success with { Outcome = WriteOutcome.NotFound },
        FakeReply.Unavailable with { RetryAfter = TimeSpan.FromSeconds(1) },
        .. Enum.GetValues<DynamoKvError>().Select(error => FakeReply.Fail(error)),
    ];

    [Theory]
    [InlineData("put")]
    [InlineData("delete")]
    [InlineData("update")]
    [InlineData("idempotent update")]
    public void A_write_is_reported_as_failed_only_if_no_attempt_may_have_applied_it(string operation)
    {
        HashSet<WriteOutcome?> seen = [];
        for (var seed = 0; seed < Seeds; seed++)
        {
            using var harness = CreateHarness(seed);
            var outcome = TryRun(() => operation switch
            {
                "put" => harness.Put(),
                "delete" => harness.Run(token => harness.Client.DeleteAsync(RetryHarness.Cart, null, token)),
                _ => harness.Update(operation == "idempotent update"),
            })?.Outcome;

            var writes = harness.Transport.Attempts.Where(sent => sent.Request is ScriptedNodeTransport.SentWrite);
            AssertSafe(seed, [.. writes.Select(write => write.Reply)], outcome, operation == "idempotent update");
            seen.Add(outcome);
        }

        Assert.Equal(Enum.GetValues<WriteOutcome>().Length + 1, seen.Count);
    }

    [Fact]
    public void A_batch_write_is_reported_as_failed_only_if_no_attempt_may_have_applied_it()
    {
        var value = new BinaryData(new byte[ChunkedBatch.MaxChunkBytes / 2]);
        List<BatchOperation> puts =
            [.. "abcadbe".Select(key => new BatchOperation.Put(KeyContext.Blind($"{key}"), value))];
        for (var seed = 0; seed < Seeds; seed++)
        {
            using var harness = CreateHarness(seed);
            var results = TryRun(() => harness.Batch(puts));
            foreach (var (index, put) in puts.Index())
            {
                var attempts = harness.Transport.Attempts.Where(
                    sent => ((IEnumerable<object>)sent.Request!).Contains(put, ReferenceEqualityComparer.Instance));
                AssertSafe(seed, [.. attempts.Select(sent => sent.Reply)], results?[index].Write?.Outcome, false);
            }
        }
    }

    private static void AssertSafe(int seed, List<FakeReply> replies, WriteOutcome? outcome, bool mayRepeat)
    {
        var trace = $"Seed {seed} reported '{outcome}' after {string.Join(", ", replies)}";
        Assert.True(mayRepeat || !replies.SkipLast(1).Any(reply => reply.MayApply), trace);
        Assert.True(
            replies.Any(reply => reply.MayApply) == outcome is WriteOutcome.Applied or WriteOutcome.Unknown, trace);
        Assert.True((outcome == WriteOutcome.Applied) == replies.Contains(FakeReply.Success), trace);
    }

    private static RetryHarness CreateHarness(int seed)
    {
        var random = new DeterministicRandom((ulong)seed);
        var harness = new RetryHarness(
            "abc"[random.NextInt32(3)..], options => options.Retry.Budget = random.NextInt32(10), random.NextDouble);
        harness.Transport.Fallback = _ => Replies[random.NextInt32(Replies.Length)];
        return harness;
    }

    private static T? TryRun<T>(Func<T> operation)
        where T : class
    {
        try
        {
            return operation();
        }
        catch (DynamoKvException)
        {
            return null;
        }
    }
}
