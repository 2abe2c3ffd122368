using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests that all commands report the errors in a scenario file in the same way.</summary>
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
