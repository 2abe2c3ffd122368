using System.Text.Json;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The context of a running admin command: its arguments, options, API client and output writers.</summary>
internal sealed class AdminCommandContext(
    AdminClient client, IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> options, TextWriter output, TextWriter errors)
{
    public AdminClient Client => client;

    public IReadOnlyList<string> Arguments => arguments;

    public TextWriter Output => output;

    /// <summary>The writer for warnings and progress messages, which are not part of the command's output.</summary>
    public TextWriter ErrorOutput => errors;

    public StandardStreams Streams { get; init; } = StandardStreams.OfProcess;

    /// <summary>The servers that the user selected with --url or the environment, or null if neither is set.</summary>
    public string? SelectedUrl { get; init; }

    /// <summary>The data folder that a node would use in this environment without --data.</summary>
    public string DefaultDataFolder { get; init; } = "";

    /// <summary>The command's name and options, quoted for a shell.</summary>
    public string CommandText { get; init; } = "";

    public bool IsJsonOutput => HasOption("json");

    public bool HasOption(string name) => options.ContainsKey(name);

    /// <summary>Returns the value of an option, or null if the option was not specified.</summary>
    public string? GetOption(string name) => options.GetValueOrDefault(name);

    public Task WarnAsync(string? warning) => warning is null ? Task.CompletedTask : errors.WriteLineAsync(warning);

    public async Task<int> GetAndPrintAsync(string path, Action<JsonElement, TextWriter> writeTable) =>
        await PrintResponseAsync(await client.GetAsync(path), writeTable);

    /// <summary>Prints a response as a table, or as raw JSON with --json.</summary>
    public async Task<int> PrintResponseAsync(JsonElement response, Action<JsonElement, TextWriter> writeTable)
    {
        if (IsJsonOutput)
        {
            await output.WriteLineAsync(response.GetRawText());
        }
        else
        {
            writeTable(response, output);
        }

        return ExitCodes.Success;
    }
}
