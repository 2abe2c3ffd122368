// Tests picture-only mode and the Lab's buttons that lead to it.
using AngleSharp.Html.Parser;
using Bunit;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Lab.Pictures;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.UI.Lab.Pictures;

public sealed class PicturePageTests : ComponentTestBase
{
    private NavigationManager Navigation => BunitContext.Services.GetRequiredService<NavigationManager>();

    [Fact]
    public void Present_shows_the_same_moment_on_a_stage_without_menus_or_forms()
    {
        var page = Open("lab/main?e=30&v=flow&k=tea");

        page.Interact(
            it => it.OpenMenu("lab-share").Single(button => button.TextContent == PictureText.Present).Click());

        page.WaitForElement(".picture-page");
        var context = page.FindComponent<ViewPane>().Instance.Context;
        Assert.Equal((30L, "tea", StageOptions.Default), (context.Cursor, context.Selection.Key?.Text, context.Stage));
        Assert.Empty(page.FindAll(".top-bar, nav, form"));
        Assert.Equal("lab/main?e=30&v=flow&k=tea", page.Find(".picture-exit").GetAttribute("href"));
    }

    [Fact]
    public async Task Escape_returns_from_a_presentation_to_the_Lab()
    {
        var page = Open("lab/main?e=30&picture=present");

        await page.InvokeAsync(
            () => page.FindComponent<PicturePage>().Instance.Workspace.Keyboard.OnKeyAsync("Escape"));

        page.WaitForElement(".lab");
        Assert.EndsWith("lab/main?e=30&v=ring", Navigation.Uri, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("present", true)]
    [InlineData("embed", false)]
    public async Task Only_a_presenter_gets_the_focus_and_can_change_the_run(string mode, bool isPresenter)
    {
        var page = Open($"lab/main?sel=node:C&picture={mode}");

        await page.InvokeAsync(() => page.FindComponent<PicturePage>().Instance.Workspace.Faults
            .Apply(new CrashAction(new NodeId("C"), CrashLoss.Memory)));

        Assert.Equal(isPresenter ? 1 : 0, Harness.Main.Controls!.ScenarioLines.Count);
        Assert.Equal(isPresenter, page.HasComponent<FocusOnNavigate>());
    }

    [Fact]
    public void A_missing_run_is_explained() =>
        Assert.Contains("run-9", Open("lab/run-9?picture=embed").Find(".notice").TextContent, StringComparison.Ordinal);

    [Theory]
    [InlineData(true, "?")]
    [InlineData(false, "#?")]
    public void Embed_code_escapes_text_and_does_not_depend_on_the_runs_name(bool hasServer, string separator)
    {
        const string Title = "\"><script>&";
        var moment = new LabUrl("run-4", "run-5", 12, [ViewKind.Flow], Selection.None) { Recipe = "s=demo" };

        var hosting = new HostingMode(AllowsRemoteClients: false) { HasServer = hasServer };
        var code = EmbedCode.Create(hosting, "https://kv.example/kv/", moment, Title);

        var frame = Assert.Single(new HtmlParser().ParseDocument(code).Body!.Children);
        Assert.Equal(Title, frame.GetAttribute("title"));
        Assert.Equal(
            $"https://kv.example/kv/lab/main{separator}e=12&v=flow&picture=embed&s=demo", frame.GetAttribute("src"));
    }

    [Theory]
    [InlineData("lab/main?picture=other")]
    [InlineData("settings?picture=embed")]
    public void Other_addresses_open_a_complete_page(string address) => Assert.Null(RunLink.Parse(address).Picture);

    private IRenderedComponent<Routes> Open(string address)
    {
        Navigation.NavigateTo(address);
        var page = BunitContext.Render<Routes>();
        page.WaitForElement("main");
        return page;
    }
}
