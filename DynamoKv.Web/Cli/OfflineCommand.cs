using System.CommandLine;

namespace DynamoKv.Web.Cli;

/// <summary>The base class for commands that work on local files and need no server.</summary>
internal abstract class OfflineCommand(string name, string description) : CliCommand(name, description)
{
    protected const int MaxParallelism = 256;

    protected override bool HasPathArguments => true;

    // Split --name=value into two arguments, because the results manifest redacts the home folder only in paths that
    // are separate arguments.
    public override ParsedCommandLine Validate(ParseResult result, string[] arguments) => base.Validate(
        result,
        [.. arguments.SelectMany(argument => argument is ['-', '-', ..] ? argument.Split('=', 2) : [argument])]);

    protected abstract Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken);

    protected sealed override async Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        try
        {
            return await ExecuteAsync(result, context, cancellationToken);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            await context.Error.WriteLineAsync(
                $"The '{Name}' command failed: {failure.Message} Completed results were kept. "
                + "Use 'run --resume' to continue an interrupted run.",
                CancellationToken.None);
            return ExitCodes.Inconclusive;
        }
    }

    protected static string FormatList(IEnumerable<string> names) =>
        string.Join(",\n", names.Chunk(5).Select(line => $"  {string.Join(", ", line)}"));

    // An option's value may look like another option, as in "check --initial --x".
    protected override bool IsOptionValue(string argument) => true;
}
