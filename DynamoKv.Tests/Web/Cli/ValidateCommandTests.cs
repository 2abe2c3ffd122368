using DynamoKv.Engine.Lessons.Authoring;
using DynamoKv.Tests.Challenges;
using DynamoKv.Tests.Scenarios;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the 'validate' command with challenges and lessons.</summary>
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
    [InlineData("name: a\nuntil: 2s", "Add the line 'dynamokv: 2'")]
    [InlineData("title: A\ncluster: { nodes: 3 }", "Add the line 'dynamokv: 2'")]
    [InlineData("{ \"name\": \"a\" }", "Add the line 'dynamokv: 2'")]
    [InlineData("id: a\nscenario: figure-three\nsteps: []", "'dynamokv_lesson' is missing")]
    [InlineData("id: a\nitems: []", "'dynamokv_assignment'")]
    [InlineData("name: a\nbreak_it: {}", "'dynamokv_challenge' is missing")]
    public async Task Names_the_version_that_a_file_lacks(string text, string expected)
    {
        var (exitCode, output) = await ValidateAsync(text);

        Assert.Equal(1, exitCode);
        Assert.Contains(expected, output, StringComparison.Ordinal);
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
    [InlineData("[A, C, E]", "[A, C, E]", 0, "mine.yaml: Valid.")]
    [InlineData("[A, C, E]", "[A, C, E]", 0, "mine.yaml: Advice: line 13, column 1: End with a 'sandbox'")]
    [InlineData("[A, C, E]", "[A]", 1, "mine.yaml: line 30, column 5: Expected: After 'reveal'")]
    [InlineData("kind: bet", "kind: bett", 1, "mine.yaml: line 19,")]
    [InlineData("steps:", "steps: [", 1, "Invalid YAML")]
    public async Task Tests_a_lesson(string original, string replacement, int code, string line)
    {
        var (exitCode, output) = await ValidateAsync(LessonSnippets.FirstLesson.Replace(original, replacement, StringComparison.Ordinal));

        Assert.Equal(code, exitCode);
        Assert.Contains(line, output, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public async Task Warns_about_a_key_that_only_a_goal_names()
    {
        var (exitCode, output) = await ValidateAsync(ChallengeFiles.Edit(
            "stale-read", "- { see: verdict,", "- { see: not, that: { see: blind_put, key: \"cart:yuo\" } }\n          - { see: verdict,"));

        Assert.Equal(0, exitCode);
        MessageAssert.ContainsInOrder(output, "Warning: line", "'cart:yuo'", "Did you mean 'cart:you'?");
    }

    [Theory]
    [InlineData("")]
    [InlineData("missing.yaml")]
    public async Task Refuses_a_path_without_files(string name)
    {
        var error = await Assert.ThrowsAsync<SettingException>(
            () => CliRunner.RunAndGetOutputAsync("validate", Path.Combine(_folder.Path, name)));

        Assert.Contains("No lesson, challenge file", error.Message, StringComparison.Ordinal);
    }

    private async Task<(int ExitCode, string Output)> ValidateAsync(string text)
    {
        var path = Path.Combine(_folder.Path, "mine.yaml");
        await File.WriteAllTextAsync(path, text, TestContext.Current.CancellationToken);
        await using var output = new StringWriter();
        return (await CliRunner.RunAsync(["validate", path], output, output), output.ToString());
    }
}
