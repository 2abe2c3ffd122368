using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli;

/// <summary>Runs a dynamokv command in the test process, with an empty environment.</summary>
internal static class CliRunner
{
    private static readonly StandardStreams Redirected = StandardStreams.OfProcess with { IsTerminal = () => false };

    public static async Task<int> RunAsync(string[] arguments, TextWriter output, TextWriter errors) =>
        await (CommandLine.ParseArguments(arguments) with { Streams = Redirected })
            .InvokeAsync(output, errors, _ => null, TestContext.Current.CancellationToken);

    /// <summary>Runs a command that must succeed without writing errors, and returns its output.</summary>
    public static async Task<string> RunAndGetOutputAsync(params string[] arguments)
    {
        await using StringWriter output = new() { NewLine = "\n" }, errors = new();
        Assert.Equal((0, ""), (await RunAsync(arguments, output, errors), errors.ToString()));
        return output.ToString();
    }
}
