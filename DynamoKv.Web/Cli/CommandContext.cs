using System.CommandLine;

namespace DynamoKv.Web.Cli;

/// <summary>The output streams and environment of a running command.</summary>
internal sealed class CommandContext : InvocationConfiguration
{
    /// <inheritdoc cref="ParsedCommandLine.Arguments"/>
    public required IReadOnlyList<string> Arguments { get; init; }

    /// <summary>Returns the value of an environment variable, or null if it is not set.</summary>
    public required Func<string, string?> GetEnvironmentVariable { get; init; }

    /// <inheritdoc cref="ParsedCommandLine.Streams"/>
    public StandardStreams Streams { get; init; } = StandardStreams.OfProcess;

    /// <inheritdoc cref="ParsedCommandLine.Time"/>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Returns the context that <see cref="ParsedCommandLine.InvokeAsync"/> attached to a result.</summary>
    public static CommandContext FromParseResult(ParseResult result) => (CommandContext)result.InvocationConfiguration;
}
