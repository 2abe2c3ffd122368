// Tests that the glossary in the help matches docs/reference/glossary.md.
using DynamoKv.Web.UI.Help;

namespace DynamoKv.Tests.UI.Help;

public sealed class GlossaryPageTests
{
    [Fact]
    public void Every_row_of_the_glossary_document_becomes_an_entry()
    {
        var rows = File.ReadAllLines(Repository.GetPath("docs/reference/glossary.md")).Count(line => line.StartsWith("| **", StringComparison.Ordinal));

        Assert.True(rows > 30);
        Assert.Equal(rows, Glossary.All.Count);
    }

    [Fact]
    public void An_entry_includes_its_section_and_paper_reference()
    {
        var entry = Assert.Single(Glossary.All, entry => entry.Term == "sloppy quorum");

        Assert.Equal(("Requests", "4.6"), (entry.Section, entry.PaperSections));
    }

    [Fact]
    public void A_search_lists_the_term_before_the_definitions_that_mention_it()
    {
        Assert.Equal("sloppy quorum", Glossary.Search(" Sloppy ")[0].Term);
        Assert.Empty(Glossary.Search(" "));
    }

    [Fact]
    public void Definitions_render_code_and_emphasis_and_escape_html() =>
        Assert.Equal("a <code>put</code> is <em>acknowledged</em> &lt;b&gt;", Glossary.ToHtml("a `put` is *acknowledged* <b>").Value);
}
