using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;

namespace DynamoKv.Web.Api;

/// <summary>
/// What If-Match or If-None-Match names: any version, or those with one of these tags (RFC 9110, sections 13.1.1 and
/// 13.1.2).
/// </summary>
/// <param name="IsAny">*: any live version.</param>
/// <param name="Tags">The tags without their quotes; none with *.</param>
internal sealed partial record EntityTags(bool IsAny, IReadOnlyList<(bool IsWeak, string Tag)> Tags)
{
    /// <summary>
    /// Reads a condition; null: there is none. Some clients leave out the quotes, and are understood.
    /// </summary>
    /// <exception cref="ApiException">When it is no list of entity tags.</exception>
    public static EntityTags? Read(StringValues values, string name)
    {
        if (values.Count == 0)
        {
            return null;
        }

        var text = string.Join(',', values.AsEnumerable()).Trim();
        if (text == "*")
        {
            return new EntityTags(true, []);
        }

        var list = List().Match(text);
        return list.Success
            ? new EntityTags(false, [.. list.Groups["tag"].Captures.Select(tag => TagOf(tag.Value))])
            : throw ApiException.BadRequest(
                $"Invalid {name} value '{Shown.Of(text)}'. Send a quoted ETag from an earlier read, a comma-separated "
                + "list of ETags, or *.");
    }

    /// <summary>Whether a tag is among them. Strong comparison: a weak tag is equal to none.</summary>
    /// <param name="current">The tag of what is stored, which is strong, with its quotes.</param>
    /// <param name="isStrong">How they are compared.</param>
    public bool Names(string current, bool isStrong)
    {
        foreach (var (isWeak, tag) in Tags)
        {
            if (!(isWeak && isStrong) && current.AsSpan(1, current.Length - 2).SequenceEqual(tag))
            {
                return true;
            }
        }

        return IsAny;
    }

    private static (bool IsWeak, string Tag) TagOf(string text)
    {
        var isWeak = text.StartsWith("W/", StringComparison.Ordinal);
        return (isWeak, (isWeak ? text[2..] : text).Trim('"'));
    }

    // Atomic, so that a list that is none takes no longer than one that is. Commas without a tag between them are
    // allowed.
    [GeneratedRegex("""^[\s,]*(?<tag>(?>(?:W/)?(?:"[^"]*"|[^\s",*]+)))(?>\s*,[\s,]*(?<tag>(?:W/)?(?:"[^"]*"|[^\s",*]+)))*[\s,]*$""", RegexOptions.CultureInvariant)]
    private static partial Regex List();
}
