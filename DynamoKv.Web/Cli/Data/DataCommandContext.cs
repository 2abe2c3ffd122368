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

    public ValueTask PrintJsonAsync(JsonObject json) => PrintLineAsync(FormatJson(json));

    public static string FormatJson(JsonObject json) => TerminalText.Escape(json.ToJsonString(JsonOptions));

    /// <summary>Prints a line for each item. The lines are written together whenever the source has to wait.</summary>
    public async Task PrintLinesAsync<T>(IAsyncEnumerable<T> source, Func<T, string> format)
    {
        var lines = new StringBuilder();
        await using var items = source.GetAsyncEnumerator();
        for (var hasItem = true; hasItem;)
        {
            var next = items.MoveNextAsync().AsTask();
            if (!next.IsCompletedSuccessfully || !await next)
            {
                // A running enumerator cannot be disposed, so wait for it even if the write fails.
                await Task.WhenAll(Output.WriteAsync(Encoding.UTF8.GetBytes(lines.ToString())).AsTask(), next);
                lines.Clear();
            }

            hasItem = await next;
            if (hasItem)
            {
                lines.Append(format(items.Current)).Append('\n');
            }
        }
    }

    public async Task<int> ReportMissingKeyAsync()
    {
        await Errors.WriteLineAsync($"The key {DataText.Quote(Key)} does not exist.");
        return DataExitCodes.NotFound;
    }
}
