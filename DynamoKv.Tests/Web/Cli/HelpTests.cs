using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Help;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the grouping and layout of the help, and the list of bundled scenarios.</summary>
public sealed class HelpTests
{
    [Theory]
    [InlineData("help put", "put --help")]
    [InlineData("help put cart milk --ttl 5", "put --help")]
    [InlineData("help admin plan", "admin plan --help")]
    [InlineData("admin help plan", "admin plan --help")]
    [InlineData("help admin", "admin --help")]
    [InlineData("help --help", "--help")]
    public async Task Help_command_prints_the_help_of_its_argument(string request, string equivalent) => Assert.Equal(
        await CliRunner.RunAndGetOutputAsync(equivalent.Split(' ')),
        await CliRunner.RunAndGetOutputAsync(request.Split(' ')));

    [Fact]
    public async Task Overview_lists_the_commands_in_groups() => Assert.Matches(
        @"(?ms)^Data:.*^  put .*^Clusters:.*^  admin .*^Experiments:.*^  hunt .*^Teaching:.*^  grade .*^  --port <port> ",
        await CliRunner.RunAndGetOutputAsync("--help"));

    [Theory]
    [InlineData(60)]
    [InlineData(80)]
    [InlineData(100)]
    public async Task Help_of_every_command_fits_the_terminal(int width)
    {
        var paths = new DynamoKvCommand().Subcommands.SelectMany(
            command => command.Subcommands.Select(string[] (inner) => [command.Name, inner.Name]).Prepend([command.Name]));
        foreach (var path in paths.Prepend([]))
        {
            var lines = await PrintInTerminalAsync(width, ["help", .. path]);

            Assert.All(lines, line => Assert.True(line.TrimEnd().Length <= width, line));
        }
    }

    [Theory]
    [InlineData("one two\nthree four five", "one two three\nfour five")]
    [InlineData("Codes:\n  0  one two\n     three\n  1  four", "Codes:\n  0  one two\n     three\n  1  four")]
    [InlineData("  0  one two three four", "  0  one two\n     three\n     four")]
    [InlineData("  a, b,\n  c, d, e, f", "  a, b, c, d,\n  e, f")]
    public void Paragraphs_and_rows_wrap_within_their_column(string text, string expected) =>
        Assert.Equal(expected, HelpLayout.Fit(text, 14).ReplaceLineEndings("\n"));

    [Fact]
    public async Task Scenarios_command_lists_each_bundled_scenario_on_one_line()
    {
        var lines = (await CliRunner.RunAndGetOutputAsync("scenarios")).Split('\n');
        var names = lines.Where(line => line.StartsWith(' ')).Select(line => line.TrimStart().Split(' ')[0]).ToList();

        Assert.Contains("a-node-crashes", names);
        Assert.Equal(BuiltInScenarios.Default.Ids, names.Order(StringComparer.Ordinal));
    }

    private static async Task<string[]> PrintInTerminalAsync(int width, string[] arguments)
    {
        await using var output = new StringWriter();
        var terminal = StandardStreams.OfProcess with { IsTerminal = () => true, GetTerminalWidth = () => width };
        await (CommandLine.ParseArguments(arguments) with { Streams = terminal })
            .InvokeAsync(output, TextWriter.Null, _ => null, TestContext.Current.CancellationToken);
        return output.ToString().Split('\n');
    }
}
