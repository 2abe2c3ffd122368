// Tests the 'experiment' command with built-in experiments and scenario files.
using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Tests.Experiments.Sweeps;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Experiment;

public sealed class ExperimentCommandTests
{
    [Fact]
    public async Task Experiment_prints_a_table_and_writes_resumable_results()
    {
        using var folder = new TemporaryFolder();
        var output = new StringWriter();

        Assert.Equal(0, await RunAsync(output, "figure-3", "--quick", "--out", folder.Path));
        Assert.Contains("[(Sx,3),(Sy,1),(Sz,1)]", output.ToString(), StringComparison.Ordinal);
        Assert.Contains(": yes (seeds 1; 2 parts;", output.ToString(), StringComparison.Ordinal);

        var parts = Path.Combine(folder.Path, "figure-3.parts.jsonl");
        var (lines, csv) = (File.ReadAllLines(parts), File.ReadAllText(Path.Combine(folder.Path, "figure-3.csv")));
        File.WriteAllText(parts, $"{lines[0]}\n{lines[1][..20]}"); // Simulates a process that was killed mid-write.

        Assert.Equal(0, await RunAsync(new StringWriter(), "figure-3", "--quick", "--out", folder.Path));
        Assert.Equal(csv, File.ReadAllText(Path.Combine(folder.Path, "figure-3.csv")));
        Assert.Equal(lines.Order(), (File.ReadAllLines(parts)).Order());
        Assert.All(["figure-3.json", "figure-3.md"], name => Assert.True(File.Exists(Path.Combine(folder.Path, name)), name));
    }

