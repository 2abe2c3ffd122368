using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Cli.Run;
using DynamoKv.Web.Cli.Compare;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Calibration;

namespace DynamoKv.Tests.Cli.Compare;

/// <summary>Uses simulated runs that are marked as real, so that the expected comparison is known exactly.</summary>
public sealed class CompareCommandTests : IDisposable
{
    private const string Scenario = """
        dynamokv: 1
        name: small
        until: 1s
        settle: 100ms
        cluster: { nodes: { count: 3 }, ring: { tokens: 4 }, anti_entropy: off, profile: production }
        network: { latency: { dist: exponential, mean: 2ms } }
        workload: { clients: 2, rate: { open: 40/s }, keys: { names: ["<b>\e[2J"] } }
        assert: [ { id: fast, kind: latency, max: 100ms, p: 50 } ]

        """;

    private readonly RunCommandWorkspace _workspace = new();

    private string Real => _workspace.GetPath("real");

    private string Results => Path.Combine(Real, "results.jsonl");

    [Slow]
    [Fact]
    public async Task Scenario_file_is_simulated_with_the_production_profile_and_the_real_seeds()
    {
        await RunAsRealAsync(Scenario, "--seed", "7", "--repeat", "2", "--keep", "all");
        var plain = _workspace.WriteScenario("plain.yaml", Scenario.Replace(", profile: production", ""));

        var (code, output) = await CompareAsync(plain, Real);

        Assert.Equal(0, code);
        Assert.Matches("fast +latency +2 pass +2 pass +agree", output);
        Assert.Matches(@"Put latency, median +(\S+ ms \(.*?\)) +\1 +0% +overlap", output);
        Assert.Contains("the same results on both sides (2 seeds compared)", output);
        Assert.DoesNotContain("Warning", output);
    }

    [Slow]
    [Fact]
    public async Task Disagreement_exits_with_1_and_keys_stay_text_in_both_reports()
    {
        var file = await RunAsRealAsync(Scenario.Replace("mean: 2ms", "mean: 150ms"));
        await File.WriteAllTextAsync(file, Scenario, TestContext.Current.CancellationToken);
        var report = _workspace.GetPath("new/report.html");

        var (code, output) = await CompareAsync(file, Real, "--out", report);

        var html = await File.ReadAllTextAsync(report, TestContext.Current.CancellationToken);
        Assert.Equal(1, code);
        Assert.Matches("fast +latency +pass +fail +DISAGREE", output);
        Assert.Contains("<b>?[2J", output);
        Assert.Contains("&lt;b&gt;", html);
        Assert.DoesNotContain("<b>", html);
        Assert.Equal(4, html.Split("<svg").Length - 1);
    }

    [Slow]
    [Fact]
    public async Task Sweep_cells_are_matched_by_name_and_summarized()
    {
        var file = await RunAsRealAsync(Scenario + "sweep: { cluster.quorum.r: [1, 2, 3] }");
        var simulated = _workspace.GetPath("simulated");
        await RunCommandWorkspace.RunAsync(file, "--out", simulated);
        await File.WriteAllLinesAsync(
            Results, [.. File.ReadLines(Results).Skip(1)], TestContext.Current.CancellationToken);

        var (code, output) = await CompareAsync(simulated, Real);

        Assert.Equal(0, code);
        Assert.Matches(@"small \(r = 3\) +1 of 1 agree +0% / 0% +100% / 100% +(\S+ ms) / \1", output);
        Assert.Contains("has them: small (r = 1).", output);
        Assert.Contains("(1 seed compared)", output);
    }

    [Slow]
    [Fact]
    public async Task An_experiment_without_assertions_is_compared_by_its_metrics_with_the_fixed_placement()
    {
        const string Experiment = """
            dynamokv: 1
            name: placed
            until: 1s
            settle: 100ms
            cluster: { nodes: 5, ring: { tokens: 4 }, quorum: { w: 3, sloppy: false }, profile: production }
            workload: { clients: auto, rate: { open: 100/s }, keys: { count: 10, placement: per_seed } }
            faults: [{ id: down, at: 0s, crash: { node: B } }]
            """;
        var file = await RunAsRealAsync(Experiment.Replace("per_seed", "fixed"));
        _workspace.WriteScenario("real/placed.yaml", Experiment);
        _workspace.WriteScenario("scenario.yaml", Experiment);
        var simulated = _workspace.GetPath("simulated");
        await RunCommandWorkspace.RunAsync(file, "--out", simulated);

        var (_, output) = await CompareAsync(file, Real);
        var (_, unmatched) = await CompareAsync(simulated, Real);

        Assert.Matches(@"Availability +(\S+% \(.*?\)) +\1 +0 points", output);
        Assert.Contains("the same results on both sides", output);
        Assert.Contains("Both sides used the 'fixed' placement", output);
        Assert.Contains("only the metrics were compared", output);
        Assert.DoesNotContain("Warning", output);
        Assert.Contains("Warning: The two sides placed the keys on different nodes", unmatched);
        Assert.DoesNotContain("different versions", unmatched);
    }

