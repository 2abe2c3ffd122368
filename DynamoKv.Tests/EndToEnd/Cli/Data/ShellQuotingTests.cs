using System.Diagnostics;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Cli.Data;

/// <summary>Tests that a shell reads the arguments of a suggested command as plain text.</summary>
public sealed class ShellQuotingTests
{
    [Fact]
    public async Task Bash_reads_each_quoted_argument_unchanged()
    {
        Requires.Bash();
        string[] keys = ["cart", "", "it's", "$(echo x) `echo y` $HOME", "*", "~", "a;b", "ü\n1'\\\e!", "#", "{a,b}"];
        var script = $@"printf '%s\0' {string.Join(' ', keys.Select(ShellQuoting.Quote))}";
        using var bash = Process.Start(new ProcessStartInfo("bash", ["-c", script])
        {
            RedirectStandardOutput = true,
            StandardOutputEncoding = Encoding.UTF8,
        })!;

        var output = await bash.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        Assert.Equal(keys, output.Split('\0')[..^1]);
        Assert.DoesNotContain(script, char.IsControl);
    }
}
