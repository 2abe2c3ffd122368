using System.CommandLine;
using DynamoKv.Client;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The base class for commands that use the client library. Maps failures to exit codes.</summary>
internal abstract class DataCommand : CliCommand
{
    private const int MaxQuorum = 1_000; // The server checks the quorum against the replication factor.

    private static readonly string[] CommandSpecificOptions = ["--strict", "--ttl", "--context", "--prefix", "-r", "-w"];

    protected DataCommand(string name, string description, params Option[] options)
        : base(name, description) => AddOptions(
        [
            .. options,
            .. DataConnectionOptions.CreateOptions(),
            CliOptions.CreateFlag("--json", "Print the result as JSON."),
        ]);

    public override string HelpNotes => $"{UsageNotes}\n\n{DataExitCodes.HelpNotes}";

    /// <summary>The explanation and examples that precede the exit codes in the help.</summary>
    protected abstract string UsageNotes { get; }

    public override bool EndsOptions(string argument) => argument == "--";

    public override ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        var parsed = base.Validate(result, arguments);
        return Arguments.Count == 0 || Key.TryCreate(result.GetValue<string>("key"), out _, out var error)
            ? parsed
            : throw new SettingException(error);
    }

    protected static Argument<string> CreateKeyArgument() =>
        new("key") { Description = "The key. If it starts with '-', put '--' before it." };

    protected static Option[] CreateQuorumOptions(string name, string description) =>
    [
        CliOptions.CreatePositiveInteger(name, MaxQuorum, $"{description} Default: the cluster's setting."),
        CliOptions.CreateFlag("--strict", "Use a strict quorum, in which only the key's primary replicas count."),
    ];

    protected static bool? GetSloppyQuorum(DataCommandContext context) =>
        context.Arguments.GetValue<bool>("--strict") ? false : null;

    protected abstract Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken);

    protected sealed override async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var connection = new DataConnectionOptions(result);
        using var client = connection.CreateClient(context);
        await using var output = context.Streams.OpenOutput();
        try
        {
            return await ExecuteAsync(new DataCommandContext(result, connection, client, output), cancellationToken);
        }
        catch (DynamoKvException failure)
        {
            await context.Error.WriteLineAsync(connection.Describe(failure), CancellationToken.None);
            return DataExitCodes.FromError(failure.Error);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            await context.Error.WriteLineAsync(
                $"Cannot use standard input or output: {failure.Message}", CancellationToken.None);
            return DataExitCodes.Rejected;
        }
    }

    protected override bool IsPositional(string argument) => argument == "-" || !argument.StartsWith('-');

    protected override string FormatArgumentCountError(ParseResult result) => "Wrong number of arguments. Expected "
        + $"'{Name}{string.Concat(Arguments.Select(argument => $" <{argument.Name}>"))}'. "
        + (Arguments.Count > 0 && result.UnmatchedTokens.Count > 0
            ? "Put quotes around a key or value that contains spaces, as in \"two words\"."
            : HelpHint);

    // The value is omitted because it may be a secret, as in --token=abc.
    protected override SettingException CreateUnknownArgumentError(string argument, string name) => new(name switch
    {
        "--json" or "--strict" when Options.Any(option => option.Name == name) =>
            $"Option {name} does not take a value.",
        _ when CommandSpecificOptions.Contains(name) => $"Option {name} does not apply to '{Name}'. {HelpHint}",
        _ => $"Unknown option '{TerminalText.Escape(name)}'. "
            + SpellingSuggestions.FormatSuggestion(name, Options.Select(option => option.Name).Where(IsLong), HelpHint)
            + (Arguments.Count > 0 ? " If a key or value starts with '-', put '--' before it." : ""),
    });

    // Every short name is one edit away from -r and -w, so suggesting them would only mislead.
    private static bool IsLong(string name) => name.StartsWith("--", StringComparison.Ordinal);
}
