using DynamoKv.Engine.Projections.Entries;
using DynamoKv.Web.Api.Diagnostics;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Api.Runs;

namespace DynamoKv.Web.Api.Events;

/// <summary>Maps GET /events.</summary>
internal static class EventEndpoints
{
    /// <summary>
    /// The maximum number of log entries scanned per page. Because of this limit, even a short page can have a next
    /// cursor.
    /// </summary>
    private const int MaxScannedEntries = 20_000;

    private const int MaxConflicts = 100;

    public static void Map(IEndpointRouteBuilder routes) =>
        routes.MapApi("GET", "/events", ListEventsAsync, ApiQueryParameters.EventKey, ApiQueryParameters.Limit, ApiQueryParameters.Cursor, ApiQueryParameters.QueriedNode)
            .Describe<EventsAnswer>(ApiTag.Diagnostics, "listEvents", "List recent events",
                "Returns the most recent events in chronological order. Use next_cursor to fetch older events. On a "
                + "real cluster, the list can be incomplete, because only recent events are retained and members "
                + "report all their events only while a client is watching the cluster. However, members always "
                + "retain the latest writes and errors for each key. Specify 'key' to include those events on the "
                + "first page.", 400, 404);

    private static async Task<IResult> ListEventsAsync(ApiRequestContext call)
    {
        var limit = call.Query.GetInteger(ApiQueryParameters.Limit.Name, 1, ApiQueryParameters.MaxPageSize) ?? ApiQueryParameters.DefaultPageSize;
        var cursor = PageCursor.Parse(call.Query, ApiQueryParameters.EventKey);
        var key = ParseKeyFilter(call.Query.GetText(ApiQueryParameters.EventKey.Name) ?? cursor?.Filter);
        var tick = call.Session.Current;
        var viewer = call.GetReportingNode();
        var (page, next) = ReadPage(call, key, Math.Min(ParseEventNumber(cursor), tick.Playback.LastEvent), limit);
        if (key is { } queriedKey && cursor is null
            && await call.Session.GetKeyEventsAsync(queriedKey, call.CancellationToken) is { Count: > 0 } retained)
        {
            (page, next) = MergeRetainedEvents(page, next, retained, limit);
        }

        EventInfo ToDto(LogEntry entry) => EventDtoMapper.ToEventInfo(entry, key);
        var history = key is null ? [] : page.Where(entry => entry.What is TraceEvent.VersionsStored).Select(ToDto);
        var rows = await VectorClockEndpoints.ReadRowsAsync(call, viewer);
        var nextCursor = next is { } number ? CreateCursor(number, key) : null;
        return JsonBodyResult.Create(new EventsAnswer(
            viewer.Value, tick.Playback.LastEvent, [.. page.Select(ToDto)], nextCursor, [.. history],
            [.. rows.Where(row => row.Versions.Siblings.Length > 1).Take(MaxConflicts).Select(row => new ConflictInfo(row.Key.Text, ApiDtoMapper.ToSiblingInfos(row.Versions)))],
            ApiDtoMapper.ToCounterMap(VectorClockEndpoints.MergeClocks(rows)), call.UnixTimeNow));
    }

    /// <summary>Scans backward from an event. Returns the matches, oldest first, and the event to scan next.</summary>
    private static (List<LogEntry> Page, long? Next) ReadPage(ApiRequestContext call, Key? key, long last, int limit)
    {
        var first = Math.Max(call.Session.FirstEvent, last - MaxScannedEntries + 1);
        var entries = call.Session.ReadLog(first, (int)(last - first + 1));
        LogEntry? Find(long number) => number <= 0 ? null
            : number >= first && number - first < entries.Count ? entries[(int)(number - first)]
            : call.Session.ReadLog(number, 1) is [var older] ? older : null;
        var page = new List<LogEntry>();
        var index = entries.Count - 1;
        for (; index >= 0 && page.Count < limit; index--)
        {
            if (key is not { } wanted || EntryFilter.Concerns(entries[index], wanted, Find))
            {
                page.Add(entries[index]);
            }
        }

        page.Reverse();
        var oldestSeen = index >= 0 ? entries[index].Number : first - 1;
        return (page, oldestSeen >= call.Session.FirstEvent ? oldestSeen : null);
    }

    /// <summary>
    /// Merges the events that nodes have retained into a page of log entries. If the page overflows, the oldest log
    /// entries move to the next page.
    /// </summary>
    private static (List<LogEntry> Page, long? Next) MergeRetainedEvents(
        List<LogEntry> page, long? next, IReadOnlyList<LogEntry> retained, int limit)
    {
        var merged = RetainedEventMerger.Merge(page, next is null ? retained : retained.Where(one => page.Count == 0 || one.At >= page[0].At));
        var excess = Math.Max(0, merged.Count - limit);
        var older = merged.Take(excess).LastOrDefault(one => one.Number > 0);
        return (merged[excess..], older?.Number ?? next);
    }

    private static string CreateCursor(long number, Key? key) =>
        new PageCursor(number.ToString(CultureInfo.InvariantCulture), key?.Text).Encode();

    private static long ParseEventNumber(PageCursor? cursor) => cursor is null ? long.MaxValue
        : long.TryParse(cursor.Position, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number
        : throw ApiException.BadRequest(
            "The cursor is not valid for this route. Use the next_cursor value from the previous page.");

    private static Key? ParseKeyFilter(string? text) => text is null ? null
        : Key.TryCreate(text, out var key, out var error) ? key : throw ApiException.BadRequest(error);
}
