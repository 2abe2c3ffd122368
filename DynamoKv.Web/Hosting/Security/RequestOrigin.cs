namespace DynamoKv.Web.Hosting.Security;

/// <summary>Determines whether a browser sent a request on behalf of a page from another origin.</summary>
internal static class RequestOrigin
{
    private const string FetchSiteHeader = "Sec-Fetch-Site";

    /// <summary>
    /// Returns true if the request came from another origin's page. Sec-Fetch-Site takes precedence, because scripts
    /// cannot set it and it stays correct when a proxy replaces the Host header. Browsers send it only over HTTPS and
    /// to localhost, and its value is "none" if the user started the request. Other clients send neither header.
    /// </summary>
    public static bool IsForeign(HttpRequest request) => HasFetchSite(request)
        ? request.Headers[FetchSiteHeader].ToString() is not ("same-origin" or "none")
        : DiffersFromHost(request);

    /// <summary>Returns true if the browser has compared the origins itself, so the Host header plays no part.</summary>
    public static bool HasFetchSite(HttpRequest request) => request.Headers[FetchSiteHeader].ToString().Length > 0;

    /// <summary>Returns true if the request has an Origin header that names another host or port.</summary>
    public static bool DiffersFromHost(HttpRequest request) =>
        request.Headers.Origin.ToString() is { Length: > 0 } origin
        && !(Uri.TryCreate(origin, UriKind.Absolute, out var site)
            && (site.IsDefaultPort ? null : (int?)site.Port) == request.Host.Port
            && string.Equals(
                HostName.ToUnicode(site.Host), HostName.ToUnicode(request.Host.Host), StringComparison.OrdinalIgnoreCase));

    /// <summary>Explains differing headers, whose usual cause is a proxy that replaces the Host header.</summary>
    public static string DescribeMismatch(HttpRequest request) =>
        $"The Origin header '{InputExcerpt.Truncate(request.Headers.Origin.ToString())}' does not match the Host "
        + $"header '{InputExcerpt.Truncate(request.Host.ToString())}'. If this server is behind a reverse proxy, "
        + "configure the proxy to pass the original Host header, including the port.";
}
