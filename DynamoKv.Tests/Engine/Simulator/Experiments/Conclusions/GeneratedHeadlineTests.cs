using CsCheck;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Experiments.Impact;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests the headlines of tables whose values are given or generated, instead of simulated.</summary>
public sealed class GeneratedHeadlineTests
{
    private const int Tables = 300;
    private const string NoHarm = "No request failed, and no lost write or stale read was seen.";

    private static readonly SweepCell[] Line = ReadCells("cluster.quorum.n: [2, 3, 4, 5]");
    private static readonly SweepCell[] Grid = ReadCells("cluster.quorum.r: [1, 2, 3], cluster.quorum.w: [1, 2, 3]");

    [Fact]
    public void A_headline_restates_every_marked_cell_in_at_most_five_sentences()
    {
        HashSet<Harm> stated = [];
        Gen.ULong.ForAll(
            seed =>
            {
                var random = new DeterministicRandom(seed);
                var table = Generate(random);

                var (headline, subhead) = WriteTable(table);

                stated.UnionWith(HeadlineChecker.Check(table, headline, subhead));
            },
            Tables);

        Assert.Equal(ImpactColumns.All.Length, stated.Count);
    }

    [Fact]
    public void An_unmarked_throughput_is_compared() => Assert.Equal(
        $"With N = 3, throughput is 62/s, against 98/s with N = 2. {NoHarm}",
        Write([Measure(Harm.Throughput, 98)], [Measure(Harm.Throughput, 62)], [Measure(Harm.Throughput, 80)]));

    [Fact]
    public void The_largest_difference_follows_lost_writes_and_precedes_a_larger_harm_of_all_rows() => Assert.Equal(
        "With N = 2, 4 writes are lost per run, against 0 with N = 3. "
        + "With N = 3, the median write takes 60 ms, against 20 ms with N = 2. In every row, 50% of reads fail.",
        Write(
            [Measure(Harm.LostWrites, 4), Measure(Harm.FailedReads, 0.5), Measure(Harm.WriteMedian, 20)],
            [Measure(Harm.FailedReads, 0.5), Measure(Harm.WriteMedian, 60)]));

    [Fact]
    public void A_cost_of_the_best_row_is_stated_although_it_is_unmarked() => Assert.Equal(
        "With N = 2, 20% of writes fail, against 0% with N = 3. "
        + "But with N = 3, the replicas are in sync after 9 s (7 keys copied), against 2 s (7 keys copied) with N = 2.",
        Write([Measure(Harm.FailedWrites, 0.2), Measure(Harm.Recovery, 2)], [Measure(Harm.Recovery, 9)]));

    [Fact]
    public void Overlapping_intervals_are_no_difference() => Assert.Equal(
        $"No column differs significantly between the rows in 3 seeds. {NoHarm}",
        Write([Measure(Harm.Throughput, 98)], [Measure(Harm.Throughput, 90)]));

    [Fact]
    public void A_row_is_not_the_fastest_because_its_requests_fail() => Assert.DoesNotContain(
        "median",
        Write([Measure(Harm.FailedWrites, 0.9), Measure(Harm.WriteMedian, 1)], [Measure(Harm.WriteMedian, 900)]),
        StringComparison.Ordinal);

    [Fact]
    public void Lower_bounds_are_not_compared() => Assert.StartsWith(
        "In every row, at least 10 to 50 writes are lost per run. No column differs",
        WriteWithRuns(
            runs: 5,
            [Measure(Harm.LostWrites, 10) with { IsLowerBound = true }],
            [Measure(Harm.LostWrites, 50) with { IsLowerBound = true }]),
        StringComparison.Ordinal);

    [Fact]
    public void A_marked_median_is_stated_beside_its_p99() => Assert.Equal(
        "With N = 2, write p99 reaches 300 ms, against 30 ms with N = 3. With N = 2, the median write takes 13 ms.",
        Write(
            [Measure(Harm.WriteMedian, 13) with { Before = 5 }, Measure(Harm.WriteLatency, 300) with { Before = 30 }],
            [Measure(Harm.WriteMedian, 5), Measure(Harm.WriteLatency, 30)]));

    [Fact]
    public void Without_a_baseline_harm_is_said_to_occur_before_the_fault() => Assert.Contains(
        "2% of reads are stale (1.9% before ",
        Write([Measure(Harm.StaleReads, 0.02) with { Before = 0.019 }], []),
        StringComparison.Ordinal);

