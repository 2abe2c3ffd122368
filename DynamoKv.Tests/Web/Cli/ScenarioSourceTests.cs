using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests that all commands find a scenario file and report its errors in the same way.</summary>
public sealed class ScenarioSourceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private string ScenarioPath => Path.Combine(_folder.Path, "invalid.yaml");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("hunt")]
    [InlineData("experiment")]
    [InlineData("experiment pbs")]
    public async Task A_command_prints_the_same_escaped_lines_as_run(string command)
    {
        File.WriteAllText(ScenarioPath, "dynamokv: 1\nname: x\nuntil: soon\n\"\\e[31m\": 1\n");
        await using var errors = new StringWriter();

        Assert.Equal(2, await CliRunner.RunAsync(["run", ScenarioPath], TextWriter.Null, errors));
        var error = await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAsync([.. command.Split(' '), ScenarioPath], TextWriter.Null, TextWriter.Null));

        Assert.Equal(errors.ToString().TrimEnd(), error.Message);
        Assert.StartsWith($"{ScenarioPath}: line 3", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain('\e', error.Message);
    }

    [Theory]
    [InlineData("a-node-crashes")]
    [InlineData("questions/a-node-crashes.yaml")]
    [InlineData("scenarios/questions/a-node-crashes.yaml")]
    public void A_bundled_scenario_is_found_by_name_or_path(string argument) =>
        Assert.Equal("a-node-crashes", ScenarioSource.Load(ScenarioSource.Resolve(argument)).File.Name);

    [Theory]
    [InlineData("no-such-scenario")]
    [InlineData("mine/a-node-crashes.yaml")]
    public void An_argument_that_matches_no_bundled_file_is_unchanged(string argument) =>
        Assert.Equal(argument, ScenarioSource.Resolve(argument));

    [Theory]
    [InlineData("run figure-tree", "Did you mean 'figure-three'?")]
    [InlineData("hunt a-node-crashes.yaml", "Did you mean 'a-node-crashes'?")]
    [InlineData("experiment pbs-tabel-4", "Did you mean 'pbs-table-4'?")]
    [InlineData("run nothing-like-it", "dynamokv scenarios")]
    public async Task An_unknown_name_gets_a_suggestion(string command, string expected)
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAsync(command.Split(' '), TextWriter.Null, TextWriter.Null));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_existing_file_wins_over_a_bundled_one()
    {
        const string Name = "admission-control"; // No other test resolves this name.
        File.WriteAllText(Name, "");
        try
        {
            Assert.Equal(Name, ScenarioSource.Resolve(Name));
        }
        finally
        {
            File.Delete(Name);
        }
    }

    [Fact]
    public void Bundled_files_have_distinct_names() => Assert.Distinct(
        Directory.GetFiles(BuiltInScenarios.DefaultRoot, "*.yaml", SearchOption.AllDirectories)
            .Select(Path.GetFileNameWithoutExtension));

    [Slow]
    [Fact]
    public async Task A_published_result_wins_over_a_bundled_scenario()
    {
        const string Name = "new-old-inversion";
        await using var output = new StringWriter();

        await CliRunner.RunAsync(["experiment", Name, "--quick"], output, TextWriter.Null);

        Assert.NotEqual(Name, ScenarioSource.Resolve(Name));
        var claim = PublishedResults.Find(Name, ExperimentSize.Quick)!.Claim;
        Assert.Contains(claim, output.ToString(), StringComparison.Ordinal);
    }

    [Slow]
    [Theory]
    [InlineData("run figure-three")]
    [InlineData("experiment figure-three")]
    [InlineData("validate stale-read")]
    public async Task A_command_accepts_a_bundled_name(string command) =>
        Assert.Equal(0, await CliRunner.RunAsync(command.Split(' '), TextWriter.Null, TextWriter.Null));

    [Fact]
    public void An_oversized_file_is_refused_with_the_limit()
    {
        using (var file = File.Create(ScenarioPath))
        {
            file.SetLength(17 << 20);
        }

        var error = Assert.Throws<SettingException>(() => ScenarioSource.Load(ScenarioPath));

        Assert.Contains("16 MiB", error.Message, StringComparison.Ordinal);
    }
}
