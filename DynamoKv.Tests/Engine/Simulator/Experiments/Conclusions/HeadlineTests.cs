using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Impact;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Tests that a headline restates its table, and when it names a row.</summary>
[Slow]
public sealed class HeadlineTests
{
    private const string LostDisks = "faults: [ { id: f, at: 1s, for: 1s, crash: { node: [A, B], lose: disk } } ]";

    private static readonly (Harm Harm, string Pattern)[] Phrases =
    [
        (Harm.LostWrites, @"(\S+) (?:write is|writes are) (?:known to be )?lost per run"),
        (Harm.FailedWrites, @"(\S+) of writes fail"),
        (Harm.FailedReads, @"(\S+) of reads fail"),
        (Harm.StaleReads, @"(\S+) of reads are stale"),
        (Harm.WriteMedian, @"the median write takes (?:up to )?(\S+ m?s)"),
        (Harm.WriteLatency, @"write p99 reaches (?:up to )?(\S+ m?s)"),
        (Harm.WriteLatency, @"writes wait up to (\S+ m?s)"),
        (Harm.ReadLatency, @"reads wait up to (\S+ m?s)"),
        (Harm.ReadMedian, @"the median read takes (?:up to )?(\S+ m?s)"),
        (Harm.ReadLatency, @"read p99 reaches (?:up to )?(\S+ m?s)"),
        (Harm.Recovery, @"the replicas are not in sync within (\S+ m?s)"),
    ];

    [Fact]
    public void Each_row_has_one_sentence_that_restates_its_cells_and_only_three_other_measures_are_stated()
    {
        HashSet<Harm> seen = [];
        for (var seed = 0UL; seed < 16; seed++)
        {
            var conclusion = Run(Generate(new DeterministicRandom(seed))).Conclude();
            var rows = conclusion.Table.Rows;
            var marked = ImpactColumns.All.Where(harm => rows.Any(row => row[harm].IsMarked)).ToList();

            string[] sentences = marked.Count == 0 ? [] : conclusion.Headline.Split(". ");

            Assert.Distinct(sentences.Select(sentence => sentence.Split(',')[0]));
            var stated = sentences.SelectMany(Parse).ToList();
            Assert.All(stated, clause => Assert.Contains(
                clause.Amount,
                rows.Where(row => clause.W is null || row.Cell.File.Cluster.Node.Quorum.W == clause.W)
                    .Select(row => row[clause.Harm]).Select(value => value.Format(value.Magnitude ?? 0))));
            var columns = stated.Select(clause => clause.Harm).ToHashSet();
            Harm[] always = [Harm.LostWrites, Harm.Recovery];
            Assert.Equal(always.Intersect(marked), always.Intersect(columns));
            Assert.InRange(
                columns.Except(always).Count(), Math.Min(3, marked.Except(always).Count(harm => !harm.IsMedian())), 3);
            Assert.All(
                from row in rows from p99 in ImpactColumns.All where p99.GetMedian() is not null select (row, p99),
                cell => Assert.False(cell.row[cell.p99].Value < cell.row[cell.p99.GetMedian()!.Value].Value));
            seen.UnionWith(columns);
        }

        Assert.InRange(seen.Count, 5, Phrases.Length);
    }

    [Fact]
    public void Lost_data_and_an_unfinished_recovery_are_stated_beside_three_other_measures() => Assert.Matches(
        @"^\S+ writes are lost per run, \S+ of writes fail, \S+ of reads fail, \S+ of reads are stale, "
        + @"and the replicas are not in sync within 1 s\.$",
        Run(Cluster("n: 2, r: 1, w: 1", "profile: plain"), LostDisks, "settle: 0s").Conclude().Headline);

    [Fact]
    public void Rows_with_the_same_number_of_unfinished_recoveries_state_it_exactly() => Assert.Contains(
        "the replicas are not in sync within 1 s in 3 of 3 runs",
        Run(
            Cluster("n: 2, r: 1, w: 1", "profile: plain"), LostDisks, "settle: 0s", "repeat: 3",
            "sweep: { cluster.quorum.r: [1, 2] }").Conclude().Headline);

    [Fact]
    public void A_gray_cell_is_on_the_second_line_with_its_own_baseline()
    {
        var conclusion = ConcludeWithBaseline(
            Cluster("n: 3, r: 1, w: 3", "service: { time: 10ms, queue: 5 }"), Crash, "repeat: 2",
            Workload(keys: 100, "rate: { open: 20/s }, mix: { put: 1 }"),
            "sweep: { workload.rate.open: [20/s, 900/s] }");

        var (red, gray) = (conclusion.Table.Rows[0][Harm.FailedWrites], conclusion.Table.Rows[1][Harm.FailedWrites]);
        Assert.StartsWith($"With a load of 20 per second, {red.Amount} of writes fail", conclusion.Headline);
        Assert.StartsWith(
            $"With a load of 900 per second, {gray.Amount} of writes fail ({gray.BaselineText} without the fault)",
            conclusion.Subhead);
    }

