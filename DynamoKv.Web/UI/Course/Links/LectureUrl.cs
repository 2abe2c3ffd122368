using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Course.Links;

/// <summary>The address of a lecture: <c>/lessons/lecture/play?of=outline&amp;from=file&amp;at=step&amp;phase=phase</c>.</summary>
/// <param name="Slide">The slide's number in addresses, such as "12" or "12a", or null for the first slide.</param>
public sealed record LectureUrl(string Outline, string? Slide = null, SlidePhase Phase = SlidePhase.Introduced)
{
    /// <summary>The value of the <c>from</c> parameter for a lesson that is not in the library.</summary>
    public const string FileSource = "file";

    /// <summary>In an outline, selects the steps of a lesson that are not optional.</summary>
    public const string ShortVersion = "short";

    private const string Path = "/lessons/lecture/play";

    public bool IsFromFile { get; init; }

    /// <summary>Returns true if the browser shows a lecture. A static host adds a slash to the path.</summary>
    public static bool IsCurrent(NavigationManager navigation) =>
        navigation.GetCurrentPath().TrimEnd('/').Equals(Path, StringComparison.OrdinalIgnoreCase);

    /// <summary>Formats the address, omitting the parameters that have their default values.</summary>
    public string Format()
    {
        // Commas and colons are valid in a query, and lecturers edit the outline by hand.
        var outline = Uri.EscapeDataString(Outline)
            .Replace("%2C", ",", StringComparison.Ordinal)
            .Replace("%3A", ":", StringComparison.Ordinal);
        var source = IsFromFile ? $"&from={FileSource}" : null;
        var step = Slide is null ? null : $"&at={Slide}";
        return AddPhase($"{Path[1..]}?of={outline}{source}{step}", Phase);
    }

    /// <summary>Returns the address of a slide's phase, given the address of its first phase.</summary>
    internal static string AddPhase(string slideUrl, SlidePhase phase) =>
        phase > SlidePhase.Introduced ? $"{slideUrl}&phase={phase.ToString().ToLowerInvariant()}" : slideUrl;
}
