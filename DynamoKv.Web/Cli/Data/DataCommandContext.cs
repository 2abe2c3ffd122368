using System.CommandLine;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Client;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The arguments, client and streams of a running put, get, delete or keys command.</summary>
/// <param name="Output">Standard output. Text is written as UTF-8 with LF line endings, whatever the locale.</param>
internal sealed record DataCommandContext(
    ParseResult Arguments, DataConnectionOptions Connection, IDynamoKvClient Client, Stream Output)
{
    public static readonly JsonSerializerOptions JsonOptions =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    public StandardStreams Streams => CommandContext.FromParseResult(Arguments).Streams;

    public TextWriter Errors => Arguments.InvocationConfiguration.Error;

    public bool IsJsonOutput => Arguments.GetValue<bool>("--json");

    public string Key => Arguments.GetRequiredValue<string>("key");

    public ValueTask PrintLineAsync(string line) => Output.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"));

    public ValueTask PrintJsonAsync(JsonObject json) =>
        PrintLineAsync(TerminalText.Escape(json.ToJsonString(JsonOptions)));

    public async Task<int> ReportMissingKeyAsync()
    {
        await Errors.WriteLineAsync($"The key {DataText.Quote(Key)} does not exist.");
        return DataExitCodes.NotFound;
    }
}
