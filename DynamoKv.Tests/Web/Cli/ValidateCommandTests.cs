using DynamoKv.Tests.Challenges;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the 'validate' command with challenge files.</summary>
public sealed class ValidateCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("untl: 2s", "untl")]
    [InlineData("until: 2s", "dynamokv run")]
    public async Task Reads_a_scenario_as_a_scenario(string field, string expected)
    {
        var path = Path.Combine(_folder.Path, "mine.yaml");
        await File.WriteAllTextAsync(path, $"dynamokv: 1\nname: a\n{field}", TestContext.Current.CancellationToken);
        await using var output = new StringWriter();

        Assert.Equal(1, await CliRunner.RunAsync(["validate", path], output, output));
        Assert.Contains(expected, output.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("dynamokv_challenge", output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("level: easy", "level: hard", 0, "mine.yaml: Valid.")]
    [SlowData("level: easy", "level: trivial", 1, "mine.yaml: line 5,")]
    [SlowData("versions: 5", "versions: 6", 1, "mine.yaml: The solution does not work.")]
    [SlowData("answered, op: get, versions: 5", "node, node: A, is: up", 1, "before the player does anything")]
    public async Task Reports_on_each_file_in_a_folder(string original, string replacement, int code, string line)
    {
        await File.WriteAllTextAsync(
            Path.Combine(_folder.Path, "mine.yaml"), ChallengeFiles.Edit("five-siblings", original, replacement),
            TestContext.Current.CancellationToken);
        await using var output = new StringWriter();

        Assert.Equal(code, await CliRunner.RunAsync(["validate", _folder.Path], output, output));
        Assert.Contains(line, output.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("missing.yaml")]
    public async Task Refuses_a_path_without_files(string name)
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAndGetOutputAsync("validate", Path.Combine(_folder.Path, name)));

        Assert.Contains("No challenge file", error.Message, StringComparison.Ordinal);
    }
}
