using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Run;

/// <summary>Tests the --profile option of 'run', and how results name their protocol and retry timeout.</summary>
public sealed class RunProfileTests : IDisposable
{
    private const string BothProfiles = "sweep: { cluster.profile: [plain, production] }";

    private readonly RunCommandWorkspace _workspace = new();

    public void Dispose() => _workspace.Dispose();

    [Theory]
    [InlineData("", "Protocol: as real nodes.")]
    [InlineData("", "Protocol: as in the paper.", "--profile", "plain")]
    [InlineData("", "Protocol: as real nodes.", "--profile", "production")]
    [InlineData("cluster: { profile: plain }", "Protocol: as in the paper.")]
    [InlineData("cluster: { features: { safe_hints: false } }", "Protocol: as real nodes (1 feature changed).")]
    [InlineData(BothProfiles, "Protocols compared: as in the paper, as real nodes.")]
    [InlineData(BothProfiles, "Protocol: as real nodes.", "--cell", "profile = production")]
    public async Task The_protocol_is_named(string fields, string line, params string[] options)
    {
        var (_, output, _) = await RunCommandWorkspace.RunAsync([Write(fields), .. options]);

        Assert.Contains(line, output.Split('\n'));
        Assert.DoesNotContain("format 1", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData]
    [InlineData("--profile", "production")]
    public async Task A_file_in_format_1_gets_one_line_about_format_2(params string[] options)
    {
        var path = _workspace.WriteScenario("old.yaml", "dynamokv: 1\nname: old\nuntil: 1s\nworkload: { clients: 1 }");

        var (_, output, _) = await RunCommandWorkspace.RunAsync([path, .. options]);

        Assert.Single(
            output.Split('\n'),
            "old: The file is in format 1. 'dynamokv: 2' would change cluster.profile from plain to production, "
            + "workload.keys.placement from fixed to per_seed, workload.keys.preload from false to true "
            + "and network.bandwidth from unlimited to 1Gbit/s.");
    }

    [Theory]
    [InlineData("plain", "production")]
    [SlowData("production", "plain")]
    public async Task The_option_and_the_saved_scenario_give_the_runs_of_that_profile(string own, string wanted)
    {
        var expected = await ReadResultsAsync("expected", Write($"cluster: {{ profile: {wanted} }}"));
        var path = Write($"cluster: {{ profile: {own} }}");

        Assert.NotEqual(expected, await ReadResultsAsync("own", path));
        Assert.Equal(expected, await ReadResultsAsync("overridden", path, "--profile", wanted));
        Assert.Equal(expected, await ReadResultsAsync("saved", _workspace.GetPath("overridden/small.yaml")));
    }

    [Slow]
    [Fact]
    public async Task A_folder_resumes_only_with_the_same_profile()
    {
        var path = Write("");
        var first = await ReadResultsAsync("out", path, "--profile", "plain");

        Assert.Equal(first, await ReadResultsAsync("out", path, "--profile", "plain", "--resume"));
        await Assert.ThrowsAsync<SettingException>(() => ReadResultsAsync("out", path, "--resume"));
    }

    [Fact]
    public async Task The_option_is_refused_for_a_sweep_over_the_profile()
    {
        var (code, _, errors) = await RunCommandWorkspace.RunAsync(Write(BothProfiles), "--profile", "plain");

        Assert.Equal(ExitCodes.Inconclusive, code);
        Assert.Contains("the sweep over 'cluster.profile'", errors, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("paper")]
    [InlineData("plain", "--real")]
    [InlineData("plain", "--calibrate")]
    public async Task A_profile_that_cannot_take_effect_is_refused(params string[] options)
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => RunCommandWorkspace.RunAsync([Write(""), "--profile", .. options]));

        Assert.Contains("--profile", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Scenarios_with_different_protocols_each_name_their_own()
    {
        var (_, output, _) =
            await RunCommandWorkspace.RunAsync(Write("cluster: { profile: plain }", "a"), Write("", "b"));

        Assert.Contains("\na: Protocol: as in the paper.\n", output, StringComparison.Ordinal);
        Assert.Contains("\nb: Protocol: as real nodes.\n", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("run", "sweep: { workload.retry.max: [0, 1] }", true)]
    [InlineData("run", "sweep: { workload.retry.timeout: [1s] }", false)]
    [InlineData("run", "", false)]
    [InlineData("experiment", "sweep: { workload.retry.max: [0, 1] }", true)]
    public async Task The_default_retry_timeout_is_shown_if_it_applies(string command, string fields, bool applies)
    {
        await using var output = new StringWriter();

        await CliRunner.RunAsync([command, Write(fields)], output, TextWriter.Null);

        Assert.Equal(applies, output.ToString().Contains("time out after 10 s", StringComparison.Ordinal));
    }

    private string Write(string fields, string name = "small") => _workspace.WriteScenario(
        $"{name}.yaml", $"dynamokv: 2\nname: {name}\nuntil: 1s\nsettle: 1s\nworkload: {{ clients: 2 }}\n{fields}\n");

    // The table includes each run's log hash.
    private async Task<string> ReadResultsAsync(string folder, params string[] arguments)
    {
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath(folder)]);
        return _workspace.ReadAllFiles(folder)["results.csv"];
    }
}
