using System.CommandLine;
using DynamoKv.Web.Cli.Help;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.Cli.Scenarios;

/// <summary>The 'scenarios' command, which lists the bundled scenarios by topic.</summary>
internal sealed class ScenariosCommand() : CliCommand("scenarios", "List the bundled scenarios.")
{
    public override string HelpNotes => """
        The 'run', 'hunt', 'experiment' and 'compare' commands accept these names in place of a file.

        Exit codes:
          0   The scenarios were listed.
          2   An argument is invalid.
        """;

    protected override async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var topics = BuiltInScenarios.Default.All
            .GroupBy(scenario => scenario.Theme is [_, ..] theme ? theme : "other", StringComparer.OrdinalIgnoreCase)
            .OrderBy(topic => topic.Key, StringComparer.OrdinalIgnoreCase)
            .Select(topic => HelpLayout.FormatList(
                topic.Key,
                topic.Select(scenario => (scenario.Name, (string?)scenario.Title)),
                topic.Max(scenario => scenario.Name.Length)));
        var text = string.Join("\n\n", topics.Append(
            $"To run a scenario, use 'dynamokv run <name>'. The files are in {BuiltInScenarios.DefaultRoot}"));
        await context.Output.WriteLineAsync(
            HelpLayout.Fit(text, context.Streams.GetOutputWidth() ?? int.MaxValue), CancellationToken.None);
        return ExitCodes.Success;
    }

    protected override SettingException CreateUnknownArgumentError(string argument, string name) =>
        new($"Unexpected argument '{argument}'. The 'scenarios' command takes no arguments.");
}
