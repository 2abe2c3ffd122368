namespace DynamoKv.Web.Sessions.Links;

/// <summary>Length limits that let every shared link reach the server and pass through the sign-in page.</summary>
internal static class LinkLimits
{
    /// <summary>The compressed run, experiment or assignment in a link. Common web hosts accept this length.</summary>
    public const int MaxContentLength = 6_000;

    /// <summary>The path and query of a link.</summary>
    public const int MaxUrlLength = MaxContentLength + PathAndViewLength;

    /// <summary>The sign-in URL escapes a link again, which lengthens everything but its Base64url content.</summary>
    public const int MaxRequestLineLength = MaxContentLength + (2 * PathAndViewLength);

    // Includes the selected key, which takes up to 3,072 characters when escaped.
    private const int PathAndViewLength = 4_000;
}
