using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;
using static DynamoKv.Tests.Cli.Run.RunCommandWorkspace;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests 'run --baseline' with shards, 'merge' and --resume.</summary>
public sealed class RunBaselineTests : IDisposable
{
    private const string Faults = "faults: [{ id: skew, at: 1s, for: 1s, clock: { node: C, offset: -10s } }]";
    private const string Sweep = "sweep: { faults.skew.clock.offset: [0s, -10s] }";

    // The first row's fault does nothing, so that row measures what the baseline must be.
    private const string Clock = $$"""
        dynamokv: 1
        name: clock
        until: 2s
        settle: 1s
        cluster: { nodes: 3, quorum: { n: 3, r: 1, w: 1 }, ring: { tokens: 4 }, versions: { mode: last_write_wins } }
        network: { latency: { dist: exponential, mean: 20ms } }
        workload: { clients: auto, rate: { open: 100/s }, keys: { count: 5 }, put: { modify: replace } }
        repeat: 3
        {{Faults}}
        {{Sweep}}
        """;

    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Slow]
    [Fact]
    public async Task Shows_the_harm_of_the_same_seeds_without_the_fault()
    {
        var output = await RunIntoAsync("all", "--baseline");

        var (harmless, skewed) = (ReadImpact("all", row: 0), ReadImpact("all", row: 1));
        Assert.Contains("Without the fault:", output, StringComparison.Ordinal);
        Assert.NotEqual(harmless["lost_writes"], skewed["lost_writes"]);
        Assert.Equal(harmless["lost_writes"], skewed["lost_writes_baseline"]);
        Assert.Equal(3, File.ReadAllLines(GetBaselinesPath("all")).Length);
    }

    [Slow]
    [Fact]
    public async Task Merged_shards_and_a_resumed_run_give_the_same_files()
    {
        await RunIntoAsync("all", "--baseline");
        await RunIntoAsync("first", "--baseline", "--shard", "1/2");
        await RunIntoAsync("second", "--baseline", "--shard", "2/2");
        await RunIntoAsync("resumed", "--baseline", "--repeat", "2");
        TruncateLastLine(GetBaselinesPath("resumed"));

        await RunIntoAsync("resumed", "--baseline", "--resume");
        await MergeAsync(
            _workspace.GetPath("first"), _workspace.GetPath("second"), "--out", _workspace.GetPath("merged"));

        Assert.Equal(_workspace.ReadResultFiles("all"), _workspace.ReadResultFiles("merged"));
        Assert.Equal(_workspace.ReadResultFiles("all"), _workspace.ReadResultFiles("resumed"));
    }

    [Slow]
    [Fact]
    public async Task Resume_adds_baselines_to_results_and_never_compares_different_seeds()
    {
        await RunIntoAsync("out", "--repeat", "1");
        Assert.DoesNotContain("lost_writes_baseline", ReadImpact("out", row: 1).Keys);

        await RunIntoAsync("out", "--repeat", "1", "--resume", "--baseline");
        var kept = await RunIntoAsync("out", "--repeat", "1", "--resume");
        Assert.Contains("Without the fault:", kept, StringComparison.Ordinal);

        var output = await RunIntoAsync("out", "--repeat", "2", "--resume");
        Assert.Contains(BaselineStore.MissingSeedsOmission, output, StringComparison.Ordinal);
        Assert.DoesNotContain("Without the fault:", output, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Says_why_a_fault_that_waits_for_an_event_has_no_baseline()
    {
        var text = Clock.Replace("at: 1s", "on: { event: request.entered, nth: 50 }", StringComparison.Ordinal);

        var (code, output, _) = await RunAsync(_workspace.WriteScenario("event.yaml", text), "--baseline");

        Assert.Equal(0, code);
        Assert.Contains("'skew' waits for an event", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true, "--real", "cannot be combined with --real")]
    [InlineData(false, "--metrics-only", "both a workload and faults")]
    public async Task Refuses_the_option_where_it_has_no_effect(bool hasFaults, string option, string expected)
    {
        var text = hasFaults ? Clock : Clock[..Clock.IndexOf(Faults, StringComparison.Ordinal)];

        var refusal = await Assert.ThrowsAsync<SettingException>(
            () => RunAsync(_workspace.WriteScenario("clock.yaml", text), "--baseline", option));

        Assert.Contains(expected, refusal.Message, StringComparison.Ordinal);
    }

    private static void TruncateLastLine(string path) => File.WriteAllText(path, File.ReadAllText(path)[..^50]);

    private async Task<string> RunIntoAsync(string folder, params string[] options)
    {
        var path = _workspace.WriteScenario("clock.yaml", Clock);
        var (code, output, errors) =
            await RunAsync([path, "--metrics-only", "--out", _workspace.GetPath(folder), .. options]);
        Assert.True(code == 0, errors);
        return output;
    }

    private string GetBaselinesPath(string folder) => Path.Combine(_workspace.GetPath(folder), BaselineStore.FileName);

    private Dictionary<string, string> ReadImpact(string folder, int row)
    {
        var lines = File.ReadAllLines(Path.Combine(_workspace.GetPath(folder), "impact.csv"));
        return lines[0].Split(',').Zip(lines[row + 1].Split(',')).ToDictionary();
    }
}
