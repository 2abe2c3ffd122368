using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace DynamoKv.Web.Manual;

/// <summary>Converts a Markdown file to HTML, with GitHub's tables and heading anchors.</summary>
internal static class MarkdownPageRenderer
{
    private static readonly MarkdownPipeline Pipeline =
        new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build();

    /// <param name="source">The path of the Markdown file in the manual's folder.</param>
    public static ManualPage Render(string source, string markdown, ManualLinkResolver links)
    {
        var document = Markdown.Parse(markdown, Pipeline);
        ExpandApplicationAutolinks(document, source, links);
        var title = document.OfType<HeadingBlock>().FirstOrDefault(heading => heading.Level == 1);
        var headings = ImmutableArray.CreateBuilder<ManualHeading>();
        var references = ImmutableArray.CreateBuilder<ManualReference>();
        foreach (var node in document.Descendants().ToList())
        {
            if (node is HeadingBlock { Level: 2 } heading)
            {
                headings.Add(new ManualHeading(heading.GetAttributes().Id!, heading.GetPlainText()));
            }
            else if (node is LinkInline { IsImage: false, Url: { } url } link)
            {
                var target = links.Resolve(source, url);
                Rewrite(link, target, ManualPaths.GetPathToRoot(source));
                if (target is ManualLinkTarget.Shipped { Fragment: "" } file)
                {
                    references.Add(new ManualReference(file.Path, headings.LastOrDefault()));
                }
            }
        }

        var passages = ManualSearchIndex.Split(document);
        ManualReadingAids.Annotate(document);
        var html = ManualReadingAids.FitWideContent(document.ToHtml(Pipeline));
        return new ManualPage(ManualPaths.GetPublishedPath(source), title?.GetPlainText() ?? source, html)
        {
            Headings = headings.ToImmutable(),
            References = references.ToImmutable(),
            Passages = passages,
        };
    }

    // An autolink shows its address, whose host and port are wrong on most servers, so only the path remains.
    private static void ExpandApplicationAutolinks(MarkdownDocument document, string source, ManualLinkResolver links)
    {
        foreach (var autolink in document.Descendants<AutolinkInline>().Where(link => !link.IsEmail).ToList())
        {
            if (links.Resolve(source, autolink.Url) is ManualLinkTarget.Application page)
            {
                var text = page.Address.Length == 0 ? "the start page" : new Uri(autolink.Url).PathAndQuery;
                autolink.ReplaceBy(new LinkInline(autolink.Url, title: "").AppendChild(new LiteralInline(text)));
            }
        }
    }

    private static void Rewrite(LinkInline link, ManualLinkTarget target, string root)
    {
        switch (target)
        {
            case ManualLinkTarget.Shipped file:
                link.Url = root + file.Path + file.Fragment;
                break;
            case ManualLinkTarget.Application page:
                link.Url = root + ManualPaths.Application + page.Address;
                break;
            case ManualLinkTarget.Unshipped file:
                var hint = ManualLayout.Encode($"In the source repository: {file.RepositoryPath}");
                link.InsertBefore(new HtmlInline($"<span title=\"{hint}\">"));
                link.InsertAfter(new HtmlInline("</span>"));
                link.ReplaceBy(new ContainerInline());
                break;
            case ManualLinkTarget.External:
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(target), target, "Unknown kind of link target.");
        }
    }
}
