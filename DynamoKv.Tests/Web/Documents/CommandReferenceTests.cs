using System.CommandLine;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Admin;
using static DynamoKv.Tests.Documents.GeneratedPage;

namespace DynamoKv.Tests.Documents;

/// <summary>Generates the command reference from the declarations that also produce the output of --help.</summary>
public sealed class CommandReferenceTests
{
    private const string Introduction = """
        # Commands

        Add `--help` to any command to see its options. Without a command, `dynamokv` starts the simulator.

        The simulator, `node` and `cluster` also accept every [setting](settings.md).

        In a path, a leading `~/` is your home folder, unless the working folder contains a folder named `~`.

        Commands that have the same exit codes are listed together.
        """;

    private readonly DynamoKvCommand _root = new();

    private IEnumerable<Command> Commands => _root.Subcommands.SelectMany(one => one.Subcommands.Prepend(one));

    [Fact]
    public void Command_reference_is_current() => AssertCurrent(
        "docs/reference/commands.md",
        nameof(CommandReferenceTests),
        [Introduction, .. _root.Subcommands.GroupBy(GetExitCodes).SelectMany(FormatSection)]);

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

    private static string GetExitCodes(Command command)
    {
        var notes = command switch
        {
            AdminCommandGroup => AdminCommand.ExitCodeNotes,
            CliCommand own => own.HelpNotes,
            _ => "",
        };
        return notes.Split("\n\n")
            .SingleOrDefault(paragraph => paragraph.StartsWith("Exit codes:", StringComparison.Ordinal), "");
    }

    private static IEnumerable<string> FormatSection(IGrouping<string, Command> commands)
    {
        yield return $"\n## {string.Join(", ", commands.Select(command => command.Name))}\n";
        foreach (var command in commands)
        {
            yield return $"- `{command.Name}`: {ToMarkdown(command.Description!)}";
            foreach (var child in command.Subcommands)
            {
                yield return $"  - `{command.Name} {child.Name}`: {ToMarkdown(child.Description!)}";
            }
        }

        if (commands.Key.Length > 0)
        {
            yield return $"\n```text\n{commands.Key}\n```";
        }
    }
}
