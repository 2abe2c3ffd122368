namespace DynamoKv.Web.Sessions.Links;

/// <summary>The addresses of the manual, which are the same on a server and on the static site.</summary>
public static class ManualAddress
{
    /// <summary>The manual's folder, relative to the base URL of the application.</summary>
    public const string Folder = "help/manual/";

    /// <summary>Returns the address of a page, relative to the base URL of the application.</summary>
    /// <param name="page">The page's path in the manual without an extension, such as "operate/install".</param>
    /// <param name="section">The anchor of a heading, or null for the top of the page.</param>
    public static string Of(string page, string? section = null) =>
        section is null ? $"{Folder}{page}.html" : $"{Folder}{page}.html#{section}";
}
