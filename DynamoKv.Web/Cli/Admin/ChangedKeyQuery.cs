using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Api;
using DynamoKv.Web.Api.Listings;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Lists the keys that have a version from a period.</summary>
internal sealed class ChangedKeyQuery(AdminClient client, ChangePeriod period, string? prefix)
{
    /// <summary>The time of the newest reaped delete, according to the latest page.</summary>
    public Instant? ReapedUntil { get; private set; }

    /// <summary>A warning if values from the period may have expired and been reaped; otherwise, null.</summary>
    public string? ExpiryWarning { get; private set; }

    /// <summary>Returns a warning if a period has deletes whose tombstones have been reaped; otherwise, null.</summary>
    public static string? DescribeReapedDeletes(Instant from, Instant? reapedUntil) => reapedUntil >= from
        ? $"Deletes until {UtcTimeText.Exact(reapedUntil.Value)} may no longer be dated, because the cluster has "
            + "reaped tombstones from that time."
        : null;

    /// <summary>Formats the time and the kind of a change as the first columns of a line.</summary>
    public static string FormatColumns(double? changedAt, string change) =>
        $"{(changedAt is { } time ? UtcTimeText.Exact(ApiDtoMapper.FromSeconds(time)) : "-"),-27}  {change,-11}";

    /// <exception cref="RequestRejectedException">The server cannot list all changes.</exception>
    /// <exception cref="ServerUnreachableException">The server did not respond.</exception>
    public async IAsyncEnumerable<KeyChange> ReadAsync()
    {
        string? cursor = null;
        do
        {
            var page = await ReadPageAsync(cursor);
            if (page.Coverage.Answered < page.Coverage.Needed)
            {
                throw new RequestRejectedException(IncompleteScanText.Describe(
                    "The list of changes", page.Coverage.Missing, page.Coverage.TimedOut ?? []));
            }

            ReapedUntil = page.ReapedUntil is { } time ? ApiDtoMapper.FromSeconds(time) : null;
            ExpiryWarning = page.ExpiredReapedUntil is { } due && ApiDtoMapper.FromSeconds(due) >= period.From
                ? $"Values that expired before {UtcTimeText.ToSecond(ApiDtoMapper.FromSeconds(due))} may have been "
                    + "reaped. Such keys are not listed, even if they were written in the period."
                : null;
            foreach (var change in page.Changes!)
            {
                yield return change;
            }

            cursor = page.NextCursor;
        }
        while (cursor is not null);
    }

    private async Task<KeysAnswer> ReadPageAsync(string? cursor)
    {
        Dictionary<string, string?> parameters = new()
        {
            [ChangePeriodParameters.From.Name] = ChangePeriodParameters.FormatTime(period.From),
            [ChangePeriodParameters.Until.Name] = period.Until is { } end ? ChangePeriodParameters.FormatTime(end) : null,
            [ApiQueryParameters.Prefix.Name] = prefix,
            [ApiQueryParameters.Cursor.Name] = cursor,
            [ApiQueryParameters.Limit.Name] = ApiQueryParameters.MaxPageSize.ToString(CultureInfo.InvariantCulture),
        };
        var query = QueryString.Create(parameters.Where(parameter => parameter.Value is not null));
        return (await client.GetAsync(
            "/api/v1/keys" + query.Value, ApiJson.Default.KeysAnswer,
            (ShortPagesHeader.Name, "true"), (LargePagesHeader.Name, "true")))!;
    }
}
