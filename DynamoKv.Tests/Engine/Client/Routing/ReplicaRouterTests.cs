using DynamoKv.Client;
using DynamoKv.Client.Retries;
using DynamoKv.Client.Routing;
using DynamoKv.Tests.Client.Retries;

namespace DynamoKv.Tests.Client.Routing;

/// <summary>Tests where the client sends requests. Host a reaches node A, and every key is on D, B and E.</summary>
public sealed class ReplicaRouterTests
{
    private const string Hosts = "abcde";

    [Fact]
    public void Writes_go_to_the_first_replica_and_gets_rotate_among_the_replicas()
    {
        using var harness = CreateWarm();

        Assert.Equal("dddddd", Put(harness, 6));
        Assert.Equal("bedbed", Send(harness, 6, () => harness.Get()));
        Assert.Equal("dd", Send(harness, 2, () => harness.Run(
            token => harness.Client.DeleteAsync(RetryHarness.Cart, null, token))));
        Assert.Single(harness.Transport.Fetches);
    }

    [Fact]
    public void Batches_and_listings_rotate_among_all_addresses()
    {
        using var harness = CreateWarm();

        Assert.Equal(Hosts, Send(harness, 5, () => harness.Batch([new BatchOperation.Get("cart")])));
        Assert.Equal(Hosts, Send(harness, 5, () => harness.ListKeys()));
    }

    [Theory]
    [InlineData("abc", "bbb")]
    [InlineData("ace", "eee")]
    [InlineData("ac", "aca")]
    public void Only_configured_addresses_are_used(string hosts, string expected)
    {
        using var harness = CreateWarm(hosts);

        Assert.Equal(expected, Put(harness, 3));
    }

    [Theory]
    [InlineData("a", true, "aaaaaaa")]
    [InlineData(Hosts, false, "abcdeab")]
    public void Nothing_is_fetched_with_one_address_or_without_an_offer(string hosts, bool offers, string expected)
    {
        using var harness = Create(hosts);
        harness.Transport.Offers = host => offers ? Offer(host) : null;

        Assert.Equal(expected, Put(harness, 7));
        Assert.Empty(harness.Transport.Fetches);
    }

    [Theory]
    [InlineData("D", "A")]
    [InlineData("D", null)]
    [InlineData(null, null)]
    [InlineData("F", "F")]
    public void An_address_that_does_not_reach_one_node_of_the_table_keeps_its_share(string? first, string? second)
    {
        using var harness = Create("abcdex");
        var responses = 0;
        harness.Transport.Offers = host => host != "x" ? Offer(host)
            : (responses++ % 2 == 0 ? first : second) is { } name ? Offer(name)
            : null;
        Put(harness, 12);

        Assert.Equal(string.Concat(Enumerable.Repeat("dddddx", 40)), Put(harness, 240));
    }

    [Fact]
    public void Load_balancers_alone_rotate_and_fetch_no_new_table()
    {
        using var harness = CreateWarm("bd");
        harness.Transport.Offers = _ => Offer($"{Hosts[harness.Transport.Attempts.Count % 5]}");
        Put(harness, 10);
        harness.Transport.Offers = _ => Offer($"{Hosts[harness.Transport.Attempts.Count % 5]}", "v2");
        harness.Time.Advance(ReplicaRouter.FetchPeriod);

        Assert.Equal("bdbdbd", Put(harness, 6));
        Assert.Single(harness.Transport.Fetches);
    }

    [Fact]
    public void An_address_that_now_reaches_another_node_is_identified_again()
    {
        using var harness = CreateWarm();
        harness.Transport.Offers = host => Offer(host switch { "b" => "d", "d" => "b", _ => host });

        Send(harness, 10 * ReplicaRouter.Confirmations, () => harness.Get());

        Assert.Equal("bbbbb", Put(harness, 5));
    }

    [Fact]
    public void A_new_version_is_fetched_once_after_the_period()
    {
        using var harness = CreateWarm();
        harness.Transport.Offers = host => Offer(host, "v2");
        harness.Transport.Map = CreateMap("v2", "C", "D", "B");

        Assert.Equal("ddd", Put(harness, 3));
        harness.Time.Advance(ReplicaRouter.FetchPeriod);
        Assert.Equal("dcc", Put(harness, 3));
        harness.Time.Advance(10 * ReplicaRouter.FetchPeriod);
        Assert.Equal("ccc", Put(harness, 3));
        Assert.Equal(["a", "d"], harness.Transport.Fetches.Select(fetch => fetch.Host));
    }

