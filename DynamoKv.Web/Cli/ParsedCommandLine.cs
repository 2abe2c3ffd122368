using System.CommandLine;

namespace DynamoKv.Web.Cli;

/// <summary>A valid command line that is ready to run.</summary>
/// <param name="Arguments">The settings of a server command, or else the arguments after the command name.</param>
internal sealed record ParsedCommandLine(ParseResult Result, IReadOnlyList<string> Arguments)
{
    /// <summary>The streams for commands that read or print bytes.</summary>
    public StandardStreams Streams { get; init; } = StandardStreams.OfProcess;

    /// <summary>The clock for a command that gives the user time to cancel it.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>The warnings about the command line, which are printed before the command runs.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Runs the command and returns its exit code. Exceptions propagate to the caller.</summary>
    public Task<int> InvokeAsync(
        TextWriter output,
        TextWriter errors,
        Func<string, string?>? environment = null,
        CancellationToken cancellationToken = default)
    {
        foreach (var warning in Warnings)
        {
            errors.WriteLine(warning);
        }

        var context = new CommandContext
        {
            Arguments = Arguments,
            GetEnvironmentVariable = environment ?? Environment.GetEnvironmentVariable,
            Streams = Streams,
            Time = Time,
            Output = new TerminalSafeWriter(output),
            Error = new TerminalSafeWriter(errors),
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = null, // Servers handle signals themselves, and need time to stop gracefully.
        };
        return Result.InvokeAsync(context, cancellationToken);
    }
}
