using System.CommandLine;
using DynamoKv.Web.Cli;
using static DynamoKv.Tests.Documents.GeneratedPage;

namespace DynamoKv.Tests.Documents;

/// <summary>Generates the command reference from the declarations that also produce the output of --help.</summary>
public sealed class CommandReferenceTests
{
    private const string Introduction = """
        # Commands

        Add `--help` to any command to see its options, subcommands and exit codes. Without a command, `dynamokv` starts the simulator.

        The simulator, `node` and `cluster` also accept every [setting](settings.md).

        In a path, a leading `~/` is your home folder, unless the working folder contains a folder named `~`.

        """;

    private readonly DynamoKvCommand _root = new();

    private IEnumerable<Command> Commands => _root.Subcommands.SelectMany(one => one.Subcommands.Prepend(one));

    [Fact]
    public void Command_reference_is_current() => AssertCurrent(
        "docs/reference/commands.md",
        nameof(CommandReferenceTests),
        [Introduction, .. _root.Subcommands.Select(command => $"- `{command.Name}`: {ToMarkdown(command.Description!)}")]);

    [Fact]
    public void Every_command_argument_and_option_has_a_description() => ProblemAssert.None(
        from command in Commands.Prepend(_root)
        from symbol in command.Children
        where !symbol.Hidden && string.IsNullOrWhiteSpace(symbol.Description)
        select $"{command.Name} {symbol.Name}");

    [Theory]
    [InlineData("A node's 'admin status', or --out.", "A node's `admin status`, or `--out`.")]
    [InlineData("In <folder>/a.db (--id, --data).", "In `<folder>/a.db` (`--id`, `--data`).")]
    public void Help_text_is_converted_to_Markdown(string help, string markdown) =>
        Assert.Equal(markdown, ToMarkdown(help));
}
