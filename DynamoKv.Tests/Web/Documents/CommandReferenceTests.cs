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

        Add `--help` to any command to see this information in a terminal. The simulator, `node` and `cluster` also accept every [setting](settings.md).

        In a path, a leading `~/` is your home folder, unless the working folder contains a folder named `~`.

        | Command | Purpose |
        |---|---|
        """;

    private readonly DynamoKvCommand _root = new();

    // The command under which each option and each list of exit codes is described. Later commands link to it.
    private readonly Dictionary<string, string> _commandsByText = [];

    private IEnumerable<Command> Commands => _root.Subcommands.SelectMany(one => one.Subcommands.Prepend(one));

    [Fact]
    public void Command_reference_is_current() => AssertCurrent(
        "docs/reference/commands.md",
        nameof(CommandReferenceTests),
        [
            Introduction, FormatRow("[No command](#simulator)", "Start the simulator."),
            .. _root.Subcommands.Select(one => FormatRow($"[`{one.Name}`](#{one.Name})", ToMarkdown(one.Description!))),
            "", "## Simulator", "", "`dynamokv [options]`", .. FormatTable(_root, "simulator"), .. Commands.SelectMany(FormatCommand),
        ]);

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

    private IEnumerable<string> FormatCommand(Command command)
    {
        var group = command.Parents.OfType<AdminCommandGroup>().SingleOrDefault();
        var name = group is null ? command.Name : $"{group.Name} {command.Name}";
        string[] heading = ["", $"{(group is null ? "##" : "###")} {name}", ""];
        if (group is not null && _root.Subcommands.Any(other => other.Description == command.Description))
        {
            return [.. heading, $"The same as [`{command.Name}`](#{command.Name})."];
        }

        var notes = command switch
        {
            AdminCommandGroup => $"Every subcommand accepts these options.\n\n{AdminCommand.ExitCodeNotes}",
            CliCommand own when group is null => own.HelpNotes,
            _ => "",
        };
        return
        [
            .. heading, $"`dynamokv {string.Join(' ', GetSyntax(command).Prepend(name))}`", "",
            ToMarkdown(command.Description!), .. FormatTable(command, name, group),
            .. notes.Split("\n\n", StringSplitOptions.RemoveEmptyEntries).Select(paragraph =>
                paragraph.StartsWith("Exit codes:", StringComparison.Ordinal) && FindEarlier(paragraph, name) is { } link
                    ? $"\nThe exit codes are the same as for {link}."
                    : FormatParagraph(paragraph)),
        ];
    }

    private static IEnumerable<string> GetSyntax(Command command)
    {
        IEnumerable<string> arguments = command switch
        {
            AdminCommandGroup => ["<command>"],
            AdminCommand { ArgumentSyntax: { } syntax } => [syntax],
            _ => command.Arguments.Where(argument => !argument.Hidden).Select(argument =>
                (argument.Arity.MinimumNumberOfValues == 0 ? $"[<{argument.Name}>]" : $"<{argument.Name}>")
                + (argument.Arity.MaximumNumberOfValues > 1 ? "..." : "")),
        };
        return command.Options.Count > 0 ? arguments.Append("[options]") : arguments;
    }

    private string[] FormatTable(Command command, string name, Command? group = null)
    {
        var options = command.Options.Where(option => !option.Hidden)
            .ExceptBy(group?.Options.Select(option => option.Name) ?? [], option => option.Name)
            .ToLookup(option => FindEarlier(FormatOption(option), name));
        var shared = options.Where(same => same.Key is not null)
            .Select(same => $"{string.Join(", ", same.Select(option => $"`{option.Name}`"))} (see {same.Key})").ToList();
        string[] rows =
        [
            .. command.Arguments.Where(argument => !argument.Hidden).Select(argument => FormatSymbol(
                argument, $"<{argument.Name}>", argument.Arity.MinimumNumberOfValues > 0 ? "required" : "none")),
            .. options[null].Select(FormatOption),
        ];
        string[] table = rows is [] ? [] : ["", "| Argument or option | Description | Default |", "|---|---|---|", .. rows];
        return shared is [] ? table : [.. table, "", $"Shared options: {string.Join("; ", shared)}."];
    }

    /// <summary>Returns a link to the command that already has this text, or null if this command is the first.</summary>
    private string? FindEarlier(string text, string command) => _commandsByText.TryAdd(text, command)
        ? null
        : $"[`{_commandsByText[text]}`](#{_commandsByText[text].Replace(' ', '-')})";

    private static string FormatOption(Option option) => option.Arity.MaximumNumberOfValues == 0
        ? FormatSymbol(option, option.Name, "off")
        : FormatSymbol(option, $"{option.Name} <{option.HelpName}>", "none");

    private static string FormatSymbol(Symbol symbol, string syntax, string impliedDefault)
    {
        var (text, value) = SplitDefault(symbol.Description!);
        return FormatRow($"`{syntax}`", ToMarkdown(text), ToMarkdown(value ?? impliedDefault));
    }

    private static string FormatParagraph(string paragraph) => paragraph.Split('\n') switch
    {
        ["Examples:", .. var examples] =>
            "\nExamples:\n" + string.Concat(examples.Select(example => $"\n- `{example.Trim()}`")),
        // Indented lines, such as exit codes, are aligned with spaces.
        var lines when lines.Any(line => line.StartsWith(' ')) => $"\n```text\n{paragraph}\n```",
        var lines => $"\n{ToMarkdown(string.Join(' ', lines))}",
    };
}
