using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs the manual's completion function for Bash.</summary>
public sealed class BashCompletionTests
{
    [Fact]
    public async Task The_function_completes_a_command_without_the_builtins_that_Bash_3_lacks()
    {
        Requires.Bash();
        using var folder = new TemporaryFolder();
        var function = File.ReadLines(Repository.GetPath("docs/operate/install.md"))
            .Single(line => line.StartsWith("_dynamokv()", StringComparison.Ordinal));

        using var shell = new ShellProcess($$"""
            enable -n mapfile readarray 2>/dev/null
            {{function}}
            COMP_LINE='dynamokv admin re' COMP_POINT=17
            _dynamokv dynamokv re
            printf '<%s>' "${COMPREPLY[@]}"
            """, folder.Path);

        Assert.Equal(0, await shell.WaitForExitCodeAsync());
        Assert.Contains("<repair><replace>", shell.Output, StringComparison.Ordinal);
    }
}
