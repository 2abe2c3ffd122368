namespace DynamoKv.Web.Manual;

/// <summary>A group of pages in the sidebar.</summary>
/// <param name="Title">The heading in the index, or null for the pages that the index introduces first.</param>
internal sealed record ManualSection(string? Title, ImmutableArray<ManualPage> Pages)
{
    /// <summary>
    /// Groups the pages as the index does. Each page is listed once, under the first heading that links to it. A page
    /// that only the introduction links to comes before all headings.
    /// </summary>
    public static ImmutableArray<ManualSection> FromIndex(IReadOnlyDictionary<string, ManualPage> pages) =>
    [
        .. pages[ManualPaths.Index].References
            .Where(link => pages.ContainsKey(link.Path))
            .OrderBy(link => link.Heading is null)
            .DistinctBy(link => link.Path)
            .GroupBy(link => link.Heading, link => pages[link.Path])
            .OrderBy(section => section.Key is not null)
            .Select(section => new ManualSection(section.Key?.Text, [.. section])),
    ];
}
