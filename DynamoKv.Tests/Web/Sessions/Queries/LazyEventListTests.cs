// Tests the list that loads log entries on demand.
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Tests.Sessions.Queries;

public sealed class LazyEventListTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void Lazy_log_exposes_exactly_the_entries_up_to_the_given_event()
    {
        _harness.Controls.AdvanceTo(Instant.After(TimeSpan.FromSeconds(30)), TestContext.Current.CancellationToken);
        var all = _harness.Main.ReadLog(1, 1_500);
        Assert.Equal(1_500, all.Count);

        Assert.Equal(all, new LazyEventList(_harness.Main, 1_500));
        Assert.Equal(all.Take(700), new LazyEventList(_harness.Main, 700));
        var log = new LazyEventList(_harness.Main, 1_500);
        Assert.All(new[] { 1_499, 0, 513, 511, 512 }, index => Assert.Equal(all[index], log[index]));
        Assert.Throws<ArgumentOutOfRangeException>(() => log[1_500]);
    }
}
