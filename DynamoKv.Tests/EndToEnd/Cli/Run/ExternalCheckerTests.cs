// Tests that an independent Python script reaches the same verdicts from the exported run data.
using System.Diagnostics;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Tests.Cli.Run;

public sealed class ExternalCheckerTests : IDisposable
{
    private const string ScenarioYaml = """
        dynamokv: 1
        name: judged-twice
        summary: "Retries, deletes, an outage and stale reads."
        until: 5s
        settle: 1s
        cluster: { quorum: { n: 3, r: 1, w: 1, sloppy: false }, hints: off, read_repair: off }
        network: { latency: { dist: exponential, mean: 8ms } }
        workload: { clients: 4, rate: { open: 120/s }, keys: { count: 12 }, mix: { get: 0.6, put: 0.3, delete: 0.1 }, retry: { max: 1, timeout: 60ms } }
        faults: [ { id: cut, at: 1s, for: 2s, partition: { groups: [[A, B, C], [D, E]] } } ]
        """;

    private readonly RunCommandWorkspace _folder = new();

    public void Dispose() => _folder.Dispose();

    /// <summary>
    /// The limits are just above and below the measured values, so a difference of one operation changes the verdict.
    /// </summary>
    [Fact]
    public async Task Python_checker_agrees_with_the_built_in_checkers()
    {
        Requires.Program("python3");
        using var runner = new ScenarioRunner(ScenarioReader.Require(ScenarioYaml), 42, new MemoryStoreFactory());
        while (!runner.IsFinished)
        {
            runner.Advance(TimeSpan.FromSeconds(1));
        }

        var metrics = RunMetrics.Of(runner.Evaluate().History);
        var (all, half) = (metrics.Done + metrics.Failed + metrics.Unknown, 0.5);
        Assert.True(metrics.Stale > 0 && metrics.Done < all && metrics.Attempts > all, $"{metrics}");
        string[] assertions =
        [
            FormatAssertion("availability", $"min: {FormatFraction((metrics.Done - half) / all)}"),
            FormatAssertion("availability", $"min: {FormatFraction((metrics.Done + half) / all)}"),
            FormatAssertion("stale_reads", $"max: {FormatFraction((metrics.Stale + half) / metrics.Reads)}"),
            FormatAssertion("stale_reads", $"max: {FormatFraction((metrics.Stale - half) / metrics.Reads)}"),
            FormatAssertion("latency", $"op: get, p: 99, max: {ToMicroseconds(metrics.GetP99)}us"),
            FormatAssertion("latency", $"op: get, p: 99, max: {ToMicroseconds(metrics.GetP99) - 1}us"),
            FormatAssertion("availability", "op: put, min: 99%, window: [1s, 3s]"),
            FormatAssertion("stale_reads", "max: 10%, window: [9s, 10s]"),
            FormatAssertion("latency", "op: delete, p: 50, max: 20ms"),
        ];
        var scenario = _folder.WriteScenario("twice.yaml", $"{ScenarioYaml}\nassert:\n{string.Join('\n', assertions.Select((one, index) => $"  - {{ id: a{index}, {one} }}"))}\n");
        await RunCommandWorkspace.RunAsync(scenario, "--out", _folder.GetPath("out"), "--logs", "none");

        var (code, output) = await RunCheckerScriptAsync(Directory.GetDirectories(_folder.GetPath("out/runs")));

        Assert.True(code == 0, output);
        Assert.Equal(9, output.Split("agrees: ").Length - 1);
        var outcomes = output.Split('\n').Where(line => line.Length > 0)
            .Select(line => line.Split(": ")[2].Split(' ')[0]).ToArray();
        Assert.Equal(["pass", "fail", "pass", "fail", "pass", "fail"], outcomes.Take(6));
        Assert.Contains("unknown", outcomes);
    }

    private static string FormatAssertion(string kind, string settings) => $"kind: {kind}, expect: any, {settings}";

    private static string FormatFraction(double fraction) => fraction.ToString("0.###########", CultureInfo.InvariantCulture);

    private static long ToMicroseconds(double? milliseconds) => (long)Math.Round(milliseconds!.Value * 1000);

    private static async Task<(int Code, string Output)> RunCheckerScriptAsync(string[] folders)
    {
        var start = new ProcessStartInfo("python3", [Path.Combine(Repository.Root, "docs", "verdicts.py"), .. folders])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var errors = process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken);
        var output = await process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return (process.ExitCode, output + await errors);
    }
}
