using System.CommandLine;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests that no command silently discards the value of a repeated option.</summary>
public sealed class RepeatedOptionTests
{
    [Fact]
    public void Every_option_with_a_value_warns_about_a_discarded_one_except_stop()
    {
        var options = (
            from command in ListCommands(new DynamoKvCommand()).OfType<CliCommand>()
            from option in command.Options
            where option.Arity.MaximumNumberOfValues > 0
            select (Command: command, option.Name)).ToList();

        Assert.True(options.Count > 150);
        Assert.Equal(
            ["wait --stop"],
            options.Where(one => CountWarnings(one.Command, one.Name, "1", $"{one.Name}=2") != 1)
                .Select(one => $"{one.Command.Name} {one.Name}"));
        Assert.All(options, one => Assert.Equal(0, CountWarnings(one.Command, one.Name, "1", $"{one.Name}=1")));

        static int CountWarnings(CliCommand command, params string[] arguments)
        {
            var given = new RepeatedOptions();
            command.Normalize(arguments, given);
            return given.Warnings.Count;
        }
    }

    [Theory]
    [InlineData("--port 1 --PORT=2", "--port")]
    [InlineData("--nodes 3 --DynamoKv:Simulation:Nodes=4", "--nodes or --DynamoKv:Simulation:Nodes")]
    [InlineData("node --id a --memory 1GiB --DynamoKv:Storage:Memory=2GiB", "--memory or --DynamoKv:Storage:Memory")]
    [InlineData("node --id a --DynamoKv:Quorum:N=1 --dynamokv:quorum:n=2", "--DynamoKv:Quorum:N")]
    [InlineData("node --id a --strict-quorum --strict-quorum=false", "--strict-quorum")]
    public void A_setting_is_recognized_under_each_of_its_names(string commandLine, string names) => Assert.StartsWith(
        $"Warning: {names} is", Assert.Single(CommandLine.ParseArguments(commandLine.Split(' ')).Warnings),
        StringComparison.Ordinal);

    [Fact]
    public async Task The_command_warns_and_uses_the_last_value()
    {
        await using StringWriter output = new(), errors = new();

        var code = await CliRunner.RunAsync(["backup", "--check", "first", "--check", "second"], output, errors);

        Assert.Equal(1, code);
        Assert.Matches("(?s)^Warning: --check .*second", errors.ToString());
    }

    private static IEnumerable<Command> ListCommands(Command command) =>
        command.Subcommands.Count == 0 ? [command] : command.Subcommands.SelectMany(ListCommands);
}
