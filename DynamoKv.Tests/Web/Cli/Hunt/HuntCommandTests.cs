using DynamoKv.Tests.Cli.Run;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Hunt;

/// <summary>Tests the output, files and exit codes of the 'hunt' command.</summary>
public sealed class HuntCommandTests : IDisposable
{
    internal const string Scenario = """
        dynamokv: 1
        name: small
        until: 2s
        settle: 500ms
        cluster: { nodes: { count: 3 }, quorum: { r: 1, w: 1, sloppy: false }, anti_entropy: off }
        network: { latency: 1ms }
        hunt: { faults: [partition] }
        workload:
          script:
            - { at: 100ms, id: w1, client: ann, put: { key: cart, value: milk } }
            - { at: 500ms, id: w2, client: ann, put: { key: cart, value: eggs } }
            - { at: 900ms, id: r1, client: bob, via: A, get: { key: cart } }
            - { at: 1200ms, id: r2, client: bob, via: B, get: { key: cart } }
            - { at: 1500ms, id: r3, client: bob, via: C, get: { key: cart } }
        assert:
          - { id: fresh, kind: stale_reads }
          - { id: kept, kind: no_lost_acked_writes }
          - { id: gone, kind: no_resurrection }
        """;

    private const string Sweep = "\nsweep: { cluster.quorum.r: [1, 3] }";

    private readonly RunCommandWorkspace _workspace = new();
    private readonly string _input;

    public HuntCommandTests() => _input = _workspace.WriteScenario("small.yaml", Scenario);

    private string Folder => _workspace.GetPath("out");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _workspace.Dispose();

