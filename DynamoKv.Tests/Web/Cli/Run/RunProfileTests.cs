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
    [InlineData("", "Protocol: as in the paper.", true)]
    [InlineData("", "Protocol: as in the paper.", false, "--profile", "plain")]
    [InlineData("", "Protocol: as real nodes.", false, "--profile", "production")]
    [InlineData("cluster: { profile: plain }", "Protocol: as in the paper.", false)]
    [InlineData("cluster: { profile: production }", "Protocol: as real nodes.", false)]
    [InlineData("cluster: { features: { safe_hints: true } }", "Protocol: as in the paper (1 feature changed).", true)]
    [InlineData(BothProfiles, "Protocols compared: as in the paper, as real nodes.", false)]
    [InlineData(BothProfiles, "Protocol: as real nodes.", false, "--cell", "profile = production")]
    public async Task The_protocol_is_named_and_the_option_is_offered_if_nothing_chose_it(
        string fields, string line, bool isOffered, params string[] options)
    {
        var (_, output, _) = await RunCommandWorkspace.RunAsync([Write(fields), .. options]);

        Assert.Contains(line, output.Split('\n'));
        Assert.Equal(isOffered, output.Contains(ProfileOption.Advice, StringComparison.Ordinal));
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
        var first = await ReadResultsAsync("out", path, "--profile", "production");

        Assert.Equal(first, await ReadResultsAsync("out", path, "--profile", "production", "--resume"));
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
            await RunCommandWorkspace.RunAsync(Write("", "a"), Write("cluster: { profile: production }", "b"));

        Assert.Contains(
            "\na: Protocol: as in the paper.\nb: Protocol: as real nodes.\n", output, StringComparison.Ordinal);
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

        Assert.Equal(applies, output.ToString().Contains("time out after 250 ms", StringComparison.Ordinal));
    }

    private string Write(string fields, string name = "small") => _workspace.WriteScenario(
        $"{name}.yaml", $"dynamokv: 1\nname: {name}\nuntil: 1s\nsettle: 1s\nworkload: {{ clients: 2 }}\n{fields}\n");

    // The table includes each run's log hash.
    private async Task<string> ReadResultsAsync(string folder, params string[] arguments)
    {
        await RunCommandWorkspace.RunAsync([.. arguments, "--out", _workspace.GetPath(folder)]);
        return _workspace.ReadAllFiles(folder)["results.csv"];
    }
}
