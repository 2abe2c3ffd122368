// Tests UpdateAsync, and the text and JSON extension methods.
using System.Text.Json;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

public sealed class KeyUpdaterTests : IDisposable
{
    private readonly RetryHarness _harness = new("a");

    private List<ScriptedNodeTransport.SentWrite> Writes =>
        [.. _harness.Transport.Attempts.Select(attempt => attempt.Request).OfType<ScriptedNodeTransport.SentWrite>()];

    [Theory]
    [InlineData(1, new int[0])]
    [InlineData(5, new[] { 4 })]
    [InlineData(11, new[] { 4, 6 })]
    public void An_update_writes_the_merged_and_changed_value_with_the_context_of_its_read(int expected, int[] stored)
    {
        _harness.Transport.Siblings = [.. stored.Select(count => $$"""{"itemCount":{{count}}}""")];
        var options = new UpdateOptions { Read = new() { ReadQuorum = 3 }, Write = new() { WriteQuorum = 1 } };

        _harness.Run(token => _harness.Client.UpdateAsync<Basket>(
            "cart", basket => new Basket((basket?.ItemCount ?? 0) + 1), Merge, options, token));

        var write = Assert.Single(Writes);
        Assert.Equal($$"""{"itemCount":{{expected}}}""", write.Value!.ToString());
        Assert.Equal(("read-1", options.Write), (write.Context.Token, write.Options));
        Assert.Equal(options.Read, _harness.Transport.Attempts[0].Request);
        Assert.Equal(expected - 1, _harness.Get().ResolveJson<Basket>(Merge)?.ItemCount ?? 0);
    }

    [Fact]
    public void An_update_does_not_overwrite_a_value_that_it_cannot_parse()
    {
        _harness.Transport.Siblings = ["milk"];

        Assert.Throws<JsonException>(() => _harness.Run(
            token => _harness.Client.UpdateAsync<Basket>("cart", _ => new Basket(1), Merge, null, token)));
        Assert.Empty(Writes);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_json_change_that_returns_null_is_refused(int siblings)
    {
        _harness.Transport.Siblings = [.. Enumerable.Repeat("1", siblings)];

        Assert.Throws<InvalidOperationException>(() => _harness.Run(
            token => _harness.Client.UpdateAsync<int?>("cart", _ => null, all => all[0], null, token)));
        Assert.Empty(Writes);
    }

    [Fact]
    public void A_json_merge_returns_null_only_by_choosing_a_stored_null()
    {
        _harness.Transport.Siblings = ["1", "2"];
        Assert.Throws<InvalidOperationException>(Update);

        _harness.Transport.Siblings = ["1", "null"];
        Update();
        Assert.Equal("7", Assert.Single(Writes).Value!.ToString());

        void Update() =>
            _harness.Run(token => _harness.Client.UpdateAsync<int?>("cart", _ => 7, _ => null, null, token));
    }

    [Fact]
    public void Text_and_json_are_written_with_their_content_types()
    {
        _harness.Put();
        _harness.Run(token => _harness.Client.PutJsonAsync(RetryHarness.Cart, new Basket(2), null, token));

        Assert.Equal(
            ["text/plain; charset=utf-8 milk", """application/json {"itemCount":2}"""],
            Writes.Select(write => $"{write.Value!.MediaType} {write.Value}"));
    }

    [Theory]
    [InlineData(false, WriteOutcome.Unknown, "read-1")]
    [InlineData(true, WriteOutcome.Applied, "read-1 read-3")]
    public void Only_an_idempotent_update_is_repeated(bool idempotent, WriteOutcome outcome, string tokens)
    {
        _harness.Script(FakeReply.Success, FakeReply.Unknown);

        Assert.Equal(outcome, _harness.Update(idempotent).Outcome);
        Assert.Equal(tokens, string.Join(' ', Writes.Select(write => write.Context.Token)));
    }

    [Fact]
    public void A_repeated_update_waits_for_retry_after()
    {
        _harness.Script(FakeReply.Success, FakeReply.Unknown with { RetryAfter = TimeSpan.FromSeconds(1) });
        _harness.Update(isIdempotent: true);
        Assert.Equal([0, 0, 1_000, 1_000], _harness.AttemptMilliseconds);
    }

    [Theory]
    [InlineData(50, 6)]
    [InlineData(0, 1)]
    public void Repeats_are_limited_by_attempts_and_budget(int budget, int writes)
    {
        using var harness = new RetryHarness("a", options => options.Retry.Budget = budget);
        harness.Transport.Fallback = _ => FakeReply.Unknown;

        Assert.Equal(WriteOutcome.Unknown, harness.Update(isIdempotent: true).Outcome);
        Assert.Equal(2 * writes, harness.Transport.Attempts.Count);
    }

    public void Dispose() => _harness.Dispose();

    private static Basket Merge(IReadOnlyList<Basket> baskets) => new(baskets.Sum(basket => basket.ItemCount));

    private sealed record Basket(int ItemCount);
}
