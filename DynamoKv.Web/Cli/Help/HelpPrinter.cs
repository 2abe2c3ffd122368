using System.CommandLine;
using System.CommandLine.Help;
using DynamoKv.Web.Cli.Admin;

namespace DynamoKv.Web.Cli.Help;

/// <summary>Prints the help of the program or of one command, fitted to the terminal.</summary>
internal static class HelpPrinter
{
    // Longer lines are hard to read, however wide the terminal is.
    private const int MaxWidth = 110;

    private const string OverviewNotes = """
        Any setting can be specified on the command line (--DynamoKv:Quorum:N=2), as an environment variable
        (DynamoKv__Quorum__N=2), or in appsettings.json.

        For help on a command, run 'dynamokv help put' or 'dynamokv put --help'.
        """;

    public static void Print(ParseResult result)
    {
        var context = CommandContext.FromParseResult(result);
        var width = Math.Min(context.Streams.GetOutputWidth() ?? StandardStreams.DefaultWidth, MaxWidth);
        var command = result.CommandResult.Command;
        if (command is not DynamoKvCommand)
        {
            new HelpAction { MaxWidth = width }.Invoke(result);
        }

        var text = command switch
        {
            DynamoKvCommand root => FormatOverview(root),
            CliCommand own => own.HelpNotes,
            AdminCommandGroup => AdminCommandGroup.HelpNotes,
            _ => "",
        };
        context.Output.WriteLine(HelpLayout.Fit(text, width));
    }

    // System.CommandLine can list subcommands only under a single heading.
    private static string FormatOverview(DynamoKvCommand root)
    {
        var nameWidth = root.Subcommands.Max(command => command.Name.Length);
        var sections = root.Sections.Select(section => HelpLayout.FormatList(
            section.Title, section.Commands.Select(command => (command.Name, command.Description)), nameWidth));
        var options = root.Options.Select(option => (Term: FormatSyntax(option), option.Description)).ToList();
        string[] paragraphs =
        [
            root.Description!,
            "Usage:\n  dynamokv [options]            Start the simulator.\n  dynamokv <command> [options]  Run a command.",
            .. sections,
            HelpLayout.FormatList("Options of the simulator", options, options.Max(option => option.Term.Length)),
            OverviewNotes,
        ];
        return string.Join("\n\n", paragraphs);
    }

    private static string FormatSyntax(Option option) => option.HelpName is { } value
        ? $"{option.Name} <{value}>"
        : string.Join(", ", option.Aliases.Append(option.Name));
}
