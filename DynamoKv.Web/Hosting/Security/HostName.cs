namespace DynamoKv.Web.Hosting.Security;

/// <summary>Gives the Unicode and punycode forms of a host name one spelling, so that they can be compared.</summary>
internal static class HostName
{
    private const string PunycodePrefix = "xn--";

    /// <summary>Decodes each punycode label. Other labels, such as a wildcard, are unchanged.</summary>
    public static string ToUnicode(string host) => host.Contains(PunycodePrefix, StringComparison.OrdinalIgnoreCase)
        ? string.Join('.', host.Split('.').Select(DecodeLabel))
        : host;

    private static string DecodeLabel(string label)
    {
        try
        {
            return new IdnMapping().GetUnicode(label.ToLowerInvariant());
        }
        catch (ArgumentException)
        {
            return label; // An invalid label matches only itself.
        }
    }
}
