using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Experiments.Impact.ImpactScenario;

namespace DynamoKv.Tests.Experiments.Impact;

/// <summary>Tests that long waits are marked even if they leave too few requests for a p99.</summary>
[Slow]
public sealed class WaitingHarmTests
{
    private const string ClosedLoop = "workload: { clients: 4, rate: { closed: true, think: 20ms }, keys: { count: 100 } }";
    private const string Network = "network: { latency: { dist: exponential, mean: 2ms } }";

    [Fact]
    public void A_stall_shows_its_longest_wait_and_its_throughput_but_keeps_the_files_p99()
    {
        var results = Run(ClosedLoop, Network, "until: 7s", "faults: [ { id: f, at: 2s, for: 4s, pause: { node: C } } ]");
        var (conclusion, csv) = (results.Conclude()!, ReadCsv(results)[0]);
        var row = conclusion.Table.Rows[0];

        Assert.Equal("up to 4 s", new ImpactCell(row, Harm.WriteLatency).Lines[0].Text);
        Assert.True(row[Harm.WriteLatency].IsMarked && row[Harm.Throughput].IsMarked);
        Assert.Contains("throughput falls to", conclusion.Headline, StringComparison.Ordinal);
        Assert.InRange(double.Parse(csv["put_longest_wait_ms"], CultureInfo.InvariantCulture), 3_900, 4_100);
        Assert.InRange(double.Parse(csv["put_p99_ms"], CultureInfo.InvariantCulture), 1, 200);
    }

    [Fact]
    public void Clients_that_stop_early_do_not_lower_the_throughput() => Assert.False(Run(
        "workload: { clients: 4, rate: { closed: true, think: 20ms }, start: 500ms, stop: 2200ms }", Network,
        "faults: [ { id: f, at: 1s, for: 1s, clock: { node: C, offset: 1ms } } ]").Reports[0].Impact![Harm.Throughput].IsMarked);

    [Fact]
    public void A_fault_is_marked_if_five_requests_and_five_percent_wait_ten_times_the_earlier_p99()
    {
        string[] faults = ["pause: { node: C }", "pause: { node: [A, B] }", "slow: { node: C, by: 300ms }", "link: { to: C, delay: 400ms }"];
        var checkedCount = 0;
        foreach (var seed in Enumerable.Range(1, 40))
        {
            var fields = Generate(seed, faults, out var seconds);
            var row = Run(fields).Reports[0].Impact!;
            var waits = ListWaits(Read(fields), seconds);
            var earlier = waits[false].Order().ToList();
            var slow = waits[true].Count(wait => wait >= 10 * earlier[(int)Math.Ceiling(0.99 * earlier.Count) - 1]);
            if (slow >= 5 && slow >= 0.05 * waits[true].Count())
            {
                checkedCount++;
                Harm[] columns = [Harm.WriteLatency, Harm.ReadLatency, Harm.FailedWrites, Harm.FailedReads];
                Assert.True(columns.Any(harm => row[harm].IsMarked), Write(fields));
            }
        }

        Assert.InRange(checkedCount, 15, 40);
    }

    [Fact]
    public void At_most_one_percent_of_harmless_faults_gain_a_mark()
    {
        string[] faults = ["clock: { node: C, offset: 1ms }", "link: { to: C, delay: 10us }"];

        var marked = Enumerable.Range(1, 200).Select(seed => Run(Generate(seed, faults, out _)).Reports[0].Impact!)
            .Count(row => row[Harm.Throughput].IsMarked || row.Values.Any(value => value is { LongestWait: not null, IsMarked: true }));

        Assert.InRange(marked, 0, 2);
    }

    // The fault starts at 2 s.
    private static string[] Generate(int seed, string[] faults, out double seconds)
    {
        var random = new DeterministicRandom((ulong)seed);
        seconds = Pick(0.2, 0.5, 1, 2);
        return
        [
            $"seed: {seed}", $"repeat: {Pick(1, 2)}", "until: 4500ms", "settle: 100ms",
            Pick(Network, "network: { latency: { dist: lognormal, median: 2ms, sigma: 1 } }"),
            Pick(ClosedLoop, Workload(keys: 100, "rate: { open: 40/s }"), Workload(keys: 100, "rate: { open: 100/s }")),
            FormattableString.Invariant($"faults: [ {{ id: f, at: 2s, for: {seconds}s, {Pick(faults)} }} ]"),
        ];

        T Pick<T>(params T[] options) => options[random.NextInt32(options.Length)];
    }

    // Returns the waits of the successful requests that ended before the fault (false), or began during it (true).
    private static ILookup<bool, double> ListWaits(ScenarioFile file, double seconds) => (
        from seed in Enumerable.Range(0, file.Repeat)
        from operation in ScenarioRunner.RunToEnd(file, file.Seed + (ulong)seed).History.Operations
        let start = operation.IntendedAt.SinceStart.TotalSeconds
        let wait = operation.Wait?.TotalSeconds ?? 0
        where start + wait < 2 || (start >= 2 && start < 2 + seconds)
        select (IsDuring: start >= 2, Wait: wait)).ToLookup(one => one.IsDuring, one => one.Wait);
}
