using DynamoKv.Engine.Node.WallClocks;

namespace DynamoKv.Tests.Node.WallClocks;

/// <summary>Tests how a node measures clock skew and decides whether to trust its wall clock.</summary>
public sealed class ClockMonitorTests
{
    private static readonly NodeId Peer = new("peer");
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly ClockMonitor _monitor;
    private Instant _now = Instant.After(TimeSpan.FromDays(100));
    private TimeSpan _lead;
    private bool _isPeerUp = true;

    public ClockMonitorTests()
    {
        _monitor = new ClockMonitor(_ => _isPeerUp);
        Advance(TimeSpan.Zero);
    }

    private TimeSpan? Offset => Assert.Single(_monitor.MeasureAll([Peer])).Offset;

    [Theory]
    [InlineData(30, true)]
    [InlineData(-30, true)]
    [InlineData(31, false)]
    [InlineData(-31, false)]
    [Limit("Clock skew or forward jump before reaping is suspended")]
    public void Skew_above_30_seconds_makes_the_clock_unreliable(int seconds, bool isReliable)
    {
        Receive(TimeSpan.FromSeconds(seconds));

        Assert.Equal(TimeSpan.FromSeconds(seconds), Offset);
        Assert.Equal(isReliable, _monitor.IsReliableFor(Hour));
    }

    [Theory]
    [InlineData(30, true)]
    [InlineData(31, false)]
    [InlineData(-3_600, true)]
    public void Forward_jump_above_30_seconds_makes_the_clock_unreliable_for_the_period(int seconds, bool isReliable)
    {
        _lead = TimeSpan.FromSeconds(seconds);
        Advance(TimeSpan.Zero);
        Advance(Hour - TimeSpan.FromSeconds(1));
        Assert.Equal(isReliable, _monitor.IsReliableFor(Hour));

        Advance(TimeSpan.FromSeconds(1));
        Assert.True(_monitor.IsReliableFor(Hour));
    }

    [Fact]
    public void Messages_queued_during_a_pause_do_not_look_like_skew()
    {
        Receive(TimeSpan.Zero);
        Advance(Hour);
        Receive(-Hour);

        Assert.Equal(TimeSpan.Zero, Offset);
    }

    [Fact]
    public void Corrected_peer_clock_replaces_the_old_offset()
    {
        Receive(Hour);
        for (var second = 0; second < 4; second++)
        {
            Advance(TimeSpan.FromSeconds(1));
            Receive(TimeSpan.Zero);
        }

        Assert.Equal(TimeSpan.Zero, Offset);
    }

    [Fact]
    public void Own_jump_discards_earlier_offsets()
    {
        Receive(TimeSpan.Zero);
        _lead = Hour;
        Advance(TimeSpan.Zero);
        Assert.Null(Offset);

        Receive(-Hour);
        Assert.Equal(-Hour, Offset);
    }

    [Fact]
    public void Offset_of_a_peer_that_sends_no_time_is_unknown()
    {
        Receive(Hour);
        _monitor.RecordPeerTime(Peer, Instant.Zero);

        Assert.Null(Offset);
        Assert.True(_monitor.IsReliableFor(Hour));
    }

    [Fact]
    public void Offset_of_a_down_peer_becomes_unknown()
    {
        _isPeerUp = false;
        Receive(Hour);
        Assert.Equal(Hour, Offset);

        Advance(TimeSpan.FromSeconds(5));
        Assert.Null(Offset);
    }

    private void Advance(TimeSpan duration)
    {
        _now += duration;
        _monitor.Advance(_now, _now + _lead);
    }

    private void Receive(TimeSpan offset) => _monitor.RecordPeerTime(Peer, _now + _lead + offset);
}
