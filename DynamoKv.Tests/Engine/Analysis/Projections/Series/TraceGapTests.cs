// Tests how gaps are tracked while no events are received from a live member.
using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Tests.Projections.Series;

public sealed class TraceGapTests
{
    private static readonly NodeId MemberId = new("n");
    private long _lastEventNumber;

    [Fact]
    public void Trace_gap_lasts_until_the_member_sends_its_rows()
    {
        var facts = new RunFacts(VersionMode.Dotted).Add(
        [
            CreateEntry(1, new WorldEvent.MemberFound(MemberId, "")), CreateEntry(5, new WorldEvent.RowsShown(MemberId, [])),
            CreateEntry(8, new WorldEvent.TraceMissing(MemberId, 3, "it said too much.")),
            CreateEntry(9, new WorldEvent.TraceMissing(MemberId, null, "it is silent.")), CreateEntry(10, new WorldEvent.TraceMissing(MemberId, null, "it is silent.")),
        ]);
        Assert.Equal([new TraceGap(MemberId, AtSecond(1), AtSecond(5)), new TraceGap(MemberId, AtSecond(9), null)], facts.Gaps);
        Assert.True(facts.Gaps[0].Covers(AtSecond(2), AtSecond(5)));
        Assert.False(facts.Gaps[0].Covers(AtSecond(2), AtSecond(6)));
        Assert.True(facts.Gaps[1].Covers(AtSecond(20), AtSecond(30)));
    }

    [Fact]
    public void Keeps_only_the_newest_300_gaps()
    {
        var facts = new RunFacts(VersionMode.Dotted);
        for (var second = 0; second < 1_000; second += 2)
        {
            facts.Add([CreateEntry(second, new WorldEvent.TraceMissing(MemberId, null, "it is silent.")), CreateEntry(second + 1, new WorldEvent.RowsShown(MemberId, []))]);
        }

        Assert.Equal(300, facts.Gaps.Count);
        Assert.Equal((AtSecond(400), AtSecond(998)), (facts.Gaps[0].From, facts.Gaps[^1].From));
    }

    private LogEntry CreateEntry(int second, WorldEvent worldEvent) => new(++_lastEventNumber, AtSecond(second), null, 0, worldEvent);

    private static Instant AtSecond(int second) => Instant.After(TimeSpan.FromSeconds(second));
}
