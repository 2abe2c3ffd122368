// Tests how a node tracks which peers are reachable.
using CsCheck;

namespace DynamoKv.Tests.Membership;

public sealed class ReachabilityTests
{
    private static readonly NodeId A = new("A");
    private static readonly NodeId B = new("B");
    private readonly Reachability _reachability = new(TimeSpan.FromSeconds(2));

    [Fact]
    public void Peer_is_reachable_by_default()
    {
        Assert.True(_reachability.IsReachable(A, AtSecond(0)));
        Assert.False(_reachability.Heard(A, AtSecond(0)));
        Assert.Empty(_reachability.Suspects);
    }

    [Fact]
    public void Unresponsive_peer_is_suspected_until_it_responds()
    {
        Assert.True(_reachability.Missed(A, AtSecond(1)));
        Assert.False(_reachability.IsReachable(A, AtSecond(1)));
        Assert.True(_reachability.IsReachable(B, AtSecond(1)));
        Assert.True(_reachability.Heard(A, AtSecond(2)));
        Assert.True(_reachability.IsReachable(A, AtSecond(2)));
        Assert.Empty(_reachability.Suspects);
    }

    [Fact]
    public void A_suspected_peer_stays_suspected_when_it_is_retried()
    {
        _reachability.Missed(A, AtSecond(1));
        Assert.False(_reachability.IsReachable(A, new Instant(2_999_999)));
        Assert.True(_reachability.IsReachable(A, AtSecond(3)));
        Assert.Equal([A], _reachability.Suspects);
        Assert.True(_reachability.Heard(A, AtSecond(3)));
    }

    [Fact]
    public void Second_timeout_only_extends_the_retry_period()
    {
        _reachability.Missed(A, AtSecond(1));
        Assert.False(_reachability.Missed(A, AtSecond(3)));
        Assert.False(_reachability.IsReachable(A, AtSecond(4)));
        Assert.True(_reachability.IsReachable(A, AtSecond(5)));
    }

    [Fact]
    public void Suspected_peers_are_sorted_by_id()
    {
        _reachability.Missed(B, AtSecond(1));
        _reachability.Missed(A, AtSecond(2));
        Assert.Equal([A, B], _reachability.Suspects);
    }

    [Fact]
    public void Rejects_a_negative_retry_period() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new Reachability(TimeSpan.FromTicks(-1)));

    [Fact]
    public void Peer_state_depends_only_on_the_latest_observation() =>
        Gen.Select(Gen.Bool, Gen.Int[0, 2], Gen.Int[0, 3]).Array[0, 30].ForAll(steps =>
        {
            var peers = new Reachability(TimeSpan.FromSeconds(2));
            var now = 0;
            var history = new List<(bool IsMiss, NodeId Peer, int At)>();
            foreach (var (isMiss, number, pause) in steps)
            {
                now += pause;
                var peer = new NodeId($"p{number}");
                var wasSuspect = history.LastOrDefault(observation => observation.Peer == peer).IsMiss;
                var changed = isMiss ? peers.Missed(peer, AtSecond(now)) : peers.Heard(peer, AtSecond(now));
                history.Add((isMiss, peer, now));
                Assert.Equal(wasSuspect != isMiss, changed);
                foreach (var other in history.Select(observation => observation.Peer))
                {
                    var last = history.Last(observation => observation.Peer == other);
                    Assert.Equal(!last.IsMiss || now - last.At >= 2, peers.IsReachable(other, AtSecond(now)));
                    Assert.Equal(last.IsMiss, peers.Suspects.Contains(other));
                }
            }
        });

    private static Instant AtSecond(int second) => Instant.After(TimeSpan.FromSeconds(second));
}
