using System.Buffers.Text;

namespace DynamoKv.Web.Api.Http;

/// <summary>The place where a listing continues, and the filter of that listing.</summary>
/// <remarks>
/// The URL-safe form is the position in base64url. If the listing has a filter, a dot and the filter in base64url
/// follow. A client may also repeat the filter in its request and send only the position.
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
    public static PageCursor? Parse(IQueryCollection query) =>
        query.GetText(ApiQueryParameters.Cursor.Name)?.Split(Separator) switch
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

    public string Encode() =>
        string.Join(Separator, EncodePart(Position), EncodePart(Filter ?? ""), EncodePart(Period ?? "")).TrimEnd(Separator);

    private static string EncodePart(string text) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(text));

    private static string DecodePart(string part) =>
        part.Length <= MaxPartLength && Base64Url.IsValid(part, out var length) && length > 0
            ? Encoding.UTF8.GetString(Base64Url.DecodeFromChars(part))
            : throw CreateInvalidCursorError();

    public static ApiException CreateInvalidCursorError() =>
        ApiException.BadRequest("The cursor is not valid. Use the next_cursor value from the previous page.");
}