    [Fact]
    public void The_client_rotates_again_when_the_nodes_stop_offering_a_table()
    {
        using var harness = CreateWarm("bde");
        harness.Transport.Offers = _ => null;
        Put(harness, 6);

        Assert.Equal("bdebde", Put(harness, 6));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_fetch_that_fails_or_hangs_delays_no_request_and_is_replaced_once_per_period(bool hangs)
    {
        using var harness = Create(Hosts);
        (harness.Transport.Map, harness.Transport.FetchHangs) = (null, hangs);

        Assert.Equal(Hosts + Hosts, Put(harness, 10));
        Assert.All(harness.AttemptMilliseconds, time => Assert.Equal(0, time));
        Assert.Null(harness.Time.TimeUntilNextTimer);
        harness.Time.Advance(3 * ReplicaRouter.FetchPeriod);
        Assert.Single(harness.Transport.Fetches);
        Put(harness, 10);

        Assert.Equal([true, false], harness.Transport.Fetches.Select(fetch => fetch.Token.IsCancellationRequested));
    }

    [Fact]
    public void Disposal_cancels_the_fetch()
    {
        using var harness = Create(Hosts);
        harness.Transport.FetchHangs = true;
        Put(harness, 2);

        harness.Client.Dispose();

        Assert.True(Assert.Single(harness.Transport.Fetches).Token.IsCancellationRequested);
    }

    [Fact]
    public void A_failed_replica_is_avoided_and_gets_its_writes_back_after_it_has_answered()
    {
        using var harness = CreateWarm();
        harness.Script(FakeReply.Unreachable);

        Assert.Equal("dbbbbbbb", Put(harness, 7));
        harness.Time.Advance(NodeRotation.ProbePeriod);
        Assert.EndsWith("ddddd", Put(harness, 10), StringComparison.Ordinal);
    }

    [Fact]
    public void Other_nodes_are_used_while_every_replica_is_avoided()
    {
        using var harness = CreateWarm();
        harness.Transport.Fallback = host => host is "a" or "c" ? FakeReply.Success : FakeReply.Unreachable;
        Put(harness, 3);

        Assert.Equal("aacc", string.Concat(Put(harness, 4).Order()));
    }

    [Fact]
    public void A_frozen_replica_is_noticed_although_it_is_the_first_replica_of_every_write()
    {
        using var harness = CreateWarm();
        harness.Transport.Fallback = host => host == "d" ? FakeReply.Hang : FakeReply.Success;

        harness.Run(async token =>
        {
            for (var count = 0; count < 500; count++)
            {
                _ = harness.Client.PutAsync(RetryHarness.Cart, "milk", null, token);
                await harness.AdvanceAsync(TimeSpan.FromMilliseconds(10));
            }

            return true;
        });

        var stalled = harness.Transport.Attempts.Where(attempt => attempt.Reply.Hangs).ToList();
        Assert.InRange(stalled.Count, 50, 61); // All for half a second, and a fifth for another half.
        Assert.InRange(stalled[^1].At.TotalSeconds, 0.5, 1.1);
    }

    private static RoutingOffer Offer(string host, string version = "v1") => new(host.ToUpperInvariant(), version);

    // Only position 0 is in the first range, which makes the table name all five nodes.
    private static ReplicaMap CreateMap(string version, params string[] replicas) =>
        new(version, [(0, ["A", "B", "C", "D", "E"]), (uint.MaxValue, replicas)]);

    private static RetryHarness Create(string hosts)
    {
        var harness = new RetryHarness(hosts);
        harness.Transport.Offers = host => Offer(host);
        harness.Transport.Map = CreateMap("v1", "D", "B", "E");
        return harness;
    }

    /// <summary>Creates a client that has heard from every address and has the table.</summary>
    private static RetryHarness CreateWarm(string hosts = Hosts)
    {
        var harness = Create(hosts);
        Assert.Equal(hosts, Put(harness, hosts.Length));
        return harness;
    }

    private static string Put(RetryHarness harness, int count) =>
        Send(harness, count, () => Assert.Equal(WriteOutcome.Applied, harness.Put().Outcome));

    /// <summary>Returns the hosts of the attempts that the requests made.</summary>
    private static string Send(RetryHarness harness, int count, Action request)
    {
        var before = harness.Transport.Attempts.Count;
        for (var sent = 0; sent < count; sent++)
        {
            request();
        }

        return harness.Transport.Hosts[before..];
    }
}
