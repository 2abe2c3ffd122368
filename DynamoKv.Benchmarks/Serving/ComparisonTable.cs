// Compares two systems by measuring them in alternating rounds.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>
/// A named system under test and the function that measures one round. Each subject gets the full warm-up only once,
/// even if it appears in several rows.
/// </summary>
/// <param name="Name">The name in the results.</param>
/// <param name="Nodes">The nodes that must be warm before a measurement. Empty for another kind of server.</param>
/// <param name="RunRoundAsync">Applies the load for a duration.</param>
internal sealed record BenchmarkSubject(
    string Name, IReadOnlyList<RealNode> Nodes, Func<TimeSpan, Task<LoadRoundResult>> RunRoundAsync);

/// <summary>The throughput ratios that a comparison is checked against.</summary>
/// <param name="Target">The desired ratio.</param>
/// <param name="Minimum">The minimum acceptable ratio.</param>
internal sealed record RatioGoal(double Target, double Minimum);

/// <summary>
/// Measures two systems in alternating rounds, so that background load affects both equally, and prints the results as
/// a Markdown table.
/// </summary>
internal sealed class ComparisonTable(TextWriter writer, int rounds, TimeSpan roundDuration, ClusterWarmUp warmUp)
{
    private readonly List<string> _rowsBelowMinimum = [];
    private readonly HashSet<BenchmarkSubject> _warmedUpSubjects = [];
    private readonly Func<double>? _getCpuStealFraction = OperatingSystem.IsLinux() ? ProcessCpuUsage.StartMeasuringSteal() : null;
    private bool _hasRows;

    /// <summary>Writes the machine description, the rounds and the load average.</summary>
    public void WriteIntroduction(bool hasRounds)
    {
        writer.WriteLine(BenchmarkReport.DescribeMachine());
        var seconds = $"{roundDuration.TotalSeconds:0.#} s";
        writer.WriteLine((hasRounds ? $"{rounds} alternating rounds of {seconds} per system or load. " : "")
            + $"Initial load average: {ReadLoadAverage()}");
    }

    /// <summary>Repeats the header before the next row, because other output has interrupted the table.</summary>
    public void StartNewTable() => _hasRows = false;

    /// <summary>Lists the results that are below their minimum. Returns true if there are none.</summary>
    public bool WriteSummary()
    {
        writer.WriteLine();
        if (_getCpuStealFraction?.Invoke() is > 0 and var share)
        {
            writer.WriteLine(string.Create(CultureInfo.InvariantCulture, $"CPU steal time (time used by other virtual machines): {share:0%}."));
        }

        writer.WriteLine(_rowsBelowMinimum.Count == 0
            ? "No result is below its required minimum."
            : $"Results below the required minimum: {string.Join("; ", _rowsBelowMinimum)}.");
        return _rowsBelowMinimum.Count == 0;
    }

