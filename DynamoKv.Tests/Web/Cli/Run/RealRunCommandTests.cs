using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Experiments.Conclusions;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Evidence;
using DynamoKv.Web.RealRuns.Processes;
using DynamoKv.Web.Sessions.Recordings;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests 'run --real' with simulated runs in place of the processes.</summary>
public sealed class RealRunCommandTests : IDisposable
{
    private const string Scenario = """
        dynamokv: 1
        name: small
        seed: 1
        until: 300ms
        settle: 0s
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 }, anti_entropy: off }
        workload: { clients: 1, rate: { open: 40/s }, keys: { count: 2 } }
        assert: [ { id: fast, kind: latency, p: 50, max: 1s } ]

        """;

    private const string StrictScenario = """
        dynamokv: 1
        name: strict
        until: 1s
        settle: 1s
        cluster: { nodes: 4, ring: { tokens: 4 }, quorum: { n: 3, r: 2, w: 2, sloppy: false } }
        network: { latency: { dist: exponential, mean: 5ms } }
        workload: { clients: 2, rate: { open: 40/s }, keys: { count: 4, placement: per_seed } }

        """;

    private static readonly RealRunRecord OnSchedule = new(1, 0, 2, 0.3);
    private static readonly RealRunRecord Overloaded = OnSchedule with { LongestStallMs = 900 };

    private readonly RunCommandWorkspace _workspace = new();
    private readonly List<ulong> _executedSeeds = [];
    private readonly List<ScenarioFile> _executedFiles = [];
    private readonly List<int?> _firstPorts = [];

    public void Dispose() => _workspace.Dispose();

