// Tests which node receives each attempt, and which error the client reports when all attempts fail.
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Retries;

public sealed class ClientFailoverTests
{
    [Theory]
    [InlineData(0, "abcabc")]
    [InlineData(0.99, "cabcab")]
    public void Requests_rotate_through_the_nodes_from_a_random_start(double random, string expected)
    {
        using var harness = new RetryHarness("abc", jitter: () => random);
        Read(harness, 6);
        Assert.Equal(expected, harness.Transport.Hosts);
    }

    [Fact]
    public void A_write_fails_over_without_waiting()
    {
        using var harness = new RetryHarness("abc", jitter: () => 0.25);
        harness.Script(FakeReply.Unreachable, FakeReply.Unavailable with { RetryAfter = TimeSpan.FromSeconds(1) });

        Assert.Equal(WriteOutcome.Applied, harness.Put().Outcome);
        Assert.Equal("abc", harness.Transport.Hosts);
        Assert.Equal([0, 0, 0], harness.AttemptMilliseconds);
    }

    [Fact]
    public void A_node_is_not_avoided_after_an_incomplete_listing()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Unavailable with { IsIncompleteListing = true });
        harness.ListKeys();
        Read(harness, 2);
        Assert.Equal("ab" + "ab", harness.Transport.Hosts);
    }

    [Fact]
    public void A_node_is_avoided_after_an_unknown_outcome()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Unknown);
        harness.Put();
        Read(harness, 2);
        Assert.Equal("abb", harness.Transport.Hosts);
    }

    [Theory]
    [InlineData(DynamoKvError.Unauthenticated)]
    [InlineData(DynamoKvError.Forbidden)]
    [InlineData(DynamoKvError.InvalidRequest)]
    [InlineData(DynamoKvError.TooManySiblings)]
    public void A_rejected_request_is_not_retried(DynamoKvError error)
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Fail(error));

        Assert.Equal(error, Assert.Throws<DynamoKvException>(harness.Put).Error);
        Assert.Equal("a", harness.Transport.Hosts);
    }

    [Theory]
    [InlineData(DynamoKvError.Tls, null, "ab")]
    [InlineData(DynamoKvError.UnexpectedResponse, 404, "ab")]
    [InlineData(DynamoKvError.UnexpectedResponse, 502, "ababab")]
    public void An_address_is_tried_again_only_after_a_transient_error(DynamoKvError error, int? status, string hosts)
    {
        using var harness = new RetryHarness("ab");
        harness.Transport.Fallback = _ => FakeReply.Fail(error, status);

        Assert.Equal(error, Assert.Throws<DynamoKvException>(harness.Get).Error);
        Assert.Equal(hosts, harness.Transport.Hosts);
    }

    [Fact]
    public void The_error_names_every_address_if_none_is_reachable()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = _ => FakeReply.Unreachable;

        var error = Assert.Throws<DynamoKvException>(harness.Get);

        Assert.Equal(DynamoKvError.Unreachable, error.Error);
        Assert.All("abc", host => Assert.Contains($"http://{host}:8080", error.Message, StringComparison.Ordinal));
    }

    [Fact]
    public void An_error_from_a_running_node_is_preferred_to_a_connection_failure()
    {
        using var harness = new RetryHarness("abc");
        harness.Transport.Fallback = host => host == "b" ? FakeReply.Unavailable : FakeReply.Unreachable;
        Assert.Equal(503, Assert.Throws<DynamoKvException>(harness.Get).Status);
    }

    [Fact]
    public void A_listing_continues_from_its_cursor_on_another_node()
    {
        using var harness = new RetryHarness("ab");
        harness.Transport.Pages = cursor => cursor switch
        {
            null => new(["k1", "k2"], "second"),
            "second" => new([], "third"),
            _ => new(["k3"], null),
        };
        harness.Script(FakeReply.Success, FakeReply.Unreachable);

        Assert.Equal(["k1", "k2", "k3"], harness.ListKeys("k"));
        Assert.Equal("abaa", harness.Transport.Hosts);
        Assert.Equal(("k", "second"), harness.Transport.Attempts[2].Request);
    }

    [Fact]
    public void A_listing_that_does_not_advance_fails()
    {
        using var harness = new RetryHarness("a");
        harness.Transport.Pages = _ => new(["k"], "same");
        var error = Assert.Throws<DynamoKvException>(() => harness.ListKeys());
        Assert.Equal(DynamoKvError.UnexpectedResponse, error.Error);
    }

    private static void Read(RetryHarness harness, int times)
    {
        for (var count = 0; count < times; count++)
        {
            harness.Get();
        }
    }
}
