using DynamoKv.Engine.DataApi;

namespace DynamoKv.Web.Api.Listings;

/// <summary>Defines the period of a key listing, in a query and in a cursor.</summary>
internal static class ChangePeriodParameters
{
    public static readonly QueryParameter From = new(
        "changed_from", ApiValueKind.Decimal,
        "Lists the keys, including deleted ones, that have a version from this time on, in seconds on the cluster's "
        + "clock. The response then has the 'changes' field.");

    public static readonly QueryParameter Until = new(
        "changed_until", ApiValueKind.Decimal,
        "The end of the period, in seconds on the cluster's clock. Default: no end.");

    /// <summary>Returns the period of the query, or else that of the cursor, or else null.</summary>
    public static ChangePeriod? Parse(IQueryCollection query, PageCursor? cursor)
    {
        var continued = cursor?.Period is { } text ? ParseCursor(text) : null;
        var until = GetTime(query, Until) ?? continued?.Until;
        if ((GetTime(query, From) ?? continued?.From) is not { } from)
        {
            return until is null
                ? null
                : throw ApiException.BadRequest($"The query parameter '{Until.Name}' requires '{From.Name}'.");
        }

        return from > until
            ? throw ApiException.BadRequest($"'{From.Name}' must not be later than '{Until.Name}'.")
            : new ChangePeriod(from, until);
    }

    public static string FormatForCursor(ChangePeriod period) =>
        period.Until is { } until ? $"{FormatTime(period.From)} {FormatTime(until)}" : FormatTime(period.From);

    /// <summary>Formats a time exactly, as the value of a query parameter.</summary>
    public static string FormatTime(Instant time) =>
        ApiDtoMapper.ToSeconds(time).ToString("F6", CultureInfo.InvariantCulture);

    private static ChangePeriod ParseCursor(string text) => Array.ConvertAll(text.Split(' '), ParseTime) switch
    {
        [{ } from] => new(from, null),
        [{ } from, { } until] => new(from, until),
        _ => throw PageCursor.CreateInvalidCursorError(),
    };

    private static Instant? GetTime(IQueryCollection query, QueryParameter parameter) =>
        query.GetText(parameter.Name) is not { } text ? null : ParseTime(text) ?? throw ApiException.BadRequest(
            $"The query parameter '{parameter.Name}' must be a number of seconds below 10^11, not "
            + $"'{InputExcerpt.Truncate(text)}'.");

    private static Instant? ParseTime(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
        && seconds is >= 0 and < Instant.MaxSeconds
            ? ApiDtoMapper.FromSeconds(seconds)
            : null;
}
