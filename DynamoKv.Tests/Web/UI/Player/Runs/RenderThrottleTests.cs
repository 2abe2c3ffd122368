// Tests that a page's render rate adapts to its rendering cost.
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Tests.UI.Player.Runs;

public sealed class RenderThrottleTests
{
    private readonly ManualTimeProvider _time = new();

    [Fact]
    public void The_first_render_is_due_immediately() => Assert.True(new RenderThrottle(_time).IsDue);

    [Theory]
    [InlineData(0, 100)] // A cheap page renders on every tick.
    [InlineData(3, 100)]
    [InlineData(15, 150)]
    [InlineData(20, 200)]
    [InlineData(400, 250)] // The interval is capped so that an expensive page does not become stale.
    public void A_more_expensive_page_is_rendered_less_often(int cost, int dueAfter)
    {
        var pace = new RenderThrottle(_time);
        pace.Render(() => _time.Advance(TimeSpan.FromMilliseconds(cost)));

        var rest = TimeSpan.FromMilliseconds(dueAfter - cost);
        if (rest > TimeSpan.Zero)
        {
            _time.Advance(rest - TimeSpan.FromMilliseconds(25));
            Assert.False(pace.IsDue);
            _time.Advance(TimeSpan.FromMilliseconds(25));
        }

        Assert.True(pace.IsDue);
    }

    [Fact]
    public void The_render_rate_recovers_when_a_page_becomes_cheaper()
    {
        var pace = new RenderThrottle(_time);
        pace.Render(() => _time.Advance(TimeSpan.FromMilliseconds(100)));
        _time.Advance(RenderThrottle.MaxInterval);
        pace.Render(() => { });

        _time.Advance(TimeSpan.FromMilliseconds(100));
        Assert.True(pace.IsDue);
    }
}