    [Slow]
    [Theory]
    [InlineData("plain", "Protocol: as in the paper.", false)]
    [InlineData("production", "Protocol: as real nodes.", true)]
    public async Task Advice_for_real_nodes_requires_their_protocol(string profile, string line, bool hasAdvice)
    {
        var (_, output, _) = await HuntAsync("--runs", "30", "--profile", profile);
        var repeated = await RunCommandWorkspace.RunAsync(Path.Combine(Folder, "minimal.yaml"));

        Assert.Contains("survived", output, StringComparison.Ordinal);
        Assert.Equal(hasAdvice, output.Contains("On real nodes: admin quorum", StringComparison.Ordinal));
        Assert.Matches($"dynamokv hunt .* --profile {profile} ", output);
        Assert.DoesNotContain("format 1", output, StringComparison.Ordinal);
        Assert.All(
            [output, repeated.Output, _workspace.ReadAllFiles("out")["replay.html"]],
            text => Assert.Contains(line, text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_file_in_format_1_gets_a_line_about_format_2()
    {
        var (_, output, _) = await HuntAsync("--assert", "gone", "--runs", "2");

        Assert.Matches("\nProtocol: as in the paper.\n.*'dynamokv: 2' would change cluster.profile", output);
    }

    [Fact]
    public async Task A_warning_has_its_own_line()
    {
        var (_, output, _) = await HuntAsync("--assert", "gone", "--runs", "2");

        Assert.Contains("\nWarning: 'gone'", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failure_is_saved_as_scenarios_on_which_run_exits_with_1()
    {
        var (code, output, _) = await HuntAsync("--no-remedies");

        Assert.Equal(1, code);
        Assert.StartsWith("Assertion fresh (stale_reads) fails with 1 fault and ", output, StringComparison.Ordinal);
        Assert.Matches(@"(?m)^ *1\. ", output);
        Assert.Matches(@"dynamokv run .*minimal\.yaml", output);
        Assert.Equal(["minimal.yaml", "original.yaml", "replay.html"], _workspace.ReadAllFiles("out").Keys);
        Assert.Equal(1, (await RunCommandWorkspace.RunAsync(Path.Combine(Folder, "minimal.yaml"))).Code);
        Assert.Equal(1, (await RunCommandWorkspace.RunAsync(Path.Combine(Folder, "original.yaml"))).Code);
    }

    [Slow]
    [Fact]
    public async Task The_output_and_the_files_do_not_depend_on_parallelism()
    {
        var sequential = await HuntAsync("--runs", "60", "--parallel", "1");
        var files = _workspace.ReadAllFiles("out");
        Directory.Delete(Folder, recursive: true);

        var parallel = await HuntAsync("--runs", "60", "--parallel", "5");

        Assert.Matches(@"R \+ W > N \(.*\): survived 60 runs", sequential.Output);
        Assert.Equal(sequential.Output, parallel.Output);
        Assert.Equal(files, _workspace.ReadAllFiles("out"));
    }

    [Theory]
    [InlineData("kept", 0, "No failure was found in 5 runs.")]
    [InlineData("gone", 2, "Nothing could be checked in 5 runs")]
    public async Task A_hunt_without_a_failure_says_what_it_tried(string id, int expectedCode, string headline)
    {
        var (code, output, _) = await HuntAsync("--assert", id, "--runs", "5", "--seed", "7");

        Assert.Equal(expectedCode, code);
        Assert.StartsWith(headline, output, StringComparison.Ordinal);
        Assert.Matches($@"Tried 5 runs with seed 7 .*: \d+ operations, \d+ \w.* Assertions: {id} ", output);
        Assert.False(Directory.Exists(Folder));
    }

    [Fact]
    public async Task A_failure_without_faults_is_reported_as_such()
    {
        _workspace.WriteScenario("small.yaml", Scenario + "\n  - { id: none, kind: siblings, max: 0 }");

        var (code, output, _) = await HuntAsync("--no-remedies");

        Assert.Equal(1, code);
        Assert.StartsWith("Assertion none (siblings) fails with no fault at all.", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Earlier_results_are_moved_aside()
    {
        Directory.CreateDirectory(Path.Combine(Folder, "previous-1"));
        _workspace.WriteScenario("out/previous-1/minimal.yaml", "first");
        _workspace.WriteScenario("out/minimal.yaml", "second");

        var (_, _, errors) = await HuntAsync("--assert", "kept", "--runs", "1");

        Assert.Contains(Path.Combine(Folder, "previous-2"), errors, StringComparison.Ordinal);
        Assert.Equal(
            [new("previous-1/minimal.yaml", "first"), new("previous-2/minimal.yaml", "second")],
            _workspace.ReadAllFiles("out").ToArray());
    }

    [Theory]
    [InlineData("out")]
    [InlineData("link")]
    public async Task The_input_is_never_replaced(string inputFolder)
    {
        Directory.CreateDirectory(Folder);
        _workspace.WriteScenario("out/minimal.yaml", Scenario);
        if (inputFolder == "link")
        {
            Requires.Unix("symbolic links");
            Directory.CreateSymbolicLink(_workspace.GetPath("link"), Folder);
        }

        var error = await GetErrorAsync(_workspace.GetPath($"{inputFolder}/minimal.yaml"), "--out", Folder);

        Assert.Contains("would replace the input", error, StringComparison.Ordinal);
        Assert.Equal([new("minimal.yaml", Scenario)], _workspace.ReadAllFiles("out").ToArray());
    }

    [Fact]
    public async Task An_unusable_folder_is_refused_before_the_search() => Assert.StartsWith(
        "Cannot write to the folder",
        await GetErrorAsync(_input, "--assert", "kept", "--for", "7d", "--out", Path.Combine(_input, "out")),
        StringComparison.Ordinal);

    [Theory]
    [InlineData("--runs 0", "from 1 to 1000000000")]
    [InlineData("--runs 1000000001", "from 1 to 1000000000")]
    [InlineData("--for 0s", "a positive duration")]
    [InlineData("--for 8d", "up to 7d")]
    [InlineData("--for 1m --runs 5", "only one")]
    [InlineData("--out=", "Expected a folder")]
    [InlineData("--assert frsh", "Did you mean 'fresh'?")]
    [InlineData("--cell r=1", "does not define a sweep")]
    [InlineData("other.yaml", "exactly one scenario file")]
    public async Task Invalid_options_are_refused(string options, string expected) =>
        Assert.Contains(expected, await GetErrorAsync([_input, .. options.Split(' ')]), StringComparison.Ordinal);

    [Theory]
    [InlineData(null, "does not exist")]
    [InlineData("dynamokv: 1\nname: x\nfautls: []", "line 3")]
    [InlineData("dynamokv: 1\nname: x", "no workload")]
    [InlineData(Scenario + Sweep, "--cell 'r = 1'. Available cells: r = 1; r = 3.")]
    public async Task A_file_that_cannot_be_hunted_is_refused_with_the_reason(string? text, string expected)
    {
        var path = text is null ? _workspace.GetPath("bad.yaml") : _workspace.WriteScenario("bad.yaml", text);

        Assert.Contains(expected, await GetErrorAsync(path, "--out", Folder), StringComparison.Ordinal);
        Assert.False(Directory.Exists(Folder));
    }

    [Slow]
    [Theory]
    [InlineData("r=1", 1)]
    [InlineData("r = 3", 0)]
    public async Task The_chosen_cell_is_hunted_and_named_in_the_next_command(string cell, int expected)
    {
        _workspace.WriteScenario("small.yaml", Scenario + Sweep);

        var (code, output, _) = await HuntAsync("--cell", cell, "--assert", "fresh", "--runs", "40", "--no-remedies");

        Assert.Equal(expected, code);
        Assert.Contains($" --cell 'r = {cell[^1]}' --seed ", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("r = 2")]
    [InlineData("r")]
    [InlineData(" ")]
    [InlineData("r = 1\e[2J")]
    public async Task An_unknown_cell_is_refused_with_the_choices(string cell)
    {
        _workspace.WriteScenario("small.yaml", Scenario + Sweep);

        var error = await GetErrorAsync(_input, "--cell", cell);

        Assert.EndsWith("Available cells: r = 1; r = 3.", error, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', error);
    }

    [Slow]
    [Fact]
    public async Task Control_characters_in_a_scenario_do_not_reach_the_terminal()
    {
        _workspace.WriteScenario("small.yaml", Scenario.Replace("cart", "\"\\u001b[2J\"", StringComparison.Ordinal));

        var (code, output, _) = await HuntAsync("--no-remedies");

        Assert.Equal(1, code);
        Assert.Contains("[2J", output, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', output);
    }

    private static async Task<string> GetErrorAsync(params string[] arguments) =>
        (await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAsync(["hunt", .. arguments], TextWriter.Null, TextWriter.Null))).Message;

    private async Task<(int Code, string Output, string Errors)> HuntAsync(params string[] options)
    {
        await using StringWriter output = new() { NewLine = "\n" }, errors = new() { NewLine = "\n" };
        var code = await CliRunner.RunAsync(["hunt", _input, "--out", Folder, .. options], output, errors);
        return (code, output.ToString(), errors.ToString());
    }
}
