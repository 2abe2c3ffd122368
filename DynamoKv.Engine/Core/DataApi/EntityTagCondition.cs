using System.Text.RegularExpressions;

namespace DynamoKv.Engine.DataApi;

/// <summary>A parsed If-Match or If-None-Match header (RFC 9110, sections 13.1.1 and 13.1.2).</summary>
/// <remarks>
/// The W/ prefix is ignored, although the RFC says that a weak tag never satisfies If-Match. The store issues only
/// strong tags, so a weak one with the same text names the same version, and was marked by a proxy that compresses.
/// </remarks>
/// <param name="IsWildcard">True for *, which matches any live version.</param>
/// <param name="Tags">The ETags without quotes. Empty for *.</param>
internal sealed partial record EntityTagCondition(bool IsWildcard, IReadOnlyList<string> Tags)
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
    public bool Matches(string current)
    {
        foreach (var tag in Tags)
        {
            if (current.AsSpan(1, current.Length - 2).SequenceEqual(tag))
            {
                return true;
            }
        }

        return IsWildcard;
    }

    private static string ParseTag(string text) =>
        (text.StartsWith("W/", StringComparison.Ordinal) ? text[2..] : text).Trim('"');

    // Atomic groups prevent backtracking on invalid input. Empty list elements are allowed.
    [GeneratedRegex("""^[\s,]*(?<tag>(?>(?:W/)?(?:"[^"]*"|[^\s",*]+)))(?>\s*,[\s,]*(?<tag>(?:W/)?(?:"[^"]*"|[^\s",*]+)))*[\s,]*$""", RegexOptions.CultureInvariant)]
    private static partial Regex TagListRegex();
}
