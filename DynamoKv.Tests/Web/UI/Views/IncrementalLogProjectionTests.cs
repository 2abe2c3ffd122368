// Tests that seeking computes the same state in any order and reads only part of the log.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

public sealed class IncrementalLogProjectionTests
{
    private static readonly ScenarioFile BusyScenario = ScenarioReader.Require("""
        dynamokv: 1
        name: busy
        until: 60s
        workload: { clients: 4, rate: { open: 200/s }, keys: { count: 20 } }
        """);

    private long _entriesRead;

    [Slow]
    [Fact]
    public void A_seek_gives_the_same_result_as_a_full_replay()
    {
        using var bench = new SessionTestHarness();
        var run = bench.Runs.Create(BusyScenario, seed: 1);
        run.Controls!.AdvanceTo(Instant.Zero + TimeSpan.FromSeconds(12), TestContext.Current.CancellationToken);
        Assert.True(run.LastEvent > 40_000, $"Only {run.LastEvent} events: too few to test seeking.");
        var fold = CreateHashProjection();
        fold.GetStateAt(run, run.LastEvent);
        var random = new DeterministicRandom(1);

        for (var jump = 0; jump < 40; jump++)
        {
            var cursor = random.NextInt32((int)run.LastEvent + 1);
            var expected = CreateHashProjection().GetStateAt(run, cursor);
            _entriesRead = 0;
            Assert.Equal(expected, fold.GetStateAt(run, cursor));
            Assert.InRange(_entriesRead, 0, 2 * 8_192);
        }
    }

    [Fact]
    public void Mutable_state_is_rebuilt_from_the_start_when_seeking_backward()
    {
        using var bench = new SessionTestHarness();
        var run = bench.Runs.Create(BusyScenario, seed: 1);
        run.Controls!.AdvanceTo(Instant.Zero + TimeSpan.FromSeconds(12), TestContext.Current.CancellationToken);
        var fold = new IncrementalLogProjection<List<long>>(() => [], AppendEventNumbers, mutatesState: true);

        Assert.Equal(run.LastEvent, fold.GetStateAt(run, run.LastEvent).Count);
        Assert.Equal(100, fold.GetStateAt(run, 100).Count);
        Assert.Equal(30_000, fold.GetStateAt(run, 30_000).Count);
    }

    private static List<long> AppendEventNumbers(List<long> all, IReadOnlyList<LogEntry> entries)
    {
        all.AddRange(entries.Select(entry => entry.Number));
        return all;
    }

    private IncrementalLogProjection<long> CreateHashProjection() => new(() => 7, (sum, entries) =>
    {
        _entriesRead += entries.Count;
        return entries.Aggregate(sum, (before, entry) => unchecked((before * 31) + entry.Number));
    });
}
