using DynamoKv.Web.Api.Riak;
using Microsoft.Net.Http.Headers;

namespace DynamoKv.Web.Api.Data;

/// <summary>
/// Applies "Prefer: return=minimal" (RFC 7240), which moves the fields of a successful response to headers.
/// </summary>
/// <remarks>
/// The status stays 200, so that generated clients keep their types. If headers could not carry the fields unchanged,
/// the preference is ignored, and the caller gets the usual JSON body.
/// </remarks>
internal static class ShortResponses
{
    public const string PreferHeader = "Prefer";
    public const string Preference = "return=minimal";
    public const string AppliedHeader = "Preference-Applied";
    public const string KeyHeader = "X-Dynamo-Key";
    public const string DotHeader = "X-Dynamo-Dot";
    public const string WarningHeader = "X-Dynamo-Warning";
    public const string TimestampHeader = "X-Dynamo-Timestamp";
    public const string ExpiresAtHeader = "X-Dynamo-Expires-At";

    /// <summary>Keeps all headers of a short response within 4 KiB, the default buffer of nginx.</summary>
    private const int MaxKeyAndContextLength = 2 * 1024;

    /// <summary>Adds the headers and returns true if the response to a write is to have no body.</summary>
    public static bool TryAddWriteHeaders(ApiRequestContext call, string context, Dot dot)
    {
        if (!IsRequested(call.Http.Request.Headers) || !TryAddCommonHeaders(call, context))
        {
            return false;
        }

        call.Http.Response.Headers[DotHeader] = dot.ToString();
        return true;
    }

    /// <summary>Adds the headers and returns true if the body of a read is to be its only value.</summary>
    public static bool TryAddReadHeaders(ApiRequestContext call, string context, Sibling only)
    {
        if (!IsRequested(call.Http.Request.Headers) || !ArrivesUnchanged(only) || !TryAddCommonHeaders(call, context))
        {
            return false;
        }

        var headers = call.Http.Response.Headers;
        headers[TimestampHeader] = only.WrittenAt.ToString();
        if (only.ExpiresAt is { } due)
        {
            headers[ExpiresAtHeader] = due.ToString();
        }

        return true;
    }

    // The key lets a client notice a proxy that has changed the path, for example from "a//b" to "a/b".
    private static bool TryAddCommonHeaders(ApiRequestContext call, string context)
    {
        var key = Uri.EscapeDataString(call.Key.Text);
        if (key.Length + context.Length > MaxKeyAndContextLength)
        {
            return false;
        }

        var headers = call.Http.Response.Headers;
        headers[AppliedHeader] = Preference;
        headers[KeyHeader] = key;
        return true;
    }

    // HTTP clients trim a header's value, and many would decompress a value that is stored with a content encoding.
    private static bool ArrivesUnchanged(Sibling sibling) =>
        sibling.ContentType is [not ' ', ..] and [.., not ' '] && RiakMetadata.GetContentEncoding(sibling) is null;

    public static bool IsRequested(IHeaderDictionary headers) =>
        headers.TryGetValue(PreferHeader, out var values) && (values == Preference || IsListed(headers));

    // Only the first "return" preference counts, and its parameters are ignored (RFC 7240, section 2).
    private static bool IsListed(IHeaderDictionary headers)
    {
        foreach (var item in headers.GetCommaSeparatedValues(PreferHeader))
        {
            if (NameValueHeaderValue.TryParse(item.Split(';')[0], out var preference)
                && preference.Name.Equals("return", StringComparison.OrdinalIgnoreCase))
            {
                return HeaderUtilities.RemoveQuotes(preference.Value).Equals("minimal", StringComparison.Ordinal);
            }
        }

        return false;
    }
}
