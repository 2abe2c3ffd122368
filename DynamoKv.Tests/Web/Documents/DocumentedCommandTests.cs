using System.Text.RegularExpressions;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks that the CLI accepts every command line in the documentation.</summary>
public sealed partial class DocumentedCommandTests
{
    private static readonly (string Place, string Sample)[] Placeholders = [("$founders",
            "node-1=http://10.0.0.1:8081,node-2=http://10.0.0.2:8081"),
        ("<folder>", "data"), ("<key>", "cart")];

    [Fact]
    public void Every_documented_command_line_parses()
    {
        string[] pages = [Repository.GetPath("README.md"), Repository.GetPath("CONTRIBUTING.md"),
            .. Directory.GetFiles(Repository.GetPath("docs"), "*.md", SearchOption.AllDirectories)];
        var commands =
                pages.SelectMany(
                    page =>
                        CommandRegex()
                            .Matches(File.ReadAllText(page))
                            .Select(match => (Page: Path.GetFileName(page), Words: match.Groups["words"].Value.Trim())))
            .ToArray();

        Assert.InRange(commands.Length, 30, 400);
        ProblemAssert.None(commands.Select(command => GetParseError(command.Words) is { } error ? $"{command.Page}: {command.Words}: {error}" : null).OfType<string>().Distinct());
    }

    [Theory]
    [InlineData("run first.yaml --repaet 4")]
    [InlineData("admin forgett node-3")]
    [InlineData("backup --every")]
    [InlineData("node --id node-1 --founder x")]
    public void Detects_a_misspelled_command_or_option(string command) => Assert.NotNull(GetParseError(command));

    private static string? GetParseError(string command)
    {
        string[] arguments =
                [.. Placeholders.Aggregate(
                    command, (text, one) => text.Replace(one.Place, one.Sample, StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        try
        {
            CommandLine.ParseArguments(arguments);
            return null;
        }
        catch (SettingException exception)
        {
            return exception.Message;
        }
    }

    // Matches a command up to a comment, a pipe, a semicolon, a backtick or the end of the line.
    [GeneratedRegex(@"(?:(?<![\w./`:-])dynamokv|dotnet run (?:-c Release )?--project DynamoKv\.Web(?: --)?) (?<words>(?:--)?[a-z][^`\n#|;]*?)(?= +#|`|\n|\||;|$)")]
    private static partial Regex CommandRegex();
}
