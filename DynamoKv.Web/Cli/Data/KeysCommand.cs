using System.Net;
using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The 'keys' command, which prints the live or the changed keys as they arrive.</summary>
internal sealed class KeysCommand() : DataCommand(
    "keys", "List keys.",
    CliOptions.CreateString("--prefix", "text", "List only the keys that start with this text. Default: all keys."),
    CliOptions.CreateString(ChangePeriodOptions.From, "time",
        "List the keys, including deleted ones, that have a version from this time on, such as 2027-01-04T09:10Z."),
    CliOptions.CreateString(ChangePeriodOptions.Until, "time", "End of the period. Default: no end."))
{
    protected override string UsageNotes => """
        Prints one key per line. A key that contains control characters, starts with a double quote, or starts
        or ends with whitespace is printed as a JSON string. With --changed-from, a line starts with the time of
        the change, and whether the key was written, deleted, or written and has since expired.

        Examples:
          dynamokv keys
          dynamokv keys --prefix cart/ --json
          dynamokv keys --changed-from 2027-01-04T09:10Z
        """;

    protected override async Task<int> ExecuteAsync(DataCommandContext context, CancellationToken cancellationToken)
    {
        var prefix = context.Arguments.GetValue<string>("--prefix") is { Length: > 0 } text ? text : null;
        var period = ChangePeriodOptions.Parse(
            context.Arguments.GetValue<string>(ChangePeriodOptions.From),
            context.Arguments.GetValue<string>(ChangePeriodOptions.Until));
        if (period is not null)
        {
            return await ListChangesAsync(context, period, prefix);
        }

        var isJson = context.IsJsonOutput;
        await context.PrintLinesAsync(
            context.Client.ListKeysAsync(prefix, cancellationToken),
            key => isJson ? DataCommandContext.FormatJson(new() { ["key"] = key }) : DataText.FormatLine(key));
        return DataExitCodes.Success;
    }

    private static async Task<int> ListChangesAsync(DataCommandContext context, ChangePeriod period, string? prefix)
    {
        using var client = context.Connection.CreateAdminClient(CommandContext.FromParseResult(context.Arguments));
        var query = new ChangedKeyQuery(client, period, prefix);
        try
        {
            await context.PrintLinesAsync<KeyChange>(
                query.ReadAsync(), context.IsJsonOutput ? FormatJson : FormatLine);
        }
        catch (Exception failure) when (failure is RequestRejectedException or ServerUnreachableException)
        {
            await context.Errors.WriteLineAsync(TerminalText.Escape(failure.Message));
            return failure is RequestRejectedException { Status: < HttpStatusCode.InternalServerError }
                ? DataExitCodes.Rejected
                : DataExitCodes.Unavailable;
        }

        var warning = ChangedKeyQuery.DescribeReapedDeletes(period.From, query.ReapedUntil);
        if (warning is not null)
        {
            await context.Errors.WriteLineAsync($"{warning} Such deletes are not listed.");
        }

        if (query.ExpiryWarning is not null)
        {
            await context.Errors.WriteLineAsync(query.ExpiryWarning);
        }

        return warning is null ? DataExitCodes.Success : DataExitCodes.Incomplete;
    }

    private static string FormatJson(KeyChange change) => DataCommandContext.FormatJson(
        new() { ["key"] = change.Key, ["change"] = change.Change, ["changed_at"] = change.ChangedAt });

    private static string FormatLine(KeyChange change) =>
        $"{ChangedKeyQuery.FormatColumns(change.ChangedAt, change.Change)}  {DataText.FormatLine(change.Key)}";
}
