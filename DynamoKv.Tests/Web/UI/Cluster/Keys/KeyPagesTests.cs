// Tests the list, the addresses and the history of the Keys page.
using Bunit;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.UI.Cluster.Keys;
using DynamoKv.Web.UI.Layout;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Cluster.Keys;

public sealed class KeyPagesTests : ComponentTestBase
{
    private static readonly Key Cart = Key.Of("cart:alice");

    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    [Fact]
    public void Paging_lists_every_key_exactly_once_in_both_directions()
    {
        var keys = WriteKeys((2 * KeyList.PageSize) + 1);
        var page = OpenList("keys?prefix=many");
        var first = GetListedKeys(page);
        var second = Follow(page, "[rel=next]");
        var third = Follow(page, "[rel=next]");

        Assert.Equal(keys, first.Concat(second).Concat(third));
        Assert.False(page.Find("[rel=next]").HasAttribute("href"));
        Assert.Equal(second, Follow(page, "[rel=prev]"));
        Assert.Equal(first, Follow(page, "[rel=prev]"));
        Assert.Contains(KeyText.ListComplete, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void The_first_page_has_the_live_keys_behind_a_long_run_of_dead_keys()
    {
        var session = Sessions.PreparedDisks.CreateAroundExpired(2 * ListingBudget.Bounded.Keys).Attach(Harness.Main);
        var address = new KeyAddress(session.Name);
        var list = BunitContext.Render<KeyList>(
            parameters => parameters.Add(it => it.Session, session).Add(it => it.Address, address));

        list.WaitForAssertion(() => Assert.Equal(["a", "z"], list.FindAll("tbody th a").Select(it => it.TextContent)));
        Assert.Contains(KeyText.ListComplete, list.Markup, StringComparison.Ordinal);
        Assert.Empty(list.FindAll(".no-keys"));
        Assert.False(list.Find("[rel=next]").HasAttribute("href"));
    }

    [Fact]
    public void A_clock_counts_only_the_writes_to_its_key_as_in_the_Lab()
    {
        var last = WriteKeys(20)[^1];

        var page = OpenKey("keys/" + Uri.EscapeDataString(last));

        Assert.EndsWith(",1)", page.Find(".copy-clock span").TextContent, StringComparison.Ordinal);
        Assert.Contains(",1)]", GetSectionText(page, "versions"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_address_restores_the_prefix_the_page_and_the_selected_key()
    {
        var keys = WriteKeys(KeyList.PageSize + 2)[^2..];
        var page = OpenList();
        page.Find("input[type=search]").Input("many +&");
        await page.Find("form").SubmitAsync();
        Follow(page, "[rel=next]");
        Follow(page, "th.key a");
        await BunitContext.DisposeComponentsAsync();

        page = OpenList(Navigation.Uri);

        Assert.Equal(keys, GetListedKeys(page));
        Assert.Equal("many +&", page.Find("input[type=search]").GetAttribute("value"));
        Assert.Equal(keys[0], page.Find("#key-editor-title").TextContent);
        Assert.EndsWith(KeyText.First, page.Find("[rel=prev]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void Refreshing_the_key_list_stays_on_the_current_page()
    {
        var page = OpenList("keys?prefix=many&after=many%20%2B%26000");
        var keys = WriteKeys(3);

        page.Interact(it => it.Find(".listed-keys header button").Click());

        Assert.Equal(keys[1..], GetListedKeys(page));
    }

    [Fact]
    public async Task The_key_list_names_an_unresponsive_node()
    {
        Harness.Controls.Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory));
        AdvanceTicks(5);
        var page = OpenList();
        Assert.Contains(TextTemplate.Format(KeyText.ListCompleteWithout, "C"), page.Markup, StringComparison.Ordinal);

        Harness.Controls.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        AdvanceTicks(5);

        var warning = page.WaitForElement(".is-incomplete").TextContent;
        Assert.Contains(TextTemplate.Format(KeyText.IncompleteTitle, 3, 5), warning, StringComparison.Ordinal);
        Assert.Matches(@"\bC\b.*\bD\b", warning);

        await page.InteractAsync(it => it.Find("input[type=search]").Input("nothing begins so"));
        await page.InteractAsync(it => it.Find("form").Submit());
        Assert.Contains(KeyText.EmptyPrefix, page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void The_key_page_shows_replicas_versions_and_operations()
    {
        var page = OpenKey("/keys/cart%3Aalice");

        Assert.Equal("Key cart:alice", page.Find("h1").TextContent);
        Assert.Equal(3, page.FindAll(".copy-state.health-good").Count);
        var eventLink = page.Find("section[aria-labelledby=operations-title] a").GetAttribute("href")!;
        Assert.EndsWith("&k=cart%3Aalice", eventLink, StringComparison.Ordinal);
        var number = long.Parse(eventLink["lab/main?e=".Length..].Split('&')[0], System.Globalization.CultureInfo.InvariantCulture);
        Assert.Contains("cart:alice", Harness.Main.ReadLog(number, 1)[0].What.ToString(), StringComparison.Ordinal);
        Assert.NotEmpty(page.FindAll("section[aria-labelledby=versions-title] tbody tr"));
    }

    [Fact]
    public void A_put_from_the_key_page_appears_in_the_key_history()
    {
        var page = OpenKey("/keys/a%2Fnew%20one");
        Assert.Contains(KeyText.NoOperations, page.Markup, StringComparison.Ordinal);

        page.Interact(it => it.Find("#key-value").Input("first"));
        page.Interact(it => it.Find("#key-save").Click());

        AdvanceTicks(30);
        page.WaitForAssertion(() => Assert.Contains("first", GetSectionText(page, "versions"), StringComparison.Ordinal));
        page.WaitForAssertion(() => Assert.Contains("put", GetSectionText(page, "operations"), StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(".", "Key .")]
    [SlowData("..", "Key ..")]
    [SlowData("../..", "Key ../..")]
    [SlowData("/a//b/", "Key /a//b/")]
    [SlowData("ключ ☃", "Key ключ ☃")]
    [SlowData("basket ", "Key basket‹space›")]
    [SlowData("a  b", "Key a‹2 spaces›b")]
    [SlowData("a\nb", "Key a‹line break›b")]
    [SlowData("a\0b", "Key a‹U+0000›b")]
    [SlowData("a?b&c=d#e+f%2F", "Key a?b&c=d#e+f%2F")]
    public void Links_to_keys_with_special_characters_survive_url_normalization(string text, string title)
    {
        _ = Harness.SubmitAsync(Sessions.SessionTestHarness.CreatePut(text, "awkward"));
        AdvanceTicks(20);
        var list = OpenList();
        var link = list.FindAll("tbody th a").Single(one => "Key " + one.TextContent == title).GetAttribute("href")!;

        var path = new Uri(new Uri("http://localhost/"), link).AbsolutePath; // Resolve the link as a browser would.
        Assert.StartsWith("/keys/", path, StringComparison.Ordinal);
        Assert.True(path.Length > "/keys/".Length && !path.Contains("%00", StringComparison.Ordinal), path);
        var page = OpenKey(link);

        Assert.Equal(title, page.Find("h1").TextContent);
        Assert.Contains("awkward", GetSectionText(page, "versions"), StringComparison.Ordinal);
    }

    [Fact]
    public void The_key_page_updates_when_the_key_in_the_url_changes()
    {
        var page = OpenKey("/keys/named?key=.");
        foreach (var text in new[] { "..", "named", "." })
        {
            Navigation.NavigateTo(KeyLinks.GetUrl(Harness.Main, Key.Of(text)));
            page.WaitForAssertion(() => Assert.Equal("Key " + text, page.Find("h1").TextContent));
        }
    }

    [Fact]
    public void A_new_key_opens_in_the_editor_once_it_has_a_valid_name()
    {
        var page = OpenList();
        page.Find(".list-tools button").Click();
        page.Find(".new-key").Submit();
        Assert.Contains("The key is empty", page.Find("[role=alert]").TextContent, StringComparison.Ordinal);

        page.Find("#new-key-name").Input("a/b");
        page.Find(".new-key").Submit();

        Assert.Equal("a/b", page.Find("#key-editor-title").TextContent);
        Assert.Empty(page.FindAll(".new-key, [role=alert]"));
    }

    [Fact]
    public void Each_run_has_its_own_keys()
    {
        var own = Harness.Runs.Create(seed: 7);
        var page = OpenKey(KeyLinks.GetUrl(own, Cart));

        Assert.Contains(KeyText.NoVersions, page.Markup, StringComparison.Ordinal);
        Assert.Equal(own.Name, page.Find(".run-choice").GetAttribute("value"));
    }

    [Theory]
    [InlineData("/keys/cart?run=run-99")]
    [InlineData("/keys?run=run-99")]
    public void A_link_to_a_missing_run_shows_an_error_message(string address)
    {
        Navigation.NavigateTo(address);
        var page = BunitContext.Render<Routes>();

        page.WaitForAssertion(() => Assert.Contains(TextTemplate.Format(KeyText.RunNotFound, "run-99"), page.Markup, StringComparison.Ordinal));
    }

    private IRenderedComponent<Routes> OpenKey(string address)
    {
        Navigation.NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement(".replicas header a");
        page.Interact(it => Navigation.NavigateTo(it.Find(".replicas header a").GetAttribute("href")!));
        page.WaitForElement("section[aria-labelledby=operations-title]");
        return page;
    }

    private static string GetSectionText(IRenderedComponent<Routes> page, string name) =>
        page.Find($"section[aria-labelledby={name}-title]").TextContent;

    private static string[] GetListedKeys(IRenderedComponent<KeysPage> page) =>
        [.. page.FindAll("tbody th a").Select(link => link.TextContent)];

    private IRenderedComponent<KeysPage> OpenList(string address = "keys")
    {
        Navigation.NavigateTo(address);
        return BunitContext.Render<KeysPage>();
    }

    /// <summary>Follows a link, and returns the keys that the page then lists.</summary>
    private string[] Follow(IRenderedComponent<KeysPage> page, string link)
    {
        page.Interact(it => Navigation.NavigateTo(it.Find(link).GetAttribute("href")!));
        return GetListedKeys(page);
    }

    private string[] WriteKeys(int count)
    {
        string[] keys = [.. Enumerable.Range(0, count).Select(number => $"many +&{number:000}")];
        foreach (var key in keys)
        {
            _ = Harness.SubmitAsync(Sessions.SessionTestHarness.CreatePut(key, "x"));
            AdvanceTicks(1);
        }

        AdvanceTicks(20);
        return keys;
    }
}
