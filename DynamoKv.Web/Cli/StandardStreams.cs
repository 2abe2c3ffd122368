namespace DynamoKv.Web.Cli;

/// <summary>Standard input and output as bytes, for data that must not pass through a text encoding.</summary>
/// <param name="OpenInput">Opens standard input. The caller disposes the stream.</param>
/// <param name="OpenOutput">Opens standard output. The caller disposes the stream.</param>
/// <param name="IsTerminal">Returns true if standard output is a terminal.</param>
internal sealed record StandardStreams(Func<Stream> OpenInput, Func<Stream> OpenOutput, Func<bool> IsTerminal)
{
    /// <summary>The width to assume for a terminal that does not report one.</summary>
    public const int DefaultWidth = 80;

    public static StandardStreams OfProcess { get; } =
        new(Console.OpenStandardInput, Console.OpenStandardOutput, () => !Console.IsOutputRedirected);

    /// <summary>Returns the number of columns of the terminal, which is not positive if it is unknown.</summary>
    public Func<int> GetTerminalWidth { get; init; } = () => Console.WindowWidth;

    /// <summary>Returns the number of columns that the output must fit, or null if it is redirected.</summary>
    public int? GetOutputWidth() => !IsTerminal() ? null : GetTerminalWidth() is > 0 and var width ? width : DefaultWidth;
}
