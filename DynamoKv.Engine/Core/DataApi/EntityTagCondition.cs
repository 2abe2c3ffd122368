using System.Text.RegularExpressions;

namespace DynamoKv.Engine.DataApi;

/// <summary>A parsed If-Match or If-None-Match header (RFC 9110, sections 13.1.1 and 13.1.2).</summary>
/// <param name="IsWildcard">True for *, which matches any live version.</param>
/// <param name="Tags">The ETags without quotes. Empty for *.</param>
internal sealed partial record EntityTagCondition(bool IsWildcard, IReadOnlyList<(bool IsWeak, string Tag)> Tags)
{
    /// <summary>
    /// Parses a list of ETags, or returns null if it is malformed. Unquoted ETags are accepted because some clients
    /// send them.
    /// </summary>
    public static EntityTagCondition? Parse(string text)
    {
        text = text.Trim();
        if (text == "*")
        {
            return new EntityTagCondition(true, []);
        }

        var list = TagListRegex().Match(text);
        return list.Success
            ? new EntityTagCondition(false, [.. list.Groups["tag"].Captures.Select(tag => ParseTag(tag.Value))])
            : null;
    }

    /// <summary>Describes a value that <see cref="Parse"/> rejected. The subject names the header or field.</summary>
    public static string DescribeMalformed(string subject) =>
        $"Invalid {subject}. Send a quoted ETag from an earlier read, a comma-separated list of ETags, or *.";

    /// <summary>Returns true if the header matches the stored ETag.</summary>
    /// <param name="current">The stored version's strong ETag, including quotes.</param>
    /// <param name="isStrong">True for strong comparison, in which a weak ETag never matches.</param>
    public bool Matches(string current, bool isStrong)
    {
        foreach (var (isWeak, tag) in Tags)
        {
            if (!(isWeak && isStrong) && current.AsSpan(1, current.Length - 2).SequenceEqual(tag))
            {
                return true;
            }
        }

        return IsWildcard;
    }

    private static (bool IsWeak, string Tag) ParseTag(string text)
    {
        var isWeak = text.StartsWith("W/", StringComparison.Ordinal);
        return (isWeak, (isWeak ? text[2..] : text).Trim('"'));
    }

    // Atomic groups prevent backtracking on invalid input. Empty list elements are allowed.
    [GeneratedRegex("""^[\s,]*(?<tag>(?>(?:W/)?(?:"[^"]*"|[^\s",*]+)))(?>\s*,[\s,]*(?<tag>(?:W/)?(?:"[^"]*"|[^\s",*]+)))*[\s,]*$""", RegexOptions.CultureInvariant)]
    private static partial Regex TagListRegex();
}
