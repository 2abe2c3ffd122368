using DynamoKv.Engine.DataApi;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api.Data;

/// <summary>Parses and evaluates HTTP conditional request headers (RFC 9110, section 13).</summary>
/// <remarks>
/// Conditions are evaluated against a quorum read, and the write uses that read's context, so it supersedes only the
/// versions that were checked. The first reachable primary replica checks again in the same step as the write. During a
/// partition, two writes with the same ETag can both succeed and become siblings, because consensus would make them
/// unavailable instead.
/// </remarks>
internal sealed record Preconditions(WriteConditions ForWrites)
{
    public static Preconditions OnlyIfAbsent { get; } = new(WriteConditions.OnlyIfAbsent);

    private DateTimeOffset? IfModifiedSince { get; init; }

    /// <summary>
    /// Parses the conditional headers, or returns null if none are present. An invalid date is ignored, as RFC 9110
    /// requires.
    /// </summary>
    /// <exception cref="ApiException">An ETag list is malformed.</exception>
    public static Preconditions? Parse(IHeaderDictionary headers)
    {
        var (match, noneMatch, modified, unmodified) = (headers.IfMatch, headers.IfNoneMatch, headers.IfModifiedSince, headers.IfUnmodifiedSince);
        if (match.Count + noneMatch.Count + modified.Count + unmodified.Count == 0)
        {
            return null;
        }

        // An ETag condition takes precedence over a date condition.
        var forWrites = new WriteConditions(
            ParseTags(match, HeaderNames.IfMatch), ParseTags(noneMatch, HeaderNames.IfNoneMatch))
        {
            IfUnmodifiedSince = match.Count == 0 ? ParseDate(unmodified)?.ToUnixTimeSeconds() : null,
        };
        return new Preconditions(forWrites) { IfModifiedSince = noneMatch.Count == 0 ? ParseDate(modified) : null };
    }

    /// <summary>Parses the conditions of a put or delete of one key, or returns null if none applies.</summary>
    /// <exception cref="ApiException">An ETag list is malformed, or only a date identifies what was read.</exception>
    public static Preconditions? ParseForWrite(IHeaderDictionary headers, CausalContext? context)
    {
        if (Parse(headers) is not { } conditions)
        {
            return null;
        }

        // The header counts even if its date is invalid or If-Match: * overrides it, because the client relies on it.
        var hasDate = headers.IfUnmodifiedSince.Count > 0;
        if (hasDate && context is null && !conditions.ForWrites.ProtectsUnreadWrites)
        {
            throw ApiException.BadRequest(PreconditionMessages.OnlyDate);
        }

        return conditions.AppliesToWrites ? conditions : null;
    }

    /// <summary>Rejects a conditional write to a resource that has no ETag.</summary>
    public static void RejectConditionalWrite(HttpRequest request)
    {
        var headers = request.Headers;
        if (headers.IfMatch.Count + headers.IfNoneMatch.Count + headers.IfUnmodifiedSince.Count > 0 && !HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
        {
            throw ApiException.BadRequest(
                "This route does not support conditional requests. Remove the If-Match, If-None-Match and "
                + "If-Unmodified-Since headers, which apply only to a single key or Riak object. In a batch, set "
                + "if_match or if_none_match on individual lines instead.");
        }
    }

    /// <summary>Parses the preconditions of a batch line, or returns null if the line has none.</summary>
    public static Preconditions? Parse(string? match, string? noneMatch) => match is null && noneMatch is null
        ? null
        : new Preconditions(new WriteConditions(ParseTags(match, "if_match"), ParseTags(noneMatch, "if_none_match"))
        {
            Messages = PreconditionMessages.ForBatchLines,
        });

    public bool AppliesToWrites => ForWrites is not { IfMatch: null, IfNoneMatch: null, IfUnmodifiedSince: null };

    public bool IsOnlyIfAbsent => ForWrites.IsOnlyIfAbsent;

    public bool HasSpecificETags => ForWrites.HasSpecificETags;

    /// <summary>Returns true if the stored version satisfies the preconditions for a write.</summary>
    public bool AllowsWrite(string? tag, DateTimeOffset lastModified) =>
        ForWrites.AllowsWrite(tag, lastModified.ToUnixTimeSeconds());

    /// <summary>Returns the status for a conditional read of an existing value: 200, 304 or 412.</summary>
    public int GetReadStatus(string tag, DateTimeOffset lastModified) =>
        !ForWrites.IsUnchanged(tag, lastModified.ToUnixTimeSeconds()) ? StatusCodes.Status412PreconditionFailed
        : ForWrites.IfNoneMatch?.Matches(tag) ?? lastModified <= IfModifiedSince
            ? StatusCodes.Status304NotModified
        : StatusCodes.Status200OK;

    private static EntityTagCondition? ParseTags(StringValues values, string name)
    {
        if (values.Count == 0)
        {
            return null;
        }

        var text = string.Join(',', values.AsEnumerable()).Trim();
        return EntityTagCondition.Parse(text) ?? throw ApiException.BadRequest(
            EntityTagCondition.DescribeMalformed($"{name} value '{InputExcerpt.Truncate(text)}'"));
    }

    private static DateTimeOffset? ParseDate(StringValues header) =>
        header.Count == 1 && HeaderUtilities.TryParseDate(header.ToString(), out var date) ? date : null;
}
