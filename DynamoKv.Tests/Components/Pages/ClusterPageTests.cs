// The page of a cluster: of a real one its state, in a simulator what that is.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Components.Layout;
using DynamoKv.Web.Components.Pages;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Pages;

public sealed class ClusterPageTests : LivePageBench
{
    [Fact]
    public async Task It_says_how_the_cluster_is_in_a_sentence_and_of_each_member_too()
    {
        var page = Page.Render<ClusterPage>();
        Assert.Equal("All 3 members are up. Every key has all 2 replicas available.", page.Find(".cluster-health").TextContent);
        Assert.Equal(["n1", "n2", "n3"], Rows(page).Select(row => row.GetAttribute("data-node")));
        Assert.All(Rows(page), row => Assert.Matches($"^{row.GetAttribute("data-node")} is (healthy|up) [(]uptime ", row.QuerySelector(".node-health")!.TextContent.Trim()));

        Bench.Network.Cut(LiveBench.N3);
        page.WaitForAssertion(() => Assert.Matches(
            "^2 of 3 .*not responding: n3.*Some keys .*1 of their 2 .*too few for R = 2 and W = 2 without fallback", page.Find(".cluster-health").TextContent));
        var silent = Rows(page)[2];
        Assert.Contains(PlayText.ConditionSilent, silent.TextContent, StringComparison.Ordinal);
        Assert.Equal("unknown", silent.QuerySelector("td.number")!.TextContent);

        Bench.Network.Mend(LiveBench.N3);
        page.WaitForAssertion(() => Assert.StartsWith("All 3 members are up", page.Find(".cluster-health").TextContent, StringComparison.Ordinal));
        await page.ActAsync(it => Assert.Contains("up", Rows(it)[2].TextContent, StringComparison.Ordinal));
    }

