using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.UI.Views.Catalog;

/// <summary>
/// The Lab state that is encoded in a shareable URL:
/// <c>/lab/{run}?b=branch&amp;e=event&amp;v=views&amp;sel=selection&amp;k=key&amp;class=code&amp;picture=mode</c>.
/// </summary>
/// <param name="Branch">The displayed fork of the run, or null for the run itself.</param>
/// <param name="Event">The event to pause at, or null to play at the head.</param>
public sealed record LabUrl(string Run, string? Branch, long? Event, IReadOnlyList<ViewKind> Views, Selection Selection)
{
    /// <summary>The code of the classroom that the user is teaching or attending, or null if none.</summary>
    public string? ClassroomCode { get; init; }

    /// <summary>How the page shows only its picture, or null for the complete Lab.</summary>
    public PictureMode? Picture { get; init; }

    /// <summary>The query string that recreates the run, or empty if the URL only names the run.</summary>
    public string Recipe { get; init; } = "";

    /// <summary>Formats the Lab URL, omitting parameters that have their default values.</summary>
    public string Format() => Format(
        TextTemplate.Format("lab/{0}", Uri.EscapeDataString(Run)), [], opensOnOverview: Picture is null
            && ClassroomCode is null);

    /// <summary>Formats the URL of a lesson page, which passes the run as a query parameter.</summary>
    public string FormatForLesson(string lesson)
    {
        var parts = new List<string>();
        AddQueryParameter(parts, "run", Run);
        return Format(TextTemplate.Format("lessons/{0}", Uri.EscapeDataString(lesson)), parts, opensOnOverview: false);
    }

    private string Format(string path, List<string> parts, bool opensOnOverview)
    {
        AddQueryParameter(parts, "b", Branch);
        AddQueryParameter(parts, "e", Event is { } number ? TextTemplate.Format("{0}", number) : null);
        AddQueryParameter(parts, "v", Views.SequenceEqual(
            opensOnOverview ? ViewCatalog.Overview : ViewCatalog.Parse(null)) ? null : ViewCatalog.Format(Views));
        AddQueryParameter(parts, "sel", SelectionSerializer.Format(Selection));
        AddQueryParameter(parts, "k", Selection.Key?.Text);
        AddQueryParameter(parts, "class", ClassroomCode);
        AddQueryParameter(parts, RunLink.PictureParameter, Picture?.ToString().ToLowerInvariant());
        if (Recipe.Length > 0)
        {
            parts.Add(Recipe);
        }

        return path + (parts.Count == 0 ? null : "?") + string.Join('&', parts);
    }

    private static void AddQueryParameter(List<string> parts, string name, string? value)
    {
        if (!string.IsNullOrEmpty(value))
        {
            parts.Add($"{name}={Uri.EscapeDataString(value)}");
        }
    }
}
