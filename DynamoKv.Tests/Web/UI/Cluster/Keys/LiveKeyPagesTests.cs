// Tests the key pages against a live cluster.
using Bunit;
using DynamoKv.Tests.Live;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Cluster.Keys;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Cluster.Keys;

public sealed class LiveKeyPagesTests : LivePageTestBase
{
    [Fact]
    public void The_key_list_includes_keys_from_all_members()
    {
        var page = Open("/keys");

        page.WaitForAssertion(() => Assert.Equal("tea", page.Find("tbody th a").TextContent));
        Assert.Contains(KeyText.ListComplete, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_has_not_joined_shows_neither_an_empty_list_nor_a_missing_value()
    {
        Harness.StartNode(LiveClusterHarness.N4, founders: null);
        var session = Harness[LiveClusterHarness.N4];
        var address = new KeyAddress(session.Name);

        var list = BunitContext.Render<KeyList>(
            parameters => parameters.Add(it => it.Session, session).Add(it => it.Address, address));

        list.WaitForAssertion(() => Assert.Contains("n4 is not a member", list.Markup, StringComparison.Ordinal));
        Assert.Empty(list.FindAll(".no-keys"));
        await Assert.ThrowsAsync<NodeDownException>(
            () => KeyReplicas.ReadAsync(session, Key.Of("tea"), TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task The_key_page_requires_the_cluster_name_before_a_put()
    {
        BunitContext.Services.GetRequiredService<NavigationManager>().NavigateTo("/keys/tea");
        var page = BunitContext.Render<Routes>();

        page.WaitForAssertion(
            () =>
                Assert.Equal(
                    2,
                    page.FindAll("section[aria-labelledby=replicas-title] tbody tr")
                        .Count(row => row.TextContent.Contains("green", StringComparison.Ordinal))));
        Assert.True(page.Find("#key-save").HasAttribute("disabled"));
        await TypeClusterNameAsync(page);
        page.WaitForAssertion(() => Assert.False(page.Find("#key-save").HasAttribute("disabled")));
    }

    [Theory]
    [InlineData("/keys/tea", AccessScope.Read, false)]
    [InlineData("/keys/tea", AccessScope.Read | AccessScope.Admin, false)]
    [InlineData("/keys/tea", AccessScope.Read | AccessScope.Write, true)]
    [InlineData("/cluster/membership", AccessScope.Read | AccessScope.Write, false)]
    [InlineData("/cluster/membership", AccessScope.Read | AccessScope.Admin, true)]
    [InlineData("/lab/main", AccessScope.Read, false)]
    public void Only_a_user_who_can_change_something_is_asked_for_the_cluster_name(
        string address, AccessScope scopes, bool isAsked)
    {
        Visitor.Scopes = scopes;

        var page = Open(address);

        Assert.Equal(isAsked, page.WaitForElement(".live-gate").QuerySelector("input") is not null);
        Assert.True(isAsked || !page.Markup.Contains("Type its name", StringComparison.Ordinal));
    }

    [Fact]
    public void The_navigation_bar_omits_simulator_pages_on_a_live_cluster()
    {
        var places = BunitContext.Render<NavMenu>().FindAll("a").Select(link => link.TextContent.Trim()).ToArray();
        Assert.Equal(["Live", "Lab"], places[..2]);
        Assert.Contains("Cluster", places);
        Assert.DoesNotContain("Start", places);
        Assert.DoesNotContain("Experiments", places);
    }
}
