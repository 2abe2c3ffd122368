using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests what a cell's mark is compared with, and when lost writes are a lower bound.</summary>
public sealed class ImpactMarkTests
{
    private static readonly string Timestamps = Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }");

    [Theory]
    [InlineData(0.39, false)]
    [InlineData(0.4, true)]
    [InlineData(0.9, true)]
    public void A_cell_is_gray_if_its_baseline_is_80_percent_of_it_unless_data_was_lost(double baseline, bool isGray)
    {
        Assert.Equal(isGray, Create(Harm.FailedWrites).MatchesBaseline);
        Assert.False(Create(Harm.LostWrites).MatchesBaseline);

        ImpactValue Create(Harm harm) => new(harm) { Value = 0.5, WithoutFaults = new(harm) { Value = baseline } };
    }

    [Fact, Slow]
    public void Harm_that_the_fault_does_not_cause_gets_its_own_sentence_and_always_shows_its_baseline()
    {
        var conclusion = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 1"), Workload(keys: 2), "network: { latency: { dist: exponential, mean: 10ms } }",
            "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: 1ms } } ]");

        var row = conclusion.Table.Rows[0];
        var baseline = row[Harm.StaleReads].BaselineText;
        Assert.Equal(
            $"{HeadlineWriter.LittleAdded} Even without the faults, up to {baseline} of reads are stale.",
            conclusion.Headline);
        Assert.Equal([$"{baseline} without the fault"], row.ListDetails(Harm.StaleReads, isBrief: true));
    }

    [Theory, Slow]
    [InlineData("0s", " ms without the fault")]
    [InlineData("1s", " ms before")]
    public void A_marked_p99_shows_the_value_that_it_is_compared_with(string start, string expected)
    {
        var conclusion = ConcludeWithBaseline($"faults: [ {{ id: f, at: {start}, link: {{ delay: 30ms }} }} ]");

        var details = conclusion.Table.Rows[0].ListDetails(Harm.ReadLatency, isBrief: true);
        Assert.EndsWith(expected, Assert.Single(details), StringComparison.Ordinal);
        Assert.Contains("read p99 reaches", conclusion.Headline, StringComparison.Ordinal);
        Assert.Empty(conclusion.Notes);
    }

    [Fact, Slow]
    public void Clients_that_a_pause_adds_hide_losses_so_the_count_is_a_lower_bound()
    {
        var row = ConcludeWithBaseline(
            Timestamps, Workload(keys: 100), "until: 20s", "repeat: 1",
            "faults: [ { id: f, at: 5s, for: 10s, pause: { node: C } } ]").Table.Rows[0];

        var lost = row[Harm.LostWrites];
        Assert.True(row.Impact!.Clients.Final > 3 * row.Baseline!.Clients.Final);
        Assert.True(lost.Value < lost.Baseline / 2);
        Assert.StartsWith("at least ", lost.Text, StringComparison.Ordinal);
    }

    [Fact, Slow]
    public void The_count_is_exact_if_every_write_has_a_context()
    {
        var row = Run(Timestamps, Workload(keys: 2, "rate: { open: 200/s }, put: { modify: replace }"))
            .Reports[0].Impact!;

        Assert.True(row[Harm.LostWrites].IsMarked);
        Assert.False(row[Harm.LostWrites].IsLowerBound);
    }
}
