// The cards of the experiment gallery.
namespace DynamoKv.Web.UI.Experiments;

/// <summary>A group of cards, in page order.</summary>
internal enum GallerySection
{
    Questions,
    Paper,
    Published,
    Sweeps,
}

/// <summary>A link to a bundled experiment. Coordinates refer to the thumbnail.</summary>
/// <param name="Name">The name of a scenario, or "published/" and the name of a published experiment.</param>
/// <param name="FaultPath">The SVG path of the band that marks the faults, or empty.</param>
/// <param name="Lines">One SVG path per line. Empty if the card has no thumbnail.</param>
internal sealed record GalleryCard(
    GallerySection Section, string Name, string Title, string Summary, string FaultPath, ImmutableArray<string> Lines)
{
    public const int ThumbnailWidth = 280;
    public const int ThumbnailHeight = 88;

    /// <summary>
    /// The cards in page order. BundledExperimentTests generates their file, so the gallery neither parses nor runs a
    /// scenario.
    /// </summary>
    public static ImmutableArray<GalleryCard> All { get; } = Load();

    public string Link => $"experiments/{Name}";

    private static ImmutableArray<GalleryCard> Load()
    {
        using var reader = new StreamReader(typeof(GalleryCard).Assembly.GetManifestResourceStream("gallery.tsv")!);
        return
        [
            .. reader.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries)
                .Where(line => !line.StartsWith('#'))
                .Select(line => line.Split('\t'))
                .Select(fields => new GalleryCard(
                    Enum.Parse<GallerySection>(fields[0]), fields[1], fields[2], fields[3],
                    fields.ElementAtOrDefault(4) ?? "", [.. fields.Skip(5)])),
        ];
    }
}
