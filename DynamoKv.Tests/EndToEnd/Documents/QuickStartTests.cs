using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the README's requests in Bash.</summary>
public sealed class QuickStartTests
{
    [Fact]
    public async Task The_write_with_a_context_replaces_only_the_value_that_was_read()
    {
        Requires.Bash();
        Requires.Program("curl");
        await using var server = await RealServer.StartAsync();
        using var folder = new TemporaryFolder();
        string[] lines =
        [
            .. File.ReadLines(Repository.GetPath("README.md"))
                .SkipWhile(line => !line.StartsWith("curl ", StringComparison.Ordinal)).Take(4)
                .Select(line => line.Replace("http://localhost:8080", server.Address, StringComparison.Ordinal)),
        ];
        var (put, get, readContext, putWithContext) = (lines[0], lines[1], lines[2], lines[3]);
        var otherPut = put.Replace("milk", "ham", StringComparison.Ordinal);

        using var shell = new ShellProcess(
            string.Join('\n', put, readContext, otherPut, putWithContext, $"{get} > read.json"), folder.Path);

        Assert.True(await shell.WaitForExitCodeAsync() == 0, shell.Output);
        var read = await File.ReadAllTextAsync(
            Path.Combine(folder.Path, "read.json"), TestContext.Current.CancellationToken);
        Assert.Contains("\"milk, eggs\"", read, StringComparison.Ordinal);
        Assert.Contains("\"ham\"", read, StringComparison.Ordinal);
        Assert.DoesNotMatch("\"milk\"", read);
    }
}
