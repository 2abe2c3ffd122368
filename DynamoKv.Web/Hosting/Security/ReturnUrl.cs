using DynamoKv.Web.Sessions.Links;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.HttpResults;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>Validates the URL to return to after sign-in, to prevent open redirects.</summary>
internal static class ReturnUrl
{
    /// <summary>The name of the query parameter and of the sign-in form field.</summary>
    public const string ParameterName = "return";

    public static string GetHomePage(HttpRequest request) => request.ToPublicPath("/");

    public static string BuildSignInUrl(HttpRequest request)
    {
        var signIn = request.ToPublicPath(SignInPage.Path);
        var returnUrl = Sanitize(request, request.GetEncodedPathAndQuery());
        var url = $"{signIn}?{ParameterName}={Uri.EscapeDataString(returnUrl)}";
        var fitsRequestLine = $"GET {url} HTTP/1.1\r\n".Length <= LinkLimits.MaxRequestLineLength;
        return fitsRequestLine && returnUrl != GetHomePage(request) ? url : signIn;
    }

    /// <summary>Returns the URL if it is a safe local URL under the base path, and the home page otherwise.</summary>
    public static string Sanitize(HttpRequest request, string? url)
    {
        bool IsUnder(string path) =>
            url?.StartsWith(request.ToPublicPath(path), StringComparison.OrdinalIgnoreCase) == true;

        return url is { Length: <= LinkLimits.MaxUrlLength } && RedirectHttpResult.IsLocalUrl(url)
            && url.All(character => character is > ' ' and <= '~')
            && IsUnder("/") && !IsUnder(SignInPage.Path) && !IsUnder(SignInPage.SignOutPath)
                ? url
                : GetHomePage(request);
    }
}
