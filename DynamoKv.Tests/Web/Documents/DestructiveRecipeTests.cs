using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Documents;

/// <summary>Checks that the manual's commands stop before they delete or overwrite with an empty variable.</summary>
public sealed partial class DestructiveRecipeTests
{
    [Fact]
    public void Every_variable_of_a_destructive_command_is_required()
    {
        string[] folders = ["docs", "deploy", "examples"];
        var commands = folders
            .SelectMany(folder => Directory.EnumerateFiles(Repository.GetPath(folder), "*.md", SearchOption.AllDirectories))
            .Append(Repository.GetPath("README.md"))
            .SelectMany(path => DestructiveCommand.Matches(File.ReadAllText(path).Replace("\\\n", "", StringComparison.Ordinal)))
            .Select(match => match.Value).ToList();

        Assert.Contains(commands, command => command.Contains("--delete", StringComparison.Ordinal));
        ProblemAssert.None(commands.Where(command => UncheckedVariable.IsMatch(command)));
    }

    [GeneratedRegex(@"(\b(rm|mv|cp|scp|rsync|tee|chown|kubectl delete)| >>?) [^`\n]*")]
    private static partial Regex DestructiveCommand { get; }

    [GeneratedRegex(@"\$(\w|\{(?!\w+:[?-]))")]
    private static partial Regex UncheckedVariable { get; }
}
