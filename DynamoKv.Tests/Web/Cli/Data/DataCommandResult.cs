using System.Text.Json;
using DynamoKv.Web.Cli;

namespace DynamoKv.Tests.Cli.Data;

/// <summary>The exit code and output of a put, get, delete or keys command that ran in the test process.</summary>
internal sealed record DataCommandResult(int Code, byte[] Bytes, string Errors)
{
    public string Output => Encoding.UTF8.GetString(Bytes);

    public JsonElement Json => JsonElement.Parse(Bytes);

    public static async Task<DataCommandResult> RunAsync(
        string[] arguments, string? token = null, Stream? input = null, bool isTerminal = false, Stream? output = null)
    {
        using var captured = new MemoryStream();
        await using var errors = new StringWriter { NewLine = "\n" };
        var command = CommandLine.ParseArguments(arguments) with
        {
            Streams = new StandardStreams(() => input ?? Stream.Null, () => output ?? captured, () => isTerminal),
        };
        var code = await command.InvokeAsync(
            TextWriter.Null,
            errors,
            name => name == "DYNAMOKV_TOKEN" ? token : null,
            TestContext.Current.CancellationToken);
        return new DataCommandResult(code, captured.ToArray(), errors.ToString());
    }
}
