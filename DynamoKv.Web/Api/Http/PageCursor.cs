using System.Buffers.Text;
using System.Text.Unicode;

namespace DynamoKv.Web.Api.Http;

/// <summary>The place where a listing continues, and the filter of that listing.</summary>
/// <remarks>
/// The URL-safe form is the position in base64url. If the listing has a filter, a dot and the filter in base64url
/// follow. A position means nothing under another filter, so a request may only repeat the cursor's own.
/// </remarks>
/// <param name="Position">The last key of the page, or the number of the next event.</param>
/// <param name="Filter">The prefix of a key listing or the key of an event listing. Null or empty for none.</param>
internal sealed record PageCursor(string Position, string? Filter)
{
    private const char Separator = '.';
    private const int MaxPartLength = 2_048;

    /// <summary>The period of a listing of changes, or null. It is a third part.</summary>
    public string? Period { get; init; }

    /// <summary>Returns the cursor of a request, or null if the request is for the first page.</summary>
    /// <param name="filter">The parameter that selects the entries of the listing.</param>
    public static PageCursor? Parse(IQueryCollection query, QueryParameter filter)
    {
        var cursor = Decode(query.GetText(ApiQueryParameters.Cursor.Name));
        if (cursor is null || query.GetText(filter.Name) is not { } requested || requested == (cursor.Filter ?? ""))
        {
            return cursor;
        }

        var origin = cursor.Filter is { } own ? $"with {filter.Name} '{InputExcerpt.Truncate(own)}'"
            : $"without a {filter.Name}";
        throw ApiException.BadRequest(
            $"The cursor is from a listing {origin}, but the request has {filter.Name} "
            + $"'{InputExcerpt.Truncate(requested)}'. Omit '{filter.Name}' to continue that listing, or omit 'cursor' "
            + "to start a new one.");
    }

    public string Encode() =>
        string.Join(Separator, EncodePart(Position), EncodePart(Filter ?? ""), EncodePart(Period ?? "")).TrimEnd(Separator);

    private static string EncodePart(string text) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text));

    private static PageCursor? Decode(string? text) => text?.Split(Separator) switch
    {
        null or [""] => null,
        [var position] => new PageCursor(DecodePart(position), null),
        [var position, var filter] => new PageCursor(DecodePart(position), DecodePart(filter)),
        [var position, var filter, var period] =>
            new PageCursor(DecodePart(position), filter is "" ? null : DecodePart(filter))
            {
                Period = DecodePart(period),
            },
        _ => throw CreateInvalidCursorError(),
    };

    // Words such as "null" and "None" are valid base64url, but their bytes are not UTF-8.
    private static string DecodePart(string part) =>
        part.Length <= MaxPartLength && Base64Url.IsValid(part)
        && Base64Url.DecodeFromChars(part) is { Length: > 0 } bytes && Utf8.IsValid(bytes)
            ? Encoding.UTF8.GetString(bytes)
            : throw CreateInvalidCursorError();

    public static ApiException CreateInvalidCursorError() =>
        ApiException.BadRequest(
            "The cursor is not valid. Use the next_cursor value from the previous page, or omit 'cursor' for the "
            + "first page.");
}