    [Fact]
    public async Task A_real_run_names_the_protocol_of_real_nodes_even_if_the_file_does_not()
    {
        var (_, output) = await RunAsync("out", repeat: 1, _ => OnSchedule);

        Assert.Contains("\nProtocol: as real nodes.\n", output, StringComparison.Ordinal);
        Assert.DoesNotContain("--profile", output, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task An_experiment_runs_every_cell_with_the_fixed_placement_and_lists_the_cells()
    {
        var experiment = Scenario.Replace("count: 2", "count: 2, placement: per_seed", StringComparison.Ordinal)
            + "sweep: { cluster.quorum.w: [1, 2] }";

        var (code, output) = await RunAsync("out", repeat: 1, _ => OnSchedule, experiment);

        Assert.Equal(ExitCodes.Success, code);
        Assert.Equal([false, false], _executedFiles.Select(file => file.IsPlacedPerSeed));
        Assert.Contains("'fixed' placement", output, StringComparison.Ordinal);
        Assert.Contains("Available cells: w = 1; w = 2.", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_terminal_the_report_and_the_csv_pair_each_real_row_with_its_simulation()
    {
        var (_, output) = await RunAsync("out", repeat: 1, _ => OnSchedule, StrictScenario);

        Assert.Matches(@"\nall runs +simulated +ruled out ", output);
        Assert.Matches(@"\nall runs +real +none seen (?!.*ruled out)", output);
        Assert.Matches(
            @">Simulated<.*Ruled out.*\n.*>Real<(?!.*Ruled out).*None seen",
            _workspace.ReadAllFiles("out")["report.html"]);
        Assert.Equal(
            [("simulated", "true", "true"), ("real", "false", "false")],
            ReadImpact("out").Select(
                row => (row["source"], row["lost_writes_ruled_out"], row["stale_reads_ruled_out"])));
    }

    [Fact]
    public async Task The_simulated_row_has_the_production_profile_the_fixed_placement_and_the_seeds_that_count()
    {
        var matching = _workspace.WriteScenario("matching.yaml", StrictScenario.Replace(
            ", placement: per_seed", "", StringComparison.Ordinal));
        await RunCommandWorkspace.RunAsync(
            matching, "--profile", "production", "--seed", "2", "--out", _workspace.GetPath("simulated"));

        await RunAsync("out", repeat: 2, seed => seed == 1 ? Overloaded : OnSchedule, StrictScenario);

        var paired = ReadImpact("out")[0];
        Assert.All(Assert.Single(ReadImpact("simulated")), column => Assert.Equal(column.Value, paired[column.Key]));
    }

    [Fact]
    public async Task Overloaded_and_interrupted_runs_are_left_out_and_counted()
    {
        var (_, output) = await RunAsync(
            "out", repeat: 3, seed => seed == 2 ? Overloaded : OnSchedule with { Interrupted = seed == 3 });

        var real = ReadImpact("out")[1];
        Assert.Equal(("1", "1", "1"), (real["runs"], real["overloaded_runs"], real["interrupted_runs"]));
        Assert.Contains("leaves out 1 overloaded run and 1 interrupted run.", output, StringComparison.Ordinal);
        Assert.Equal(["1"], ReadCsv("out", "nodes.csv").Select(row => row["seed"]).Distinct());
    }

    [Fact]
    public async Task Without_a_run_that_counts_the_impact_is_unknown()
    {
        var (_, output) = await RunAsync("out", repeat: 1, _ => Overloaded);

        Assert.Contains($"Conclusion: {PairedConclusion.NoRuns}", output, StringComparison.Ordinal);
        Assert.Equal(["", ""], ReadImpact("out").Select(row => row["failed_writes_share"]));
    }

    [Fact]
    public async Task Every_run_gets_the_first_port()
    {
        await RunAsync("out", repeat: 2, _ => OnSchedule, firstPort: 21_000);

        Assert.Equal([21_000, 21_000], _firstPorts);
    }

    [Fact]
    public async Task A_first_port_that_is_in_use_ends_the_command_before_a_node_starts()
    {
        var port = FreePorts.FindConsecutive(1)[0];
        using var otherProgram = new TcpListener(IPAddress.Loopback, port);
        otherProgram.Start();

        var (code, _, errors) = await RunCommandWorkspace.RunAsync(
            _workspace.WriteScenario("in.yaml", Scenario), "--real", "--first-port", $"{port}");

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains($"port {port} is in use", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_run_keeps_its_full_output_and_is_marked_as_real()
    {
        var (code, _) = await RunAsync("out", repeat: 2, _ => OnSchedule);

        var files = _workspace.ReadAllFiles("out");
        Assert.Equal(ExitCodes.Success, code);
        Assert.All(
            ["history.csv", "log.jsonl", "replay.html", RunRecording.FileName],
            name => Assert.Contains($"runs/small-seed-2/{name}", files.Keys));
        Assert.True((bool)JsonNode.Parse(files["manifest.json"])!["real"]!);
        Assert.All(ReadRecords("out"), record => Assert.Equal(OnSchedule, record.Real));
        Assert.EndsWith(",yes,no,no,1,0,2,0.3\n", files["results.csv"], StringComparison.Ordinal);
        Assert.Contains("Scenario time", files["runs/small-seed-2/latency.svg"], StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task The_failure_rate_counts_only_runs_that_kept_their_schedule()
    {
        var failing = Scenario.Replace("max: 1s", "max: 1us", StringComparison.Ordinal);

        var (code, output) = await RunAsync("out", repeat: 13, seed => seed == 2 ? Overloaded : OnSchedule, failing);

        Assert.Equal(ExitCodes.Failure, code);
        Assert.Matches(@"fast +12 of 12 runs +100% \(75\.75% to 100%\) +1\n", output);
        Assert.Equal(13, _workspace.ReadAllFiles("out").Keys.Count(path => Path.GetFileName(path) == "log.jsonl"));
    }

    [Slow]
    [Fact]
    public async Task An_overloaded_run_is_inconclusive_until_it_is_repeated()
    {
        var (code, output) = await RunAsync("out", repeat: 2, seed => seed == 2 ? Overloaded : OnSchedule);

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains("Overloaded: A timer was late by 900 ms", output, StringComparison.Ordinal);
        Assert.Equal(ExitCodes.Success, (await RunAsync("out", repeat: 2, _ => OnSchedule, resumes: true)).Code);
        Assert.Equal([1, 2, 2], _executedSeeds);
        Assert.Contains(
            "Overloaded.", _workspace.ReadAllFiles("out")["replaced/small-seed-2-1/replay.html"],
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interruption_keeps_the_completed_runs_and_the_partial_run()
    {
        var (code, _) = await RunAsync("out", repeat: 3, seed => OnSchedule with { Interrupted = seed == 2 });

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Equal(
            [(true, false), (null, true)], ReadRecords("out").Select(run => (run.AsExpected, run.Real!.Interrupted)));
        Assert.Contains("runs/small-seed-2/history.csv", _workspace.ReadAllFiles("out").Keys);
    }

    [Fact]
    public async Task A_cluster_that_does_not_start_ends_the_batch_with_its_message()
    {
        var (code, output) = await RunAsync(
            "out", repeat: 3, seed => seed == 1 ? OnSchedule : throw new RealRunException("Node A did not start."));

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains("Node A did not start.", output, StringComparison.Ordinal);
        Assert.Equal([1, 2], _executedSeeds);
        Assert.Single(ReadRecords("out"));
    }

    [Slow]
    [Fact]
    public async Task Real_and_simulated_runs_never_share_a_folder()
    {
        var (real, simulated) = (_workspace.GetPath("real"), _workspace.GetPath("simulated"));
        await RunAsync("real", repeat: 1, _ => OnSchedule);
        await RunCommandWorkspace.RunAsync(_workspace.GetPath("in.yaml"), "--out", simulated, "--seed", "9");

        Func<Task>[] attempts =
        [
            () => RunAsync("simulated", repeat: 1, _ => OnSchedule, resumes: true, firstSeed: 9),
            () => RunCommandWorkspace.RunAsync(_workspace.GetPath("in.yaml"), "--out", real, "--resume"),
            () => RunCommandWorkspace.MergeAsync(real, simulated, "--out", _workspace.GetPath("both")),
            () => RunCommandWorkspace.MergeAsync(real, "--out", simulated),
        ];

        await Assert.AllAsync(attempts, async attempt => Assert.Contains(
            "dynamokv compare", (await Assert.ThrowsAsync<SettingException>(attempt)).Message,
            StringComparison.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Real_runs_with_different_seeds_can_be_merged()
    {
        await RunAsync("one", repeat: 1, _ => OnSchedule);
        await RunAsync("two", repeat: 1, _ => OnSchedule, firstSeed: 2);

        var code = await RunCommandWorkspace.MergeAsync(
            _workspace.GetPath("one"), _workspace.GetPath("two"), "--out", _workspace.GetPath("both"));

        Assert.Equal((ExitCodes.Success, 2), (code, ReadRecords("both").Count));
        Assert.True((bool)JsonNode.Parse(_workspace.ReadAllFiles("both")["manifest.json"])!["real"]!);
    }

    [Fact]
    public async Task Every_problem_of_every_scenario_is_printed_before_anything_starts()
    {
        var (code, _, errors) = await RunCommandWorkspace.RunAsync(
            _workspace.WriteScenario("broken.yaml", "dynamokv: 1\nname: broken\nuntil: soon"),
            _workspace.WriteScenario("triggered.yaml", Scenario + """
                faults:
                  - { id: first, on: { event: hint.stored }, crash: { node: A } }
                  - { id: second, on: { event: hint.stored }, crash: { node: B } }
                """),
            "--real", "--out", _workspace.GetPath("out"));

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.All(
            ["broken.yaml: ", "triggered.yaml: faults.first: ", "triggered.yaml: faults.second: "],
            problem => Assert.Contains(problem, errors, StringComparison.Ordinal));
        Assert.False(Directory.Exists(_workspace.GetPath("out")));
    }

    [Theory]
    [InlineData("Remove --parallel", "--real", "--parallel", "2")]
    [InlineData("requires --real", "--first-port", "21000")]
    [InlineData("from 1024 to 65534", "--real", "--first-port", "80")]
    [InlineData("from 1024 to 65534", "--real", "--first-port", "70000")]
    [InlineData("requires --out", "--real", "--calibrate")]
    [InlineData("calibrated.yaml", "--calibrate", "--shard", "1/2")]
    [InlineData("calibrated.yaml", "--calibrate", "--out", "out", "--resume")]
    public void Conflicting_options_are_refused(string advice, params string[] options) => Assert.Contains(
        advice,
        Assert.Throws<SettingException>(() => CommandLine.ParseArguments(["run", "x.yaml", .. options])).Message,
        StringComparison.Ordinal);

    private IReadOnlyList<RunRecord> ReadRecords(string folder) =>
        ResultsFolder.ReadRecords(_workspace.GetPath(folder));

    private List<Dictionary<string, string>> ReadImpact(string folder) => ReadCsv(folder, "impact.csv");

    private List<Dictionary<string, string>> ReadCsv(string folder, string name)
    {
        var lines = _workspace.ReadAllFiles(folder)[name].TrimEnd().Split('\n');
        return [.. lines[1..].Select(line => lines[0].Split(',').Zip(line.Split(',')).ToDictionary())];
    }

    private async Task<(int Code, string Output)> RunAsync(
        string folder, int repeat, Func<ulong, RealRunRecord> scheduleOf, string scenario = Scenario,
        bool resumes = false, ulong firstSeed = 1, int? firstPort = null)
    {
        using var output = new StringWriter { NewLine = "\n" };
        var arguments = new RunArguments(
            [_workspace.WriteScenario("in.yaml", scenario)], _workspace.GetPath(folder), 1, firstSeed, repeat, (1, 1),
            Cell: null, resumes, new RunOutputOptions(), SweepExperiment.UsualFigures);
        var context =
            new CommandContext { Arguments = [], GetEnvironmentVariable = _ => null, Output = output, Error = output };
        var runner = new ScenarioBatchRunner(arguments with { IsReal = true, FirstPort = firstPort }, context)
        {
            RunReal = (file, seed, port, _, _) =>
            {
                _firstPorts.Add(port);
                _executedSeeds.Add(seed);
                _executedFiles.Add(file);
                return Task.FromResult(Simulate(file, seed, scheduleOf(seed)));
            },
        };
        return (await runner.RunAsync(TestContext.Current.CancellationToken), output.ToString());
    }

    private static RealRunResult Simulate(ScenarioFile file, ulong seed, RealRunRecord schedule)
    {
        using var runner = ScenarioRunner.CreateMeasured(file, seed);
        var (outcome, figures, metrics) = SweepCellRunner.Run(runner, null, TestContext.Current.CancellationToken);
        outcome = outcome with { StopReason = schedule.Interrupted ? RealScenarioRunner.CanceledMessage : null };
        var record = RunRecord.FromOutcome(file.Name, "", outcome, figures).WithMetrics(metrics);
        return new RealRunResult(
            outcome, OverloadRules.Apply(record, file, schedule), [.. runner.Run.Nodes], [.. runner.Run.Log]);
    }
}
