using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Lab.Pictures;

/// <summary>Builds the HTML that embeds a picture in another site's page.</summary>
internal static class EmbedCode
{
    private const int Width = 800;
    private const int Height = 500;

    /// <param name="hosting">Determines the form of the link.</param>
    /// <param name="baseUri">The application's absolute base URL, with a trailing slash.</param>
    /// <param name="moment">The views and the event to show, and the recipe that recreates the run.</param>
    /// <param name="title">The frame's accessible name.</param>
    public static string Create(HostingMode hosting, string baseUri, LabUrl moment, string title)
    {
        // The recipe identifies the run. Every host has the main run's path, whereas other run names expire.
        var link = moment with { Run = RunRegistry.MainName, Branch = null, Picture = PictureMode.Embed };
        var address = hosting.FormatSharedLink(baseUri + link.Format());
        return $"<iframe src=\"{Escape(address)}\" title=\"{Escape(title)}\" "
            + $"width=\"{Width}\" height=\"{Height}\" style=\"max-width: 100%; border: 0\" loading=\"lazy\"></iframe>";
    }

    private static string Escape(string text) => System.Text.Encodings.Web.HtmlEncoder.Default.Encode(text);
}
