// A rendered page of the manual, without its layout.
namespace DynamoKv.Web.Manual;

/// <summary>A page of the manual.</summary>
/// <param name="Path">The page's path in the manual's folder, such as "operate/install.html".</param>
/// <param name="Title">The plain text of the first heading.</param>
/// <param name="Html">The page's content.</param>
internal sealed record ManualPage(string Path, string Title, string Html)
{
    /// <summary>The second-level headings.</summary>
    public ImmutableArray<ManualHeading> Headings { get; init; } = [];

    /// <summary>The links to whole files of the manual, in order.</summary>
    public ImmutableArray<ManualReference> References { get; init; } = [];

    /// <summary>The page's text for the search, divided at its headings.</summary>
    public ImmutableArray<ManualPassage> Passages { get; init; } = [];
}

/// <summary>The text from one heading to the next.</summary>
/// <param name="Heading">The heading, or null for the page's introduction.</param>
/// <param name="Lines">The plain text of each paragraph, table row and line of code.</param>
internal sealed record ManualPassage(ManualHeading? Heading, ImmutableArray<string> Lines);

/// <summary>A heading's anchor and plain text.</summary>
internal sealed record ManualHeading(string Anchor, string Text);

/// <summary>A link to a file of the manual.</summary>
/// <param name="Path">The file's path in the manual's folder.</param>
/// <param name="Heading">The second-level heading above the link, or null in the page's introduction.</param>
internal sealed record ManualReference(string Path, ManualHeading? Heading);
