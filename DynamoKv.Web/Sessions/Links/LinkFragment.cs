using System.IO.Hashing;

namespace DynamoKv.Web.Sessions.Links;

/// <summary>
/// Packs text for the fragment of a link, which browsers do not send to a web host. The packed form is a checksum, a
/// period, and the compressed text.
/// </summary>
internal static class LinkFragment
{
    /// <summary>Returns the packed text, or null if <see cref="Unpack"/> would refuse it as too large.</summary>
    /// <param name="maxLength">The limit on the expanded text, up to <see cref="UrlTextCodec.MaxLength"/>.</param>
    public static string? Pack(string text, int maxLength) =>
        text.Length <= maxLength
        && UrlTextCodec.Encode(text) is { Length: <= LinkLimits.MaxContentLength } packed
        && UrlTextCodec.Decode(packed) == text
            ? $"{ComputeChecksum(text)}.{packed}"
            : null;

    /// <summary>Returns the text, or null and an error. Ignores a period that ends the link's sentence.</summary>
    public static (string? Text, LinkFragmentError Error) Unpack(string content, int maxLength)
    {
        if (content.Split('.') is not [var checksum, var packed, ..])
        {
            return (null, LinkFragmentError.Damaged);
        }

        try
        {
            if (packed.Length > LinkLimits.MaxContentLength
                || UrlTextCodec.Decode(packed) is not { } text || text.Length > maxLength)
            {
                return (null, LinkFragmentError.TooLarge);
            }

            // A truncated link can still decompress to valid text that lacks its end.
            return ComputeChecksum(text) == checksum
                ? (text, LinkFragmentError.None)
                : (null, LinkFragmentError.Damaged);
        }
        catch (InvalidDataException)
        {
            return (null, LinkFragmentError.Damaged);
        }
    }

    private static string ComputeChecksum(string text) =>
        Convert.ToHexStringLower(XxHash64.Hash(Encoding.UTF8.GetBytes(text)), 0, 4);
}
