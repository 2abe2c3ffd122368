using System.CommandLine;

namespace DynamoKv.Web.Cli.Help;

/// <summary>Commands that the help lists together under one heading.</summary>
internal sealed record HelpSection(string Title, IReadOnlyList<Command> Commands);
