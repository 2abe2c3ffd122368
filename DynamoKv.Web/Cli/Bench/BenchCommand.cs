using System.CommandLine;
using System.Diagnostics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Cli.Bench;

/// <summary>
/// The 'bench' command, which measures the simulator by running scenarios. Each result is the median of three rounds,
/// after one warm-up round.
/// </summary>
internal sealed class BenchCommand : OfflineCommand
{
    private const string ThroughputScenarioYaml = """
        dynamokv: 2
        name: bench-writes
        until: 60s
        cluster: { profile: plain, hints: off, anti_entropy: off, gossip: off, reaping: off }
        workload: { clients: 16, rate: { open: 10000/s },
          keys: { count: 1000 }, mix: { put: 1 }, put: { context: none } }
        """;

    private const string OneMinuteScenarioYaml = """
        dynamokv: 2
        name: bench-minute
        until: 60s
        settle: 1s
        cluster: { profile: plain }
        workload: { clients: 4, rate: { open: 200/s },
          keys: { count: 100, pick: { dist: zipf, s: 1.1 } }, put: { value_bytes: 64 } }
        assert: [ { id: a1, kind: no_lost_acked_writes }, { id: a2, kind: stale_reads, max: 100% } ]
        """;

    private readonly Option<bool> _quickOption =
        CliOptions.CreateFlag("--quick", "Use shorter runs. Suitable as a smoke test, but not for reliable measurements.");

    public BenchCommand()
        : base("bench", "Measure the simulator's performance on this machine.") => Add(_quickOption);

    public override string HelpNotes => """
        The benchmark takes about a minute, and also prints a description of the machine. To benchmark individual
        components, use the DynamoKv.Benchmarks project.

        Exit codes:
          0   The benchmark completed.
          2   An option is invalid.
        """;

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var (rounds, slice, until) = result.GetValue(_quickOption) ? (1, 0.1, 2) : (3, 10, 60);
        await context.Output.WriteLineAsync(MachineInfo.Description, CancellationToken.None);
        var (events, writes) = MeasureThroughput(TimeSpan.FromSeconds(slice), rounds);
        await PrintAsync("Events (one core, no event log)", $"{events:N0} per second");
        await PrintAsync("Full quorum writes (N=3, R=2, W=2, one core, no event log)", $"{writes:N0} per second");
        var minute = ScenarioReader.Require(OneMinuteScenarioYaml) with { Until = TimeSpan.FromSeconds(until) };
        var workload = $"{minute.Until.TotalSeconds:0} simulated seconds at 200 ops/s";
        await PrintAsync($"{workload} (no event log)", $"{MeasureMedianSeconds(rounds, () => RunWithoutEventLog(minute)):0.00} s");
        var withChecks = MeasureMedianSeconds(rounds, () => ScenarioRunner.RunToEnd(minute, minute.Seed));
        await PrintAsync($"{workload} (event log and checks)", $"{withChecks:0.00} s");
        var seeds = 2 * Environment.ProcessorCount;
        var speedup = MeasureSpeedup(minute, seeds, rounds);
        await PrintAsync($"{seeds} seeds on all cores, compared with one core", $"{speedup:0.00} times as fast");
        return ExitCodes.Success;

        Task PrintAsync(string label, FormattableString value) =>
            context.Output.WriteLineAsync(
                $"  {label + ":",-62} {value.ToString(CultureInfo.InvariantCulture)}", CancellationToken.None);
    }

    private static (double Events, double Writes) MeasureThroughput(TimeSpan slice, int rounds)
    {
        using var run = CreateRun(ScenarioReader.Require(ThroughputScenarioYaml));
        var (events, writes) = (0L, 0L);
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(1)));
        var seconds = MeasureMedianSeconds(rounds, () =>
        {
            var (stepsBefore, writesBefore) = (run.Steps, run.Workload.Writes);
            run.RunUntil(run.Now + slice);
            (events, writes) = (run.Steps - stepsBefore, run.Workload.Writes - writesBefore);
        });
        return (events / seconds, writes / seconds);
    }

    private static void RunWithoutEventLog(ScenarioFile file)
    {
        using var run = CreateRun(file);
        run.RunUntil(Instant.After(file.Until));
    }

    private static double MeasureSpeedup(ScenarioFile file, int seeds, int rounds)
    {
        var sequential = MeasureMedianSeconds(rounds, () =>
        {
            for (var seed = 0; seed < seeds; seed++)
            {
                ScenarioRunner.RunToEnd(file, (ulong)seed);
            }
        });
        var parallel = MeasureMedianSeconds(
            rounds, () => Parallel.For(0, seeds, seed => ScenarioRunner.RunToEnd(file, (ulong)seed)));
        return sequential / parallel;
    }

    private static SimulationRun CreateRun(ScenarioFile file) =>
        new(file.ToScenario(), new MemoryStoreFactory(), new RunOptions { IsTracing = false });

    // Every round does the same work, so the durations are comparable.
    private static double MeasureMedianSeconds(int rounds, Action body)
    {
        body();
        var seconds = new double[rounds];
        for (var round = 0; round < rounds; round++)
        {
            var started = Stopwatch.GetTimestamp();
            body();
            seconds[round] = Stopwatch.GetElapsedTime(started).TotalSeconds;
        }

        return seconds.Order().ElementAt(rounds / 2);
    }
}
