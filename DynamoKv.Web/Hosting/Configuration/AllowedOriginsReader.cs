using System.Text.RegularExpressions;

namespace DynamoKv.Web.Hosting.Configuration;

/// <summary>Parses the setting that lists the sites whose pages may call the API.</summary>
internal static partial class AllowedOriginsReader
{
    public const string SettingName = $"{ServerOptions.SectionName}:Security:AllowedOrigins";
    private const string Example = "such as http://localhost:3000;https://shop.example.com";

    /// <summary>Returns the origins as browsers send them: in lowercase, and without a default port.</summary>
    /// <exception cref="SettingException">An entry is not an origin.</exception>
    public static ImmutableArray<string> Read(string? setting) =>
        [.. (setting ?? "").Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries).Select(ParseOrigin)];

    private static string ParseOrigin(string text)
    {
        if (OriginRegex().IsMatch(text) && Uri.TryCreate(text, UriKind.Absolute, out var origin))
        {
            return origin.GetLeftPart(UriPartial.Authority);
        }

        var expected = text.Contains('*', StringComparison.Ordinal)
            ? "a list that names each origin, without wildcards"
            : "origins that have a scheme, an ASCII host name and an optional port, but no path";
        throw new SettingException(SettingsBinder.FormatInvalidValue(SettingName, text, $"{expected}, {Example}"));
    }

    [GeneratedRegex(@"^(?i:https?)://([A-Za-z0-9_-]+(\.[A-Za-z0-9_-]+)*|\[[0-9A-Fa-f:]+\])(:[0-9]{1,5})?/?\z")]
    private static partial Regex OriginRegex();
}
