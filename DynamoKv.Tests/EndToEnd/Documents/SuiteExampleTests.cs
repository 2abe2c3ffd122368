using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the pytest and node:test suites in examples/testing under 'dynamokv test'.</summary>
public sealed class SuiteExampleTests : IDisposable
{
    private static readonly string Likes = Repository.GetPath("examples/testing/likes.test.mjs");

    private readonly TemporaryFolder _folder = new();

    [Theory]
    [InlineData("conftest.py")]
    [InlineData("cluster.mjs")]
    public void The_guide_shows_the_fixture(string file) => Assert.Contains(
        string.Join('\n', File.ReadLines(Repository.GetPath($"examples/testing/{file}")).Skip(1)),
        File.ReadAllText(Repository.GetPath("docs/build/testing-your-code.md")).ReplaceLineEndings("\n"),
        StringComparison.Ordinal);

    [Fact]
    public async Task The_pytest_suite_passes()
    {
        var suite = Repository.GetPath("examples/testing/test_cart_hunt.py");
        var pytest = $"{Requires.Program("pytest-3")} -q -p no:cacheprovider '{suite}'";

        var output = await RunAsync($"dynamokv test --runs 6 -- {pytest}", expectedCode: 0);

        Assert.Contains("No failure found in 6 runs", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_node_suite_passes()
    {
        var output = await RunAsync(
            $"dynamokv test --runs 10 -- {Requires.Program("node")} --test '{Likes}'", expectedCode: 0);

        Assert.Contains("No failure found in 10 runs", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_bug_in_the_node_suite_is_found_in_its_second_test()
    {
        var output = await RunAsync(
            $"BUG=1 dynamokv test -- {Requires.Program("node")} --test '{Likes}'", expectedCode: 1);

        Assert.Contains("'concurrent likes survive'", output, StringComparison.Ordinal);
        Assert.Contains("A like is lost.", output, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Dispose();

    private async Task<string> RunAsync(string command, int expectedCode)
    {
        Requires.Bash();
        using var shell = new ShellProcess(command, _folder.Path);
        Assert.True(await shell.WaitForExitCodeAsync() == expectedCode, shell.Output);
        return shell.Output;
    }
}