    [Fact]
    public async Task Overloaded_run_exits_with_2()
    {
        var file = await RunAsRealAsync(Scenario);
        MarkAsReal("Requests were late.");

        var (code, output) = await CompareAsync(file, Real);

        Assert.Equal(2, code);
        Assert.Contains("Requests were late.", output);
    }

    [Slow]
    [Fact]
    public async Task Calibrated_scenario_is_simulated_and_saved()
    {
        var file = await RunAsRealAsync(Scenario);
        var slow = new NetworkOptions { Client = Latency.Constant(TimeSpan.FromMilliseconds(60)) };
        var builder = new ComparisonBuilder(file, Real, TextWriter.Null)
        {
            Calibrate = (own, _) => Task.FromResult(
                new CalibratedScenario(own with { Network = new NetworkPart { Options = slow } }, ["Measured."])),
        };

        var comparison = Assert.Single((await builder.BuildAsync(TestContext.Current.CancellationToken)).Comparisons);

        Assert.Empty(comparison.Warnings);
        Assert.True(comparison.Metrics.Single(metric => metric.Name == MetricAgreement.GetMedian).Left!.Value > 120);
        Assert.Equal(1, (await CompareAsync(Path.Combine(Real, "calibrated.yaml"), Real)).Code);
    }

    [Theory]
    [InlineData("results.jsonl", "", "contains no runs")]
    [SlowData("results.jsonl", "{}", "Line 1 of")]
    [SlowData("results.jsonl", "\n{\"scenario\":\"sm", "Line 2 of")]
    [SlowData("runs/small-seed-42/history.csv", "a,b\n1,2\n", "history.csv' is damaged")]
    [SlowData("../scenario.yaml", "dynamokv: 1\nname: other", "has none of the scenarios")]
    [SlowData("../scenario.yaml", "nonsense", "scenario.yaml: line 1")]
    public async Task Damaged_or_unrelated_input_is_an_error(string path, string text, string message)
    {
        var file = await RunAsRealAsync(Scenario);
        await File.WriteAllTextAsync(Path.Combine(Real, path), text, TestContext.Current.CancellationToken);

        Assert.Contains(message, await FailAsync(file, Real));
    }

    [Slow]
    [Fact]
    public async Task Invalid_arguments_are_errors()
    {
        var file = await RunAsRealAsync(Scenario);
        var empty = Directory.CreateDirectory(_workspace.GetPath("empty")).FullName;

        Assert.Contains("requires two arguments", await FailAsync(Real));
        Assert.Contains("has no results.jsonl", await FailAsync(file, empty));
        Assert.Contains("neither results nor scenarios", await FailAsync(empty, Real));
        Assert.Contains("does not exist", await FailAsync(_workspace.GetPath("missing"), Real));
        Assert.Contains("a results folder is required", await FailAsync(Real, file));
        Assert.Contains("Specify the scenario file", await FailAsync(Real, Real, "--calibrate"));
        Assert.Contains("ends in .html", await FailAsync(file, Real, "--out", file));
    }

    public void Dispose() => _workspace.Dispose();

    private static async Task<(int Code, string Output)> CompareAsync(params string[] arguments)
    {
        using var output = new StringWriter();
        return (await CliRunner.RunAsync(["compare", .. arguments], output, TextWriter.Null), output.ToString());
    }

    private static async Task<string> FailAsync(params string[] arguments) =>
        (await Assert.ThrowsAsync<SettingException>(() => CompareAsync(arguments))).Message;

    private async Task<string> RunAsRealAsync(string scenario, params string[] options)
    {
        var file = _workspace.WriteScenario("scenario.yaml", scenario);
        await RunCommandWorkspace.RunAsync([file, "--out", Real, .. options]);
        MarkAsReal(overload: null);
        return file;
    }

    private void MarkAsReal(string? overload)
    {
        var schedule = new RealRunRecord(1, 1, 1, null) { OverloadedBecause = overload };
        File.WriteAllLines(
            Results,
            [.. File.ReadLines(Results)
                .Select(line => (RunRecord.FromJsonLine(line)! with { Real = schedule }).ToJsonLine())]);
    }
}