    [Fact]
    public void Rows_that_share_a_setting_are_named_by_it() => Assert.Equal(
        "With W = 3, 60% to 62% of writes fail, against 0% with R = 1 and W = 1.",
        WriteGrid(row => Measure(Harm.FailedWrites, row % 3 == 2 ? 0.6 + (row / 3 * 0.01) : 0)));

    [Fact]
    public void A_count_includes_the_rows_that_also_fail_without_the_fault() => Assert.StartsWith(
        "With R = 3 and W = 3, 80% of writes fail (at least 5% in every row; "
        + "about as bad without the fault in 7 of 9 rows), against 5% with R = 1 and W = 1.",
        WriteGrid(row => row < 7
            ? Measure(Harm.FailedWrites, 0.05) with { WithoutFaults = Measure(Harm.FailedWrites, 0.05) }
            : Measure(Harm.FailedWrites, row / 10.0)),
        StringComparison.Ordinal);

    private static SweepCell[] ReadCells(string sweep) =>
        [.. SweepCells.Of(ImpactScenario.Read($"sweep: {{ {sweep} }}"))];

    private static ImpactValue Measure(Harm harm, double value) =>
        new(harm) { Value = value, Interval = new(value * 0.9, value * 1.1) };

    private static string Write(params ImpactValue[][] rows) => WriteWithRuns(runs: 3, rows);

    private static string WriteWithRuns(int runs, params ImpactValue[][] rows) =>
        WriteRows(rows.Select((values, row) => CreateRow(Line[row], runs, values)));

    private static string WriteGrid(Func<int, ImpactValue> measure) =>
        WriteRows(Grid.Select((cell, row) => CreateRow(cell, runs: 3, [measure(row)])));

    private static string WriteRows(IEnumerable<ImpactRow> rows)
    {
        var (headline, subhead) = WriteTable(new ImpactTable([.. rows], IsComplete: true));
        return $"{headline} {subhead}".Trim();
    }

    private static (string Headline, string? Subhead) WriteTable(ImpactTable table)
    {
        var names = new CellNames([.. table.Rows.Select(row => row.Cell)]);
        var (answer, remainder) = new HeadlineWriter(table, names).Write(new HeadlineClaims(table, names).Select());
        return (string.Join(' ', answer), remainder.IsEmpty ? null : string.Join(' ', remainder));
    }

    // These rows have no values per seed, so their intervals decide.
    private static ImpactTable Generate(DeterministicRandom random)
    {
        var cells = random.NextBool(0.3) ? Grid : Line[..(2 + random.NextInt32(Line.Length - 1))];
        var runs = Pick(1, 5);
        var varying = ImpactColumns.All.RemoveAll(_ => random.NextBool(0.6));
        return new([.. cells.Select(cell => CreateRow(cell, runs, [.. varying.Select(Draw)]))], IsComplete: true);

        ImpactValue Draw(Harm harm)
        {
            var isShare = harm.IsShare() || harm == Harm.Siblings;
            var size = isShare ? Pick(0, 0, 0, 0.09, 0.1, 0.32) : Pick(10, 11, 23, 50, 300);
            ImpactValue value = harm switch
            {
                Harm.Recovery when random.NextBool(0.3) =>
                    new(harm) { AtLeast = 400, RecoveryLimit = 400, UnrecoveredRuns = runs, Note = "unfinished" },
                Harm.Throughput => Measure(harm, size) with { Before = size * Pick(1, 4) },
                Harm.LostWrites or Harm.Siblings or Harm.Recovery => Measure(harm, size),
                _ => Measure(harm, size) with { Before = size / Pick(1, 4) },
            };
            return random.NextBool(0.2) ? value with { WithoutFaults = value } : value;
        }

        T Pick<T>(params T[] options) => options[random.NextInt32(options.Length)];
    }

    private static ImpactRow CreateRow(SweepCell cell, int runs, ImpactValue[] values) =>
        new(cell, new CellImpact { Runs = runs, CopiedKeys = 7 * runs })
        {
            Values =
            [
                .. ImpactColumns.All.Select(
                    harm => Array.Find(values, one => one.Harm == harm) ?? new ImpactValue(harm) { Value = 0 }),
            ],
        };
}