    [Fact]
    public async Task Runs_the_parameter_sweep_of_a_scenario_file()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "small.yaml");
        File.WriteAllText(file, """
            # A comment of its author.
            dynamokv: 1
            name: small
            summary: "Small."
            until: 1s
            settle: 1s
            workload: { clients: 1, rate: { open: 20/s } }
            assert: [ { id: a1, kind: availability, min: 100%, expect: fail } ]
            sweep: { cluster.quorum.r: [1, 2] }
            """);
        var output = new StringWriter();

        string[] arguments = [file, "--out", folder.Path, "--figure", "put_p50_ms, most_siblings"];
        // The scenario expects this check to fail, but the check passes, so the exit code is 1.
        Assert.Equal(1, await RunAsync(output, arguments));
        Assert.Contains("r = 2", output.ToString(), StringComparison.Ordinal);
        // The scenario file is in the output folder and must not be overwritten.
        Assert.StartsWith("# A comment", File.ReadAllText(file), StringComparison.Ordinal);

        Assert.Equal(
            [
                "impact.csv", "means.csv", "nodes.csv", "periods.csv", "results.csv", "small-means.csv",
                "small-runs.csv", "small-verdicts.csv", "timeline.csv",
            ],
            Directory.GetFiles(folder.Path, "*.csv").Select(Path.GetFileName).Order(StringComparer.Ordinal));
        Assert.Equal(3, File.ReadAllLines(Path.Combine(folder.Path, "small-verdicts.csv")).Length);

        var parts = File.ReadAllText(Path.Combine(folder.Path, "small.parts.jsonl"));
        File.WriteAllText(file, File.ReadAllText(file).Replace("20/s", "21/s", StringComparison.Ordinal));
        Assert.Equal(1, await RunAsync(new StringWriter(), arguments));
        // Results from the previous version of the scenario are archived.
        Assert.Equal(parts, File.ReadAllText(Path.Combine(folder.Path, "small.parts.before-1.jsonl")));
        Assert.Equal(
            [
                "small-1.svg", "small-2.svg", "small-3.svg", "small-most_siblings.svg", "small-put_p50_ms.svg",
                "small-timeline-operations_a_second.svg", "small-timeline-operations_done.svg",
                "small-timeline-stale_reads.svg",
            ],
            Directory.GetFiles(folder.Path, "*.svg").Select(Path.GetFileName).Order(StringComparer.Ordinal));
    }

    [Slow]
    [Fact]
    public async Task Sweep_without_assertions_succeeds()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "two.yaml");
        File.WriteAllText(file, TwoCellSweepScenario.Yaml);
        var output = new StringWriter();

        Assert.Equal(0, await RunAsync(output, file, "--out", folder.Path));

        Assert.Matches($"r = 1 +{ReportText.NothingAsserted} +2 +-", output.ToString());
        Assert.Contains($"\n{ReportText.NothingAsserted} (seeds 42 to 43; ", output.ToString(), StringComparison.Ordinal);
        var markdown = File.ReadAllText(Path.Combine(folder.Path, "two-cells.md"));
        Assert.Contains($"expected result | {ReportText.NothingAsserted} | {ReportText.NothingAsserted} |", markdown, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Increasing_the_trial_count_does_not_reuse_earlier_results()
    {
        using var folder = new TemporaryFolder();

        await RunAsync(new StringWriter(), "ring-shares", "--quick", "--out", folder.Path);
        var output = new StringWriter();
        await RunAsync(output, "ring-shares", "--quick", "--times", "3", "--out", folder.Path);

        var parts = PublishedResults.Find("ring-shares", ExperimentSize.Quick, 3)!.Parts.Length;
        Assert.True(parts > PublishedResults.Find("ring-shares", ExperimentSize.Quick)!.Parts.Length);
        Assert.Equal(parts, File.ReadAllLines(Path.Combine(folder.Path, "ring-shares.parts.jsonl")).Length);
        Assert.Contains($"{parts} parts", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Help_lists_the_available_experiments()
    {
        var output = new StringWriter();

        Assert.Equal(0, await RunAsync(output, "--help"));
        Assert.Contains("pbs-table-4", output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("there-is-none")]
    [InlineData("--fast")]
    [InlineData("--out")]
    [InlineData("--parallel", "0")]
    [InlineData("--times", "101")]
    [InlineData("--times", "many")]
    public async Task Rejects_invalid_experiment_arguments(params string[] arguments) =>
        await Assert.ThrowsAsync<SettingException>(() => RunAsync(new StringWriter(), arguments));

    /// <summary>Regression test: results of the old scenario were reused after the scenario changed.</summary>
    [Slow]
    [Fact]
    public async Task Reruns_the_experiment_when_the_scenario_changes()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "two.yaml");
        string[] arguments = [file, "--out", Path.Combine(folder.Path, "out")];
        File.WriteAllText(file, TwoCellSweepScenario.Yaml);
        await RunAsync(new StringWriter(), arguments);
        var first = File.ReadAllText(Path.Combine(folder.Path, "out", "two-cells-means.csv"));

        File.WriteAllText(file, TwoCellSweepScenario.Yaml.Replace("50/s", "80/s", StringComparison.Ordinal));
        await RunAsync(new StringWriter(), arguments);
        Assert.NotEqual(first, File.ReadAllText(Path.Combine(folder.Path, "out", "two-cells-means.csv")));

        File.WriteAllText(file, TwoCellSweepScenario.Yaml);
        await RunAsync(new StringWriter(), arguments);
        Assert.Equal(first, File.ReadAllText(Path.Combine(folder.Path, "out", "two-cells-means.csv")));
    }

    [Slow]
    [Fact]
    public async Task Staleness_experiment_accepts_a_latency_file()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "My Latencies.csv");
        File.WriteAllText(file, "write_ms,ack_ms,read_ms,reply_ms\n20,1,1,1\n2,1,1,1\n9,2,,\n");
        var output = new StringWriter();

        Assert.Equal(0, await RunAsync(output, "pbs", file, "--quick", "--r", "1", "--w", "1, 2", "--out", folder.Path));
        Assert.Matches(@"N=3 R=1 W=2: .*fresh reads immediately after a write +0\.\d+ +0\.\d+ +0\.\d+ to 0\.\d+ +1000 +yes", output.ToString());
        Assert.Contains("one of the last 2 versions", output.ToString(), StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(folder.Path, "pbs-my-latencies.csv")));
    }

    [Slow]
    [Fact]
    public async Task Staleness_experiment_reports_how_it_read_the_latency_file()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "legs.csv");
        File.WriteAllText(file, "host,out,ack,read,reply\nn1,2000,100,100,100\n");
        var errors = new StringWriter();

        await CliRunner.RunAsync(
            ["experiment", "pbs", file, "--quick", "--n", "1", "--write-column", "out", "--unit", "us"],
            TextWriter.Null,
            errors);

        Assert.Matches(@"(?s)1 for write.*write = 'out'.*Ignored columns: 'host'.*us \(from --unit", errors.ToString());
    }

    [Fact]
    [Limit("Latency file for experiment pbs")]
    public async Task Rejects_a_latency_file_larger_than_128_MiB_before_reading_it()
    {
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "large.csv");
        await using (var file = File.Create(path))
        {
            file.SetLength((128 << 20) + 1);
        }

        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync(new StringWriter(), "pbs", path));

        Assert.Matches("limit of 128 MiB.*random sample", error.Message);
    }

    [Theory]
    [InlineData("--unit .* only to 'experiment pbs <latencies.csv>'", "pbs", "legs.yaml", "--unit", "us")]
    [InlineData("one file.*write, ack, read and reply", "pbs")]
    [InlineData("'nowhere.csv' does not exist", "pbs", "nowhere.csv")]
    [InlineData("--n, --r and --w .*'experiment pbs <latencies.csv>'", "figure-3", "--r", "1")]
    public async Task Staleness_experiment_requires_an_existing_latency_file(string pattern, params string[] arguments) =>
        Assert.Matches(pattern, (await Assert.ThrowsAsync<SettingException>(() => RunAsync(new StringWriter(), arguments))).Message);

    [Fact]
    public async Task Prints_sweep_metrics_without_an_output_folder()
    {
        using var folder = new TemporaryFolder();
        var file = Path.Combine(folder.Path, "small.yaml");
        File.WriteAllText(file, """
            dynamokv: 1
            name: small
            until: 1s
            settle: 1s
            cluster: { nodes: { count: 3 } }
            workload: { clients: 1, rate: { open: 20/s }, mix: { put: 1 } }
            repeat: 2
            sweep: { cluster.quorum.w: [1, 2] }
            """);
        var (output, errors) = (new StringWriter(), new StringWriter());

        await CliRunner.RunAsync(["experiment", file, "--figure", "messages_an_operation,hints_gone_after_ms,load_balance"], output, errors);

        Assert.Matches(@"w = 2 +4 \(4 to 4\) +- +1 \(1 to 1\)", output.ToString());
        Assert.Contains("'--out results'", errors.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unknown_metric_is_rejected_with_the_closest_match() => Assert.Matches(
        "'stale-read'.*Did you mean 'stale_reads'",
        (await Assert.ThrowsAsync<SettingException>(() => RunAsync(new StringWriter(), "x.yaml", "--figure", "stale-read"))).Message);

    private static Task<int> RunAsync(StringWriter output, params string[] arguments) =>
        CliRunner.RunAsync(["experiment", .. arguments], output, TextWriter.Null);
}
