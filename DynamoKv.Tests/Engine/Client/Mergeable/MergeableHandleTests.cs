// Checks the handles' ordering, cancellation, pending changes and errors.
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.DataApi;
using Mishap = DynamoKv.Tests.Client.Mergeable.UnreliableKeyClient.Mishap;

namespace DynamoKv.Tests.Client.Mergeable;

public sealed class MergeableHandleTests
{
    private readonly UnreliableKeyClient _client = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Concurrent_calls_share_one_write()
    {
        var gate = new TaskCompletionSource();
        _client.Gate = gate.Task;
        var counter = new SharedCounter(_client, "key");

        var adds = Enumerable.Range(0, 50).Select(_ => counter.AddAsync(1, Token)).ToArray();
        Assert.Equal(1, _client.ReadCount);
        gate.SetResult();
        await Task.WhenAll(adds);

        Assert.Equal(2, _client.ReadCount);
        Assert.Equal(50, await new SharedCounter(_client, "key", "reader").GetAsync(Token));
    }

    [Fact]
    public async Task A_set_is_parsed_again_only_after_another_writer_has_changed_it()
    {
        var set = new SharedSet(_client, "key", "a");
        await set.AddAsync("eggs", Token);
        var elements = await set.GetAsync(Token);

        Assert.Same(elements, await set.GetAsync(Token));

        await new SharedSet(_client, "key", "b").AddAsync("milk", Token);
        Assert.Equal("eggs milk", string.Join(' ', await set.GetAsync(Token)));
    }

    [Fact]
    public async Task A_change_canceled_while_waiting_returns_at_once_and_stays_pending_in_order()
    {
        var gate = new TaskCompletionSource();
        _client.Gate = gate.Task;
        var set = new SharedSet(_client, "key");
        using var cancellation = new CancellationTokenSource();
        var earlier = Task.WhenAll(set.AddAsync("eggs", Token), set.ClearAsync(Token));
        var add = set.AddAsync("milk", cancellation.Token);

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => add);
        gate.SetResult();
        await earlier;
        await set.FlushAsync(Token);

        Assert.Equal("milk", Assert.Single(await new SharedSet(_client, "key", "reader").GetAsync(Token)));
    }

    [Fact]
    public async Task A_failed_flush_reports_an_unknown_outcome_and_keeps_the_change()
    {
        var counter = new SharedCounter(_client, "key");
        _client.Script(Mishap.RequestLost, Mishap.RequestLost, Mishap.WriteRejected, Mishap.WriteRejected);
        await counter.AddAsync(3, Token);

        var failed = await counter.FlushAsync(Token);
        await counter.FlushAsync(Token);

        Assert.Equal((WriteOutcome.Unknown, DynamoKvError.Unavailable), (failed.Outcome, failed.Cause!.Error));
        Assert.Equal(3, await new SharedCounter(_client, "key", "reader").GetAsync(Token));
    }

    [Fact]
    public async Task A_flush_sends_nothing_if_no_change_is_pending()
    {
        var counter = new SharedCounter(_client, "key");
        await counter.AddAsync(1, Token);

        Assert.Equal(WriteOutcome.Applied, (await counter.FlushAsync(Token)).Outcome);
        Assert.Equal(1, _client.ReadCount);
    }

    [Fact]
    public async Task An_add_wins_over_a_remove_that_did_not_observe_it()
    {
        var (first, second) = (new SharedSet(_client, "key", "a"), new SharedSet(_client, "key", "b"));
        await first.AddAsync("milk", Token);
        await second.AddAsync("milk", Token);
        _client.NextStaleness = () => 1;
        await first.RemoveAsync("milk", Token);
        _client.NextStaleness = () => 0;

        Assert.Equal(2, _client.Stored.Length);
        Assert.Equal("milk", Assert.Single(await first.GetAsync(Token)));
    }

    [Fact]
    public async Task A_register_write_supersedes_an_observed_value_from_a_faster_clock()
    {
        var future = new LastWriteWinsRegister<string>().Set("z", "old", DateTimeOffset.MaxValue);
        _client.AddSibling(future.ToJson().ToString());

        await new SharedRegister<string>(_client, "key", "a").SetAsync("new", Token);

        Assert.Equal("new", await new SharedRegister<string>(_client, "key", "reader").GetAsync(Token));
    }

    [Fact]
    public async Task A_sibling_of_another_type_is_reported_and_never_overwritten()
    {
        var counter = new SharedCounter(_client, "visits");
        await counter.AddAsync(1, Token);
        _client.AddSibling("hello");
        var before = _client.Stored;

        var error = await Assert.ThrowsAsync<InvalidDataException>(() => counter.AddAsync(1, Token));
        await Assert.ThrowsAsync<InvalidDataException>(() => counter.GetAsync(Token));

        Assert.Contains("'visits'", error.Message, StringComparison.Ordinal);
        Assert.Equal(before, _client.Stored);
    }

    [Fact]
    public async Task A_value_of_another_type_found_by_a_retry_leaves_the_outcome_unknown()
    {
        _client.NextMishap = () =>
        {
            if (_client.ReadCount == 1)
            {
                _client.AddSibling("hello");
            }

            return Mishap.ResponseLost;
        };

        var response = await new SharedCounter(_client, "key").AddAsync(1, Token);

        Assert.Equal(WriteOutcome.Unknown, response.Outcome);
        Assert.IsType<InvalidDataException>(response.Cause!.InnerException);
    }

    [Fact]
    public async Task A_change_that_overflows_is_discarded()
    {
        await new SharedCounter(_client, "key").AddAsync(long.MaxValue, Token);
        var counter = new SharedCounter(_client, "key");

        await Assert.ThrowsAsync<OverflowException>(() => counter.AddAsync(1, Token));

        Assert.Equal(long.MaxValue, await counter.GetAsync(Token));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(8 << 20)]
    public async Task An_oversized_change_is_refused_even_if_its_request_would_be_lost(int excess)
    {
        var set = new SharedSet(_client, "key", "a");
        var largest = new string('x', WriteLimits.MaxValueBytes - ObservedRemoveSet.Empty.Add("a", "").ToJson().Length);
        _client.NextMishap = () => Mishap.RequestLost;

        var error = await Assert.ThrowsAsync<DynamoKvException>(
            () => set.AddAsync(largest + new string('x', excess), Token));
        _client.Script();
        await set.AddAsync(largest, Token);

        Assert.Equal(DynamoKvError.InvalidRequest, error.Error);
        Assert.Equal(WriteLimits.MaxValueBytes, Assert.Single(_client.Stored).Length);
    }

    [Fact]
    public async Task A_change_after_a_delete_starts_from_the_empty_state()
    {
        var counter = new SharedCounter(_client, "key");
        await counter.AddAsync(5, Token);
        _client.DeleteAll();
        Assert.Equal(0, await new SharedCounter(_client, "key", "reader").GetAsync(Token));

        await counter.AddAsync(1, Token);

        Assert.Equal(1, await new SharedCounter(_client, "key", "reader").GetAsync(Token));
    }

    [Fact]
    public async Task Each_default_actor_adds_30_bytes_and_its_digits()
    {
        await new SharedCounter(_client, "key", "a").AddAsync(1, Token);
        var before = _client.Stored[0].Length;

        await new SharedCounter(_client, "key").AddAsync(100, Token);

        Assert.Equal(before + 30 + 3, Assert.Single(_client.Stored).Length);
    }
}
