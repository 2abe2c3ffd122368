using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs examples/testing/check_cart.py under 'dynamokv test', as the README does.</summary>
public sealed class CartCheckExampleTests : IDisposable
{
    private const string Program = "examples/testing/check_cart.py";

    private readonly TemporaryFolder _folder = new();

    [Fact]
    public async Task The_planted_bug_prints_what_the_readme_shows()
    {
        var readme = await File.ReadAllTextAsync(
            Repository.GetPath("README.md"), TestContext.Current.CancellationToken);
        var step = Assert.Single(
            TranscriptStep.ExtractFromMarkdown(readme),
            step => step.Command.Contains(Program, StringComparison.Ordinal));

        var output = await RunAsync(step.Command, expectedCode: 1);

        Assert.True(step.Matches(output), output);
    }

    [Fact]
    public Task The_correct_program_passes() =>
        RunAsync($"dynamokv test --runs 20 -- python3 {Program}", expectedCode: 0);

    public void Dispose() => _folder.Dispose();

    private async Task<string> RunAsync(string command, int expectedCode)
    {
        Requires.Bash();
        Requires.Program("python3");
        using var shell = new ShellProcess(
            command.Replace(Program, $"'{Repository.GetPath(Program)}'", StringComparison.Ordinal), _folder.Path);
        Assert.True(await shell.WaitForExitCodeAsync() == expectedCode, shell.Output);
        return shell.Output;
    }
}
