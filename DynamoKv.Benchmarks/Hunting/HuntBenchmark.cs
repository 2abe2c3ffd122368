using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Benchmarks.Hunting;

/// <summary>Implements the "hunt" command, which measures the speed, memory use and results of hunts.</summary>
internal static class HuntBenchmark
{
    private const string Usage =
        "Usage: hunt rate [<runs>] | hunt memory [<minutes>] | hunt recall <folder> "
        + "| hunt library [--runs <n>] [<scenario name>...]";

    private const int DefaultRuns = 3_000;
    private const int DefaultMinutes = 10;
    private const int RunsPerWarmUpRun = 5;
    private const double BytesPerMebibyte = 1 << 20;

    // Five nodes and about 100 operations. The default faults keep every disk, so they cannot lose a write.
    private const string Scenario = """
        dynamokv: 2
        name: hunt-benchmark
        until: 5s
        workload: { clients: 4, rate: { open: 20/s }, keys: { count: 5 } }
        assert: [ { id: a1, kind: no_lost_acked_writes } ]
        """;

    private static readonly HuntOptions Options =
        new() { Parallelism = Environment.ProcessorCount, TriesRemedies = false };

    /// <summary>Returns 0 on success, 1 if the measured hunt found a failure, or 2 for invalid arguments.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        var benchmark = arguments switch
        {
            ["rate"] => MeasureRateAsync(DefaultRuns),
            ["rate", var text] when ParseCount(text) is { } runs => MeasureRateAsync(runs),
            ["recall", var folder] when Directory.Exists(folder) => RecallBenchmark.RunAsync(folder),
            ["memory"] => MeasureMemoryAsync(DefaultMinutes),
            ["memory", var text] when ParseCount(text) is { } minutes => MeasureMemoryAsync(minutes),
            ["library", "--runs", var text, .. var names] when ParseCount(text) is { } runs =>
                LibraryHuntBenchmark.RunAsync(names, Options with { Runs = runs }),
            ["library", .. var names] when !names.Contains("--runs") => LibraryHuntBenchmark.RunAsync(names, Options),
            _ => null,
        };
        if (benchmark is null)
        {
            await Console.Error.WriteLineAsync(Usage);
            return 2;
        }

        return await benchmark;
    }

    private static async Task<int> MeasureRateAsync(int runs)
    {
        Console.WriteLine(BenchmarkReport.DescribeMachine());
        await HuntAsync(Options with { Runs = Math.Max(1, runs / RunsPerWarmUpRun), Seed = 1 }, null);
        return Report(await HuntAsync(Options with { Runs = runs }, null));
    }

    private static async Task<int> MeasureMemoryAsync(int minutes)
    {
        Console.WriteLine(BenchmarkReport.DescribeMachine());
        Console.WriteLine("\n| Minute | Runs | Heap after a full collection | Working set |\n|---|---|---|---|");
        var nextMinute = 1;
        var result = await HuntAsync(Options with { Duration = TimeSpan.FromMinutes(minutes) }, progress =>
        {
            if (progress.Elapsed.TotalMinutes >= nextMinute && nextMinute < minutes)
            {
                WriteMemoryRow(nextMinute++, progress.Runs);
            }
        });
        WriteMemoryRow(minutes, result.Coverage.Runs);
        Console.WriteLine();
        return Report(result);
    }

    private static void WriteMemoryRow(int minute, long runs)
    {
        var workingSet = Environment.WorkingSet / BytesPerMebibyte;
        var heap = GC.GetTotalMemory(forceFullCollection: true) / BytesPerMebibyte;
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"| {minute} | {runs:N0} | {heap:N1} MiB | {workingSet:N0} MiB |"));
    }

    private static Task<HuntResult> HuntAsync(HuntOptions options, Action<HuntProgress>? progress) =>
        ScenarioHunt.RunAsync(ScenarioReader.Require(Scenario), options, progress, CancellationToken.None);

    private static int Report(HuntResult result)
    {
        var coverage = result.Coverage;
        var checkedRuns = coverage.Runs - coverage.Assertions.Single().UnknownRuns;
        Console.WriteLine(HuntSummary.Headline(result));
        Console.WriteLine(HuntSummary.DescribeCoverage(coverage));
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture,
            $"{checkedRuns / coverage.Elapsed.TotalSeconds:N0} checked runs per second on {Options.Parallelism} "
            + $"threads, with {(double)coverage.Operations / coverage.Runs:N0} operations per run."));
        return result.Original is null ? 0 : 1;
    }

    private static int? ParseCount(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count > 0 ? count : null;
}