    [Fact]
    public void With_fewer_members_than_a_quorum_no_key_has_one()
    {
        var page = Page.Render<ClusterPage>();
        Bench.Network.Cut(LiveBench.N2);
        Bench.Network.Cut(LiveBench.N3);

        page.WaitForAssertion(() => Assert.Matches("No key .* for R = 2 and W = 2[.]$", page.Find(".cluster-health").TextContent));
        page.WaitForAssertion(() => Assert.Equal(FigureText.ForNone, FigureOf(page, FigureText.Quorum)));
        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Fill(FigureText.FewestHomes, 0, 2, 2, 2), FigureOf(page, FigureText.Quorum, "figure-more")));
    }

    [Fact]
    public void Its_totals_are_measured_and_what_nobody_knows_is_unknown()
    {
        var page = Page.Render<ClusterPage>();
        string? Figure(string name) => FigureOf(page, name);

        Assert.Equal("3 of 3", Figure(FigureText.Nodes));
        Assert.Equal(FigureText.Yes, Figure("Quorum"));
        Assert.Equal("1", Figure("Keys"));
        Assert.EndsWith(" MB", Figure("Memory"), StringComparison.Ordinal);
        Assert.EndsWith("highest usage among 3 nodes", page.Find("[data-figure='Memory'] .figure-more").TextContent, StringComparison.Ordinal);
        page.WaitForAssertion(() => Assert.EndsWith("%", Figure(FigureText.Processor), StringComparison.Ordinal), TimeSpan.FromSeconds(5));
        page.WaitForAssertion(() => Assert.All(Rows(page), row => Assert.EndsWith(" MB", row.QuerySelector("[data-label=Memory]")!.TextContent, StringComparison.Ordinal)));
        page.WaitForAssertion(() => Assert.Equal("2 of 2", Figure("Heartbeats")));

        Bench.Network.Cut(LiveBench.N3);
        page.WaitForAssertion(() => Assert.Equal("2 of 3", Figure(FigureText.Nodes)));
        Assert.Equal(FigureText.NotForAll, Figure("Quorum"));
        Assert.Equal("1 of 2", Figure("Heartbeats"));
        page.WaitForAssertion(() => Assert.Equal("unknown", Rows(page)[2].QuerySelector("[data-label=Memory]")!.TextContent));
    }

    [Fact]
    public async Task What_is_asked_what_fails_and_how_long_the_cluster_has_been_up_are_counted()
    {
        var page = Page.Render<ClusterPage>();
        await Bench.UntilAsync(LiveBench.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        await Bench.SubmitAsync(LiveBench.N1, LiveBench.Get("tea"));
        page.WaitForAssertion(() => Assert.Matches("^0[.][1-9]\u00A0get, 0[.]0\u00A0put, 0[.]0\u00A0delete$", FigureOf(page, "Operations", "figure-more")), TimeSpan.FromSeconds(15));
        Assert.Matches("^0[.][1-9] per second$", FigureOf(page, "Operations"));
        Assert.Equal("0", FigureOf(page, "Errors"));
        Assert.Matches("^[0-9]+ s$", FigureOf(page, "Uptime"));
        Assert.Matches("^longest.* n[123]$", FigureOf(page, "Uptime", "figure-more"));

        var key = Enumerable.Range(0, 100).Select(number => $"cup:{number}").First(name => Bench.PlacesOf(name).Stranger == LiveBench.N2);
        Bench.Network.Cut(LiveBench.N3);
        var answer = await Bench.SubmitAsync(LiveBench.N1, LiveBench.Put(key, "blue") with { Options = new RequestOptions(Timeout: TimeSpan.FromMilliseconds(100)) });
        Assert.IsType<ClientResponse.TimedOut>(answer);
        page.WaitForAssertion(() => Assert.Equal("1", FigureOf(page, "Errors")));
        Assert.Contains("is-bad", page.Find("[data-figure=Errors] .figure").ClassList);
    }

    [Fact]
    public async Task Operations_lead_to_their_flow_and_nothing_is_changed_before_the_name_is_typed()
    {
        var page = Page.Render<ClusterPage>();
        await Bench.UntilAsync(LiveBench.N1, tick => tick.Head.Nodes.Values.All(node => node.IsTraced));
        var written = await Bench.SubmitAsync(LiveBench.N2, LiveBench.Put("tea", "black"));
        page.WaitForAssertion(() => Assert.Equal($"{written.Operation}", page.Find(".cluster-operations tbody th").TextContent.Trim()));
        Assert.StartsWith("lab/main?v=flow&sel=op", page.Find(".cluster-operations tbody a").GetAttribute("href"), StringComparison.Ordinal);

        Assert.All(page.FindAll(".members button, .transfers button, .repair button"), button => Assert.True(button.HasAttribute("disabled")));
        await TypeNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find(".members form button").HasAttribute("disabled")));
        page.WaitForAssertion(() => Assert.False(page.Find(".transfers button").HasAttribute("disabled")));
    }

    private static string? FigureOf(IRenderedComponent<ClusterPage> page, string name, string part = "figure") =>
        page.FindAll($"[data-figure='{name}'] .{part}").Select(figure => figure.TextContent).FirstOrDefault();

    private static IReadOnlyList<AngleSharp.Dom.IElement> Rows(IRenderedComponent<ClusterPage> page) =>
        page.FindAll(".cluster-nodes tbody tr");
}

/// <summary>The page of the member that started last.</summary>
public sealed class YoungestMemberPageTests : LivePageBench
{
    private protected override NodeId Self => LiveBench.N3;

    [Fact]
    public void A_member_that_is_silent_has_not_been_up_the_longest()
    {
        var page = Page.Render<ClusterPage>();
        Bench.Network.Cut(LiveBench.N1);
        Bench.Network.Cut(LiveBench.N2);

        page.WaitForAssertion(() => Assert.Equal(TextTemplate.Fill(FigureText.Longest, "n3"), page.Find("[data-figure=Uptime] .figure-more").TextContent));
    }
}

/// <summary>Where there is a simulation only.</summary>
public sealed class NoClusterPageTests : ComponentBench
{
    [Fact]
    public void A_simulator_says_what_a_real_cluster_is_and_how_to_start_one()
    {
        var page = Page.Render<ClusterPage>();
        Assert.Contains("dotnet run --project DynamoKv.Web -- cluster --nodes 3", page.Find("pre").TextContent, StringComparison.Ordinal);
        Assert.Empty(page.FindAll(".live-gate, .members, .cluster-nodes"));
    }

    [Fact]
    public void The_bar_of_the_first_page_leads_there_and_to_lessons_and_experiments()
    {
        var bar = Page.Render<NavMenu>().FindAll("#places > li > a").Select(link => link.GetAttribute("href")).ToArray();
        Assert.All(["lessons", "scenarios", "cluster"], place => Assert.Contains(place, bar));
    }
}