    /// <summary>Measures both systems and writes a row with the ratio of their throughputs.</summary>
    public async Task MeasureRowAsync(string row, BenchmarkSubject subject, BenchmarkSubject baseline, RatioGoal? goal)
    {
        var (subjectRounds, baselineRounds) = await RunAlternatingRoundsAsync(row, subject, baseline);
        var ratios = subjectRounds.Zip(baselineRounds, (left, right) => left.Throughput / right.Throughput).Order().ToList();
        var ratio = ratios[ratios.Count / 2];
        if (ratio < goal?.Minimum)
        {
            _rowsBelowMinimum.Add(row);
        }

        var verdict = goal is null ? "" : ratio >= goal.Target ? "target met" : ratio >= goal.Minimum ? "above minimum" : "BELOW MINIMUM";
        WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"| {row} | {FormatRounds(subject, subjectRounds)} | {FormatRounds(baseline, baselineRounds)} | {ratio:0.00} ({ratios[0]:0.00} "
            + $"to {ratios[^1]:0.00}) | {goal?.Target:0.##} | {goal?.Minimum:0.##} | {verdict} |"));
    }

    /// <summary>Writes a row for a result that the caller measured and evaluated.</summary>
    public void WriteRow(string row, string result, string target, bool meetsTarget, bool meetsMinimum = true)
    {
        if (!meetsMinimum)
        {
            _rowsBelowMinimum.Add(row);
        }

        var verdict = meetsTarget ? "target met" : meetsMinimum ? "target missed" : "BELOW MINIMUM";
        WriteLine($"| {row} | {result} | | | {target} | | {verdict} |");
    }

    /// <summary>Writes a row for a result that has no target.</summary>
    public void WriteRow(string row, string result) => WriteLine($"| {row} | {result} | | | | | |");

    /// <summary>Measures one system and writes a row without a target.</summary>
    public async Task MeasureRowAsync(string row, BenchmarkSubject subject) => WriteRow(row, FormatRounds(subject, await RunRoundsAsync(row, subject)));

    /// <summary>Measures one system and evaluates the result against an absolute target.</summary>
    public async Task MeasureRowAsync(string row, BenchmarkSubject subject, Func<LoadRoundResult, (string Text, bool MeetsTarget, bool MeetsMinimum)> evaluate, string target)
    {
        var (text, meetsTarget, meetsMinimum) = evaluate(LoadRoundResult.GetMedianByThroughput(await RunRoundsAsync(row, subject)));
        WriteRow(row, text, target, meetsTarget, meetsMinimum);
    }

    /// <summary>Writes a row with the 99th percentile latency of a system that runs at a fixed request rate.</summary>
    /// <param name="control">
    /// A baseline that shows the tail latency caused by the machine and the load generator.
    /// </param>
    public async Task MeasureTailLatencyAsync(string row, BenchmarkSubject subject, BenchmarkSubject control, double maxMilliseconds)
    {
        var (subjectRounds, baselineRounds) = await RunAlternatingRoundsAsync(row, subject, control);
        var (tail, text) = SummarizeTailLatency(subjectRounds);
        var verdict = tail < maxMilliseconds ? "target met" : "target missed";
        WriteLine($"| {row} | {text} | {control.Name}: {SummarizeTailLatency(baselineRounds).Text} | | "
            + $"< {maxMilliseconds} ms | | {verdict} |");
    }

    private void WriteLine(string row)
    {
        if (!_hasRows)
        {
            _hasRows = true;
            writer.WriteLine();
            writer.WriteLine("| Benchmark | Measured | Baseline | Median ratio (range) | Target | Minimum | Result |");
            writer.WriteLine("|---|---|---|---|---|---|---|");
        }

        writer.WriteLine(row);
    }

    private static (double Milliseconds, string Text) SummarizeTailLatency(List<LoadRoundResult> rounds)
    {
        var sorted = rounds.OrderBy(GetP99).ToList();
        var median = sorted[sorted.Count / 2];
        return (GetP99(median), string.Create(
            CultureInfo.InvariantCulture,
            $"{GetP99(median):0.0} ms ({GetP99(sorted[0]):0.0} to {GetP99(sorted[^1]):0.0}) at {median.Throughput:N0}/s, p50 {median.GetLatencyMilliseconds(0.5):0.0} ms"));

        static double GetP99(LoadRoundResult round) => round.GetLatencyMilliseconds(0.99);
    }

    private async Task<(List<LoadRoundResult> SubjectRounds, List<LoadRoundResult> BaselineRounds)> RunAlternatingRoundsAsync(
        string row, BenchmarkSubject subject, BenchmarkSubject baseline)
    {
        await WarmUpAsync(row, subject);
        await WarmUpAsync(row, baseline);
        var (subjectRounds, baselineRounds) = (new List<LoadRoundResult>(), new List<LoadRoundResult>());
        for (var round = 0; round < rounds; round++)
        {
            subjectRounds.Add(await subject.RunRoundAsync(roundDuration));
            baselineRounds.Add(await baseline.RunRoundAsync(roundDuration));
        }

        return (subjectRounds, baselineRounds);
    }

    private async Task<List<LoadRoundResult>> RunRoundsAsync(string row, BenchmarkSubject subject)
    {
        await WarmUpAsync(row, subject);
        var results = new List<LoadRoundResult>();
        for (var round = 0; round < rounds; round++)
        {
            results.Add(await subject.RunRoundAsync(roundDuration));
        }

        return results;
    }

    private Task WarmUpAsync(string row, BenchmarkSubject subject) => _warmedUpSubjects.Add(subject)
        ? warmUp.RunAsync(subject.Name, row, subject.Nodes, subject.RunRoundAsync)
        : subject.RunRoundAsync(roundDuration);

    private static string FormatRounds(BenchmarkSubject subject, List<LoadRoundResult> rounds)
    {
        var median = LoadRoundResult.GetMedianByThroughput(rounds);
        var failed = rounds.Sum(round => round.Failed);
        var tail = median.LatenciesMicroseconds.Length == 0 ? ""
            : string.Create(CultureInfo.InvariantCulture, $", p50 {median.GetLatencyMilliseconds(0.5):0.0} ms, p99 {median.GetLatencyMilliseconds(0.99):0.0} ms");
        var work = median.CpuSeconds is not { } seconds ? ""
            : string.Create(CultureInfo.InvariantCulture, $", {1e6 * seconds / median.Succeeded:0.0} us of CPU time per operation");
        var longest = failed > 0 ? $", {failed} failed, the slowest response took {rounds.Max(round => round.GetLatencyMilliseconds(1)):0} ms" : "";
        return string.Create(CultureInfo.InvariantCulture, $"{subject.Name}: {median.Throughput:N0}/s{tail}{work}{longest}");
    }

    private static string ReadLoadAverage() => File.Exists("/proc/loadavg") ? File.ReadAllText("/proc/loadavg").Split(' ')[0] : "unknown";
}
