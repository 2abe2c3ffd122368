using System.Text.Json.Nodes;
using System.Text.Unicode;
using DynamoKv.Client;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'get' command, which prints a key's value or all of its siblings.</summary>
internal sealed class GetCommand : DataCommand
{
    public GetCommand()
        : base("get", "Print the value of a key.", CreateQuorumOptions("-r", "Number of replicas that must respond.")) =>
        Add(CreateKeyArgument());

    protected override string UsageNotes => """
        Prints the value's exact bytes to a file or pipe. If the key has siblings (concurrent values), prints one
        per line, and shows the command that resolves them.

        Examples:
          dynamokv get cart
          dynamokv get photo > photo.png
          dynamokv get cart --json --url http://localhost:8080
        """;

    protected override async Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken)
    {
        var options = new GetOptions
        {
            ReadQuorum = context.Arguments.GetValue<int?>("-r"),
            SloppyQuorum = GetSloppyQuorum(context),
        };
        var read = await context.Client.GetAsync(context.Key, options, cancellationToken);
        if (context.IsJsonOutput)
        {
            await context.PrintJsonAsync(new()
            {
                ["key"] = context.Key,
                ["context"] = read.Context.Token,
                ["siblings"] = new JsonArray([.. read.Siblings.Select(ToJson)]),
            });
        }
        else if (read.Siblings is [var only])
        {
            await PrintValueAsync(context, only.Value, cancellationToken);
        }
        else
        {
            foreach (var sibling in read.Siblings)
            {
                await context.PrintLineAsync(DataText.FormatLine(sibling.Value));
            }
        }

        return read.Siblings.Count switch
        {
            0 => await context.ReportMissingKeyAsync(),
            1 => DataExitCodes.Success,
            _ => await ReportSiblingsAsync(context, read),
        };
    }

    private static async Task PrintValueAsync(
        DataCommandContext context, BinaryData value, CancellationToken cancellationToken)
    {
        if (!context.Streams.IsTerminal())
        {
            await context.Output.WriteAsync(value, cancellationToken);
        }
        else if (DataText.IsSafeForTerminal(value))
        {
            var text = value.ToString();
            await context.PrintLineAsync(text.EndsWith('\n') ? text[..^1] : text);
        }
        else
        {
            await context.PrintLineAsync(DataText.FormatLine(value));
            await context.Errors.WriteLineAsync(
                "The value is shown escaped because it is not printable. For the exact bytes, redirect the output.",
                CancellationToken.None);
        }
    }

    private static async Task<int> ReportSiblingsAsync(DataCommandContext context, GetResult read)
    {
        string[] arguments =
            [.. context.Connection.Arguments, $"--context={read.Context.Token}", "--", context.Key, "-"];
        await context.Errors.WriteLineAsync(
            $"The key {DataText.Quote(context.Key)} has {read.Siblings.Count} siblings. To resolve them, pipe the "
            + "merged value into this command, or replace the final '-' with the value:");
        await context.Errors.WriteLineAsync(
            $"  dynamokv put {string.Join(' ', arguments.Select(ShellQuoting.Quote))}");
        return DataExitCodes.Siblings;
    }

    private static JsonObject ToJson(StoredSibling sibling)
    {
        var isText = Utf8.IsValid(sibling.Value);
        return new JsonObject
        {
            ["value"] = isText ? sibling.Value.ToString() : Convert.ToBase64String(sibling.Value),
            ["encoding"] = isText ? "utf8" : "base64",
            ["content_type"] = sibling.Value.MediaType,
            ["written_at"] = ToUnixSeconds(sibling.WrittenAt),
            ["expires_at"] = ToUnixSeconds(sibling.ExpiresAt),
        };
    }

    private static decimal? ToUnixSeconds(DateTimeOffset? time) => time?.ToUnixTimeMilliseconds() / 1_000m;
}
