using System.IO.Hashing;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Puts an assignment file into the fragment of a link, which browsers do not send to a web host.</summary>
internal static class AssignmentLink
{
    public const string PagePath = "homework";

    private const string Marker = "#assignment=";

    /// <summary>Returns the link, or null if it would be too long.</summary>
    public static string? Create(string baseUri, string text) =>
        UrlTextCodec.Encode(text) is { Length: <= LinkLimits.MaxContentLength } packed
        && UrlTextCodec.Decode(packed) == text
            ? $"{baseUri}{PagePath}{Marker}{ComputeChecksum(text)}.{packed}"
            : null;

    public static bool IsLink(string address) => address.Contains(Marker, StringComparison.Ordinal);

    /// <summary>Returns the text of the assignment, or null if the link is damaged or too long.</summary>
    public static string? Read(string address)
    {
        if (address.Split(Marker) is not [_, var fragment]
            || fragment.Split('.') is not [var checksum, { Length: <= LinkLimits.MaxContentLength } packed, ..])
        {
            return null;
        }

        try
        {
            // A truncated link can still decompress to a valid assignment that lacks its last items.
            return UrlTextCodec.Decode(packed) is var text && ComputeChecksum(text) == checksum ? text : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    private static string ComputeChecksum(string text) =>
        Convert.ToHexStringLower(XxHash64.Hash(Encoding.UTF8.GetBytes(text)), 0, 4);
}
