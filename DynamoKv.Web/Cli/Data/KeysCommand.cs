namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'keys' command, which prints the live keys as they arrive.</summary>
internal sealed class KeysCommand() : DataCommand(
    "keys", "List keys.", CliOptions.CreateString("--prefix", "text", "List only the keys that start with this text. Default: all keys."))
{
    protected override string UsageNotes => """
        Prints one key per line. A key that contains control characters, starts with a double quote, or starts
        or ends with whitespace is printed as a JSON string.

        Examples:
          dynamokv keys
          dynamokv keys --prefix cart/ --json
        """;

    protected override async Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken)
    {
        var prefix = context.Arguments.GetValue<string>("--prefix") is { Length: > 0 } text ? text : null;
        var isJson = context.IsJsonOutput;
        await foreach (var key in context.Client.ListKeysAsync(prefix, cancellationToken))
        {
            await (isJson
                ? context.PrintJsonAsync(new() { ["key"] = key })
                : context.PrintLineAsync(DataText.FormatLine(key)));
        }

        return DataExitCodes.Success;
    }
}
