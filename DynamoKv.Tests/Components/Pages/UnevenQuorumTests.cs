// The page of a real cluster whose reads need fewer replicas than its writes.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Pages;

public sealed class UnevenQuorumTests() : LivePageBench(quorum: new Quorum(2, 1, 2))
{
    [Fact]
    public void With_too_few_members_for_writes_the_figure_says_what_the_sentence_does()
    {
        var page = Page.Render<ClusterPage>();
        Bench.Network.Cut(LiveBench.N2);
        Bench.Network.Cut(LiveBench.N3);

        page.WaitForAssertion(() => Assert.Matches("No key .* for W = 2[.]$", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal(FigureText.ForNone, page.Find("[data-figure='Quorum'] .figure").TextContent));
    }
}
