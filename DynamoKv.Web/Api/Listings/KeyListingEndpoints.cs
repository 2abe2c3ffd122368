using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Queries;

namespace DynamoKv.Web.Api.Listings;

/// <summary>Maps GET /keys, which lists the live or the changed keys.</summary>
internal static class KeyListingEndpoints
{
    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi(
                "GET", "/keys", ListKeysAsync, ApiQueryParameters.Prefix, ApiQueryParameters.Limit,
                ApiQueryParameters.Cursor, ChangePeriodParameters.From, ChangePeriodParameters.Until,
                ApiQueryParameters.AllowPartial)
            .Describe<KeysAnswer>(ApiTag.Data, "listKeys", "List keys",
                "Returns one page of live keys, sorted by their UTF-8 bytes. On the last page, next_cursor is null. "
                + "If keys may be missing, returns 503 with the coverage, unless partial is true. A node that "
                + "has not joined a cluster always returns 503.",
                400, 404, 503)
            .WithMetadata(ShortPagesHeader.Instance);
    }

    private static async Task<IResult> ListKeysAsync(ApiRequestContext call)
    {
        var cursor = PageCursor.Parse(call.Query, ApiQueryParameters.Prefix);
        var prefix = call.Query.GetText(ApiQueryParameters.Prefix.Name) ?? cursor?.Filter ?? "";
        var limit = call.Query.GetInteger(ApiQueryParameters.Limit.Name, 1, ApiQueryParameters.MaxPageSize)
            ?? ApiQueryParameters.DefaultPageSize;
        limit = LargePagesHeader.ParseLimit(call.Http.Request) ?? limit;
        var budget = ShortPagesHeader.ParseBudget(call.Http.Request);
        var period = ChangePeriodParameters.Parse(call.Query, cursor);
        var allowsPartial = call.Query.GetFlag(ApiQueryParameters.AllowPartial.Name);
        var after = ParseLastKey(cursor);
        await (call.TestConnection?.TakeOnlyTurnAsync(prefix) ?? Task.CompletedTask);
        var page = await KeyListing.ListAsync(
            call.Session, call.LatestSnapshot, prefix, period, after, limit, budget, call.CancellationToken);
        var isRefused = !page.IsComplete && !allowsPartial;
        call.TestConnection?.RecordListing(
            DescribePage(prefix, after, isRefused ? null : [.. page.Rows.Select(row => row.Key)]));
        var periodText = period is null ? null : ChangePeriodParameters.FormatForCursor(period);
        var next = page.NextAfter is { } last
            ? new PageCursor(last.Text, prefix) { Period = periodText }.Encode()
            : null;
        var coverage = new CoverageInfo(
            page.RespondingNodeCount, page.IsComplete ? page.RespondingNodeCount : page.TotalNodeCount,
            [.. page.UnresponsiveNodes.Select(node => node.Value)])
        {
            TimedOut = page.TimedOutNodes.IsEmpty ? null : ApiDtoMapper.ToNodeNames(page.TimedOutNodes),
        };
        if (isRefused)
        {
            return RefuseIncompletePage(coverage, call.Time);
        }

        var response = new KeysAnswer([.. page.Rows.Select(row => row.Key.Text)], next, coverage);
        var now = call.Session.Now;
        return JsonBodyResult.Create(period is null ? response : response with
        {
            Changes = [.. page.Rows.Select(row => KeyChange.Create(row.Key, period.FindLatest(row.Versions), now))],
            ReapedUntil = ApiDtoMapper.ToSecondsOrNull(UndoHorizon.Read(call.Session).ReapedUntil),
            ExpiredReapedUntil = now.SinceStart - call.Session.Options.Reaping?.Grace is { Ticks: > 0 } due
                ? due.TotalSeconds
                : null,
        });
    }

    /// <param name="keys">The keys of the page, or null if it is refused.</param>
    private static string DescribePage(string prefix, Key? after, Key[]? keys) => "lists the keys"
        + (prefix.Length == 0 ? "" : $" with the prefix '{prefix}'")
        + (after is { } last ? $" after '{last.Text}'" : "")
        + keys switch
        {
            null => ", but too few nodes respond",
            [] => " and gets none",
            _ => $" and gets {QuotedNames.Format(keys.Select(key => key.Text))}",
        };

    // There is no Retry-After, because clients would avoid this node, which is not at fault.
    private static JsonBodyResult RefuseIncompletePage(CoverageInfo coverage, TimeProvider time)
    {
        var error = IncompleteScanText.Describe("The list", coverage.Missing, coverage.TimedOut ?? [])
            + " An HTTP request can accept missing keys with partial=true.";
        var problem = ProblemResults.CreateDetails(StatusCodes.Status503ServiceUnavailable, error, time);
        return ProblemResults.Create(problem with { Coverage = coverage });
    }

    private static Key? ParseLastKey(PageCursor? cursor) => cursor is null ? null
        : Key.TryCreate(cursor.Position, out var key, out var error) ? key : throw ApiException.BadRequest(error);
}
