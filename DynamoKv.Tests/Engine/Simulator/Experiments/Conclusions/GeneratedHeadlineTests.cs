using CsCheck;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Experiments.Impact;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests the headlines of tables whose values are given or generated, instead of simulated.</summary>
public sealed class GeneratedHeadlineTests
{
    private const int Tables = 500;

    private static readonly SweepCell[] Cells =
        [.. SweepCells.Of(ImpactScenario.Read("sweep: { cluster.quorum.n: [2, 3, 4, 5] }"))];

    [Theory]
    [InlineData(nameof(Harm.FailedWrites), "writes fail")]
    [InlineData(nameof(Harm.FailedReads), "reads fail")]
    [InlineData(nameof(Harm.StaleReads), "reads are stale")]
    public void A_stated_share_covers_every_red_row_by_name_or_by_count(string column, string words)
    {
        var harm = Enum.Parse<Harm>(column);
        var namedAndCounted = 0;
        Gen.ULong.ForAll(
            seed =>
            {
                var table = Generate(new DeterministicRandom(seed));
                var red = table.Rows.Where(row => row[harm].IsRed).ToList();
                if (red.Count == 0)
                {
                    return;
                }

                // Red shares come first among the three measures, so they are always stated.
                var sentence = Assert.Single(
                    Write(table).Split(". "), one => one.Contains($"of {words}", StringComparison.Ordinal));
                var rows = red.Count == table.Rows.Length ? "every row" : $"{red.Count} of {table.Rows.Length} rows";
                if (!sentence.StartsWith("With ", StringComparison.Ordinal))
                {
                    Assert.StartsWith($"In {rows}, ", sentence);
                }
                else if (red is [var only])
                {
                    Assert.StartsWith($"With N = {only.Cell.File.Cluster.Node.Quorum.N}, ", sentence);
                }
                else
                {
                    Assert.Contains($"of {words} ({words} in {rows})", sentence);
                    namedAndCounted++;
                }
            },
            Tables);

        Assert.InRange(namedAndCounted, 1, int.MaxValue);
    }

    [Fact]
    public void A_stated_median_has_its_earlier_value_and_a_row_that_its_p99_does_not_name() => Gen.ULong.ForAll(
        seed => Assert.All(Write(Generate(new DeterministicRandom(seed))).Split(". "), sentence =>
        {
            Assert.DoesNotMatch(@"median \w+ takes (up to )?\d+ ms(?! \(\d+ ms before )", sentence);
            Assert.DoesNotMatch(@"^With .*median (\w+) takes.* \1 p99", sentence);
        }),
        Tables);

    [Fact]
    public void The_unmarked_slowest_median_is_stated_and_both_have_their_earlier_values() => Assert.Matches(
        @"^With N = 3, the median write takes 23 ms \(17 ms before .*\)\. "
        + @"With N = 2, the median write takes 13 ms \(5 ms before .*\)\.$",
        Write([Latency(Harm.WriteMedian, 5, 13)], [Latency(Harm.WriteMedian, 17, 23)]));

    [Fact]
    public void A_p99_that_names_the_row_replaces_its_median_and_the_unmarked_one() => Assert.Equal(
        "With N = 2, write p99 reaches 300 ms.",
        Write(
            [Latency(Harm.WriteMedian, 5, 13), Latency(Harm.WriteLatency, 30, 300)],
            [Latency(Harm.WriteMedian, 17, 23), Latency(Harm.WriteLatency, 30, 40)]));

    [Fact]
    public void An_omitted_median_leaves_its_place_to_one_that_names_another_row() => Assert.Contains(
        "With N = 3, the median read takes 50 ms",
        Write(
            [Latency(Harm.WriteMedian, 5, 50), Latency(Harm.WriteLatency, 30, 300), Latency(Harm.ReadLatency, 30, 300)],
            [Latency(Harm.ReadMedian, 5, 50)]));

    [Fact]
    public void A_gray_p99_does_not_replace_a_red_median()
    {
        var p99 = Latency(Harm.WriteLatency, 30, 300);

        Assert.StartsWith(
            "With N = 2, the median write takes 50 ms",
            Write([Latency(Harm.WriteMedian, 5, 50), p99 with { WithoutFaults = p99 }], []));
    }

    private static ImpactValue Latency(Harm harm, double before, double value) =>
        new(harm) { Before = before, Value = value };

    private static string Write(ImpactValue[] first, ImpactValue[] second) =>
        Write(new ImpactTable([CreateRow(0, runs: 1, first), CreateRow(1, runs: 1, second)], IsComplete: true));

    private static string Write(ImpactTable table) =>
        new HeadlineWriter(table, new CellNames([.. table.Rows.Select(row => row.Cell)]))
            .Write(HeadlineClaims.Select(table)).Headline;

    // With 5 runs, the rows are named only if their intervals do not overlap.
    private static ImpactTable Generate(DeterministicRandom random)
    {
        var (count, runs) = (2 + random.NextInt32(Cells.Length - 1), random.NextBool(0.5) ? 1 : 5);
        var rows = Enumerable.Range(0, count)
            .Select(row => CreateRow(row, runs, [.. ImpactColumns.OverTime.Select(GenerateValue)]));
        return new ImpactTable([.. rows], IsComplete: true);

        ImpactValue GenerateValue(Harm harm)
        {
            double[] sizes = harm.IsShare() ? [0, 0, 0, 0.0005, 0.09, 0.18, 0.32] : [10, 13, 23, 50, 300];
            var size = sizes[random.NextInt32(sizes.Length)];
            var value = new ImpactValue(harm)
            {
                Value = size,
                Interval = new(size * 0.6, size * 1.4),
                Before = harm.IsShare() ? 0 : 5 + random.NextInt32(30),
            };
            return random.NextBool(0.2) ? value with { WithoutFaults = value } : value;
        }
    }

    private static ImpactRow CreateRow(int cell, int runs, ImpactValue[] values) =>
        new(Cells[cell], new CellImpact { Runs = runs })
        {
            Values =
            [
                .. ImpactColumns.All.Select(
                    harm => Array.Find(values, one => one.Harm == harm) ?? new ImpactValue(harm) { Value = 0 }),
            ],
        };
}
