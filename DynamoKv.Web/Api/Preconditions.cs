using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api;

/// <summary>
/// If-Match, If-None-Match, If-Modified-Since and If-Unmodified-Since (RFC 9110, section 13), which all routes of
/// values take.
/// </summary>
internal sealed record Preconditions
{
    private EntityTags? Match { get; init; }

    private EntityTags? NoneMatch { get; init; }

    private DateTimeOffset? ModifiedSince { get; init; }

    private DateTimeOffset? UnmodifiedSince { get; init; }

    /// <summary>The conditions of a request; null: it has none.</summary>
    /// <exception cref="ApiException">When one is malformed. A date that is none is no condition, as the standard wants it.</exception>
    public static Preconditions? Of(IHeaderDictionary headers)
    {
        var (match, noneMatch, modified, unmodified) = (headers.IfMatch, headers.IfNoneMatch, headers.IfModifiedSince, headers.IfUnmodifiedSince);
        return match.Count + noneMatch.Count + modified.Count + unmodified.Count == 0 ? null : new Preconditions
        {
            Match = EntityTags.Read(match, HeaderNames.IfMatch),
            NoneMatch = EntityTags.Read(noneMatch, HeaderNames.IfNoneMatch),
            ModifiedSince = noneMatch.Count == 0 ? Date(modified) : null, // a tag says more than a time, which then does not count
            UnmodifiedSince = match.Count == 0 ? Date(unmodified) : null,
        };
    }

    /// <summary>Refuses a write that depends on the version of something that has none.</summary>
    /// <exception cref="ApiException">When it does.</exception>
    public static void RefuseWrites(HttpRequest request)
    {
        var headers = request.Headers;
        if (headers.IfMatch.Count + headers.IfNoneMatch.Count + headers.IfUnmodifiedSince.Count > 0 && !HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
        {
            throw ApiException.BadRequest(
                "This route does not support conditional requests. Use If-Match, If-None-Match and "
                + "If-Unmodified-Since with /data/{key}. In a batch, set if_match or if_none_match on individual "
                + "lines.");
        }
    }

    /// <summary>The conditions of a line of a batch; null: it has none.</summary>
    /// <exception cref="ApiException">When one is malformed.</exception>
    public static Preconditions? Of(string? match, string? noneMatch) => match is null && noneMatch is null ? null : new Preconditions
    {
        Match = EntityTags.Read(match, "if_match"),
        NoneMatch = EntityTags.Read(noneMatch, "if_none_match"),
    };

    /// <summary>Whether a write depends on what is stored.</summary>
    public bool BindWrites => Match is not null || NoneMatch is not null || UnmodifiedSince is not null;

    /// <summary>
    /// Whether the only condition is that nothing live is stored: the coordinator then sees to it by itself.
    /// </summary>
    public bool IsOnlyIfAbsent => NoneMatch is { IsAny: true } && Match is null && UnmodifiedSince is null;

    /// <summary>
    /// Whether the client names the very version that it has seen, which the write may then supersede.
    /// </summary>
    public bool NamesVersion => Match is { IsAny: false };

    /// <summary>Whether a write may be done.</summary>
    /// <param name="tag">The tag of what is stored, with its quotes; null: nothing live is.</param>
    /// <param name="lastModified">When that was written.</param>
    public bool AllowWrite(string? tag, DateTimeOffset lastModified) =>
        IsMatched(tag, lastModified) && !(tag is not null && NoneMatch?.Names(tag, isStrong: false) == true);

    /// <summary>
    /// The status of a read of something that is there: 200, 304 when the client has it already, 412.
    /// </summary>
    public int StatusOfRead(string tag, DateTimeOffset lastModified) =>
        !IsMatched(tag, lastModified) ? StatusCodes.Status412PreconditionFailed
        : NoneMatch?.Names(tag, isStrong: false) ?? (ModifiedSince is { } since && lastModified <= since) ? StatusCodes.Status304NotModified
        : StatusCodes.Status200OK;

    private bool IsMatched(string? tag, DateTimeOffset lastModified) =>
        (Match is null || (tag is not null && Match.Names(tag, isStrong: true)))
        && !(tag is not null && UnmodifiedSince is { } since && lastModified > since);

    private static DateTimeOffset? Date(StringValues header) =>
        header.Count == 1 && HeaderUtilities.TryParseDate(header.ToString(), out var date) ? date : null;
}
