using DynamoKv.Client;
using DynamoKv.Client.Retries;

namespace DynamoKv.Tests.Client.Retries;

/// <summary>Tests which failures make the client avoid a node, and how probes bring it back.</summary>
public sealed class AvoidedNodeTests
{
    [Fact]
    public void A_failed_node_is_probed_after_a_period_and_returns_when_it_has_passed()
    {
        using var harness = new RetryHarness("abc");
        harness.Script(FakeReply.Unreachable);

        Assert.Equal("abcbc", Read(harness, 4));
        harness.Time.Advance(NodeRotation.ProbePeriod);
        Assert.Empty(harness.Transport.Probes);
        Assert.Equal("bcabca", Read(harness, 6));
        Assert.Equal("a", Assert.Single(harness.Transport.Probes).Host);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_probe_that_fails_or_hangs_delays_no_request_and_is_replaced_once_per_period(bool hangs)
    {
        using var harness = CreateWithDueProbe(hangs ? FakeReply.Hang : FakeReply.Unavailable);

        Assert.Equal("bbbb", Read(harness, 4));
        Assert.Equal(NodeRotation.ProbePeriod, harness.Time.GetElapsedTime(0));
        Assert.Null(harness.Time.TimeUntilNextTimer);
        harness.Time.Advance(3 * NodeRotation.ProbePeriod);
        Assert.Single(harness.Transport.Probes);
        Assert.Equal("bbbb", Read(harness, 4));

        Assert.Equal([true, false], harness.Transport.Probes.Select(probe => probe.Token.IsCancellationRequested));
    }

    [Theory]
    [InlineData(900, "abab")]
    [InlineData(1100, "bbbb")]
    public void A_probe_must_pass_within_the_attempt_timeout(int milliseconds, string hosts)
    {
        using var harness = CreateWithDueProbe(new() { Delay = TimeSpan.FromMilliseconds(milliseconds) });
        harness.Get();

        harness.Run(async _ =>
        {
            await harness.AdvanceAsync(TimeSpan.FromSeconds(2));
            return true;
        });

        Assert.Equal(hosts, Read(harness, 4));
    }

    [Fact]
    public void A_probe_waits_for_a_longer_Retry_After()
    {
        using var harness = new RetryHarness("ab");
        harness.Script(FakeReply.Unavailable with { RetryAfter = 2 * NodeRotation.ProbePeriod });
        harness.Get();

        harness.Time.Advance(NodeRotation.ProbePeriod);
        Assert.Equal("bbb", Read(harness, 3));
        harness.Time.Advance(NodeRotation.ProbePeriod);
        Assert.Equal("bab", Read(harness, 3));
    }

    [Fact]
    public void Disposal_cancels_the_probe()
    {
        using var harness = CreateWithDueProbe(FakeReply.Hang);
        harness.Get();

        harness.Client.Dispose();

        Assert.True(Assert.Single(harness.Transport.Probes).Token.IsCancellationRequested);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("abc")]
    public void Requests_still_try_the_nodes_if_all_are_avoided(string hosts)
    {
        using var harness = new RetryHarness(hosts);
        harness.Transport.ProbeReplies = harness.Transport.Fallback = _ => FakeReply.Unreachable;
        Assert.Throws<DynamoKvException>(harness.Get);
        harness.Time.Advance(NodeRotation.ProbePeriod);
        harness.Transport.Fallback = _ => FakeReply.Success;

        Assert.Equal(3, Read(harness, 3).Length);
        Assert.Equal(hosts.Length - 1, harness.Transport.Probes.Count);
    }

    [Fact]
    public void A_node_that_has_not_answered_its_probe_is_the_last_resort()
    {
        using var harness = CreateWithDueProbe(FakeReply.Hang);
        harness.Get();
        harness.Time.Advance(TimeSpan.FromSeconds(1));
        harness.Script(FakeReply.Unknown);
        harness.Put();

        Assert.Equal("b", Read(harness, 1));
    }

    [Theory]
    [InlineData(false, false, "babab")]
    [InlineData(false, true, "bbbbb")]
    [InlineData(true, false, "babab")]
    [InlineData(true, true, "bbbbb")]
    public void A_missed_quorum_or_a_timeout_is_probed_at_once(bool timesOut, bool isCutOff, string hosts)
    {
        using var harness = new RetryHarness("ab");
        harness.Transport.ProbeReplies = _ => isCutOff ? FakeReply.NoQuorum : FakeReply.Success;
        harness.Script(timesOut ? FakeReply.Hang : FakeReply.NoQuorum);
        harness.Get();

        Assert.Equal(hosts, Read(harness, 5));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_is_not_avoided_if_it_has_served_a_later_request(bool timesOut)
    {
        using var harness = new RetryHarness("ab", options => options.Retry.MaxAttempts = 1);
        harness.Script(timesOut ? FakeReply.Hang : FakeReply.NoQuorum with { Delay = TimeSpan.FromSeconds(1) });

        harness.Run(async token =>
        {
            var delayed = harness.Client.GetAsync("video", null, token);
            await harness.AdvanceAsync(TimeSpan.FromMilliseconds(10));
            await harness.Client.GetAsync("cart", null, token);
            await harness.Client.GetAsync("cart", null, token);
            return await Assert.ThrowsAsync<DynamoKvException>(() => delayed);
        });

        Assert.Equal("baba", Read(harness, 4));
        Assert.Empty(harness.Transport.Probes);
    }

    [Fact]
    public void A_node_that_has_passed_its_probe_keeps_its_share_although_some_quorums_fail()
    {
        using var harness = CreateWithDueProbe(FakeReply.Success);
        harness.Get();
        var count = 0;
        harness.Transport.Fallback = host => host == "a" && count++ % 2 == 0 ? FakeReply.NoQuorum : FakeReply.Success;

        Assert.Equal(60, Read(harness, 90).Count(host => host == 'a'));
        Assert.Single(harness.Transport.Probes);
    }

    [Fact]
    public void A_node_that_is_cut_off_just_after_its_probe_is_avoided_after_a_run_of_failures()
    {
        using var harness = CreateWithDueProbe(FakeReply.Success);
        harness.Get();
        harness.Transport.Fallback = host => host == "a" ? FakeReply.NoQuorum : FakeReply.Success;

        Assert.Equal(NodeRotation.MaxExcusedFailures + 1, Read(harness, 90).Count(host => host == 'a'));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_recent_probe_does_not_excuse_a_refusal_or_silence(bool timesOut)
    {
        using var harness = CreateWithDueProbe(FakeReply.Success);
        harness.Get();
        harness.Script(timesOut ? FakeReply.Hang : FakeReply.Unavailable);

        Assert.Equal("abbbb", Read(harness, 4));
    }

    /// <summary>Creates a client for nodes a and b, whose next request skips and probes a.</summary>
    private static RetryHarness CreateWithDueProbe(FakeReply probeReply)
    {
        var harness = new RetryHarness("ab", options => options.AttemptTimeout = TimeSpan.FromSeconds(1));
        harness.Transport.ProbeReplies = _ => probeReply;
        harness.Script(FakeReply.Unreachable);
        harness.Get();
        harness.Time.Advance(NodeRotation.ProbePeriod);
        return harness;
    }

    /// <summary>Returns the hosts of the attempts that the reads made.</summary>
    private static string Read(RetryHarness harness, int count)
    {
        var before = harness.Transport.Attempts.Count;
        for (var sent = 0; sent < count; sent++)
        {
            harness.Get();
        }

        return harness.Transport.Hosts[before..];
    }
}