    [Fact]
    public void Lost_data_states_its_baseline_only_if_that_is_above_zero()
    {
        var usual = ConcludeWithBaseline(
            Cluster("n: 3, r: 2, w: 2", "versions: { mode: last_write_wins }"), "repeat: 2",
            Workload(keys: 2, "rate: { open: 100/s }, put: { modify: add_to_set }"), "network: { latency: 10ms }",
            "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: 1us } } ]");
        var caused = ConcludeWithBaseline(Cluster("n: 1, r: 1, w: 1"), LostDisks, "repeat: 2");

        var lost = usual.Table.Rows[0][Harm.LostWrites];
        Assert.StartsWith(
            $"{lost.Amount} writes are lost per run ({lost.BaselineText} without the fault)", usual.Headline);
        Assert.Contains(" writes are lost per run, ", caused.Headline);
    }

    [Fact]
    public void A_row_that_loses_most_does_not_hide_that_others_lose_writes_too() => Assert.Matches(
        @"^With N = 1, \S+ writes are lost per run \(writes are lost in 2 of 3 rows\)",
        Run(Cluster("n: 1, r: 1, w: 1"), LostDisks, "sweep: { cluster.quorum.n: [1, 2, 5] }").Conclude().Headline);

    [Fact]
    public void A_median_is_stated_with_its_value_before_the_fault()
    {
        // The period has too few requests for a p99.
        var conclusion = Run("repeat: 1", "faults: [ { id: f, at: 1s, for: 1500ms, link: { delay: 30ms } } ]")
            .Conclude();

        var median = conclusion.Table.Rows[0][Harm.WriteMedian];
        Assert.Contains(
            $"median write takes {median.Amount} ({median.Format(median.Before!.Value)} before the fault)",
            conclusion.Headline);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void A_row_is_named_if_it_differs_or_if_there_are_too_few_seeds_to_tell(int seeds) => Assert.StartsWith(
        "With W = 3, ", Run(Crash, $"repeat: {seeds}", "sweep: { cluster.quorum.w: [1, 2, 3] }").Conclude().Headline);

    [Fact]
    public void Rows_that_do_not_differ_in_a_column_are_not_singled_out() => Assert.StartsWith(
        "In every row, ",
        Run(Cluster("n: 3, r: 1, w: 3"), Crash, "sweep: { cluster.quorum.r: [1, 2] }").Conclude().Headline);

    [Fact]
    public void At_most_3_of_20_trials_name_one_of_five_equivalent_nodes()
    {
        var trials = Enumerable.Range(0, 20).Select(trial => Run(
            $"seed: {1 + (100 * trial)}", "until: 1s", "settle: 0s",
            "cluster: { quorum: { w: 3, sloppy: false }, ring: { tokens: 4 }, timeout: 200ms }",
            Workload(keys: 5, "rate: { open: 40/s }"),
            "faults: [ { id: f, at: 200ms, for: 500ms, crash: { node: A } } ]",
            "sweep: { faults.f.crash.node: [A, B, C, D, E] }").Conclude()).ToList();

        var unnamed = trials.FindAll(trial => !trial.Headline.Contains("With ", StringComparison.Ordinal));
        Assert.InRange(unnamed.Count, 17, 20);
        Assert.InRange(trials.Count(trial => RowNaming.IsAllowed(trial.Table.Rows, Harm.FailedWrites, 1)), 0, 3);
        Assert.All(unnamed, trial => Assert.Matches(
            @"^In (every row|\d of 5 rows), up to \S+ of writes fail", trial.Headline));
    }

    private static IEnumerable<(int? W, Harm Harm, string Amount)> Parse(string sentence)
    {
        var row = Regex.Match(sentence, @"^(?:With W = (\d)|In every row), ");
        Assert.True(row.Success, sentence);
        int? w = row.Groups[1].Success ? row.Groups[1].Value[0] - '0' : null;
        return from phrase in Phrases
               from match in Regex.Matches(sentence, phrase.Pattern)
               select (w, phrase.Harm, match.Groups[1].Value);
    }

    private static string[] Generate(DeterministicRandom random)
    {
        string Pick(params string[] options) => options[random.NextInt32(options.Length)];
        string Fault() => Pick(
            "crash: { node: [A, B], lose: disk }", "partition: { groups: [[A, B], [C, D, E]] }",
            "link: { delay: 20ms }", "clock: { node: C, offset: -5s }");

        return
        [
            "until: 2s", "repeat: 1", $"settle: {Pick("0s", "2s")}", "sweep: { cluster.quorum.w: [1, 2] }",
            Cluster("n: 3, r: 2, w: 2", Pick("profile: production", "versions: { mode: last_write_wins }")),
            Workload(keys: 100, "rate: { open: 400/s }, mix: { get: 0.45, put: 0.45, delete: 0.1 }"),
            $"faults: [ {{ id: a, at: 700ms, for: 700ms, {Fault()} }}, "
                + $"{{ id: b, at: 1600ms, for: 300ms, {Fault()} }} ]",
        ];
    }
}
