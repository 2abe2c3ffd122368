using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Puts an assignment file into the fragment of a link, which browsers do not send to a web host.</summary>
internal static class AssignmentLink
{
    public const string PagePath = "homework";

    private const string Marker = "#assignment=";

    /// <summary>Returns the link, or null if it would be too long.</summary>
    public static string? Create(string baseUri, string text) =>
        LinkFragment.Pack(text, UrlTextCodec.MaxLength) is { } content ? baseUri + PagePath + Marker + content : null;

    public static bool IsLink(string address) => address.Contains(Marker, StringComparison.Ordinal);

    /// <summary>Returns the text of the assignment, or null if the link is damaged or too long.</summary>
    public static string? Read(string address) =>
        address.Split(Marker) is [_, var content] ? LinkFragment.Unpack(content, UrlTextCodec.MaxLength).Text : null;
}
