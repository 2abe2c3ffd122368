// Tests the panels that describe a run: captions, event list, scenario text and status bar.
using Bunit;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Player.Captions;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Tests.UI.Lab;

public sealed class RunDescriptionPanelTests : ComponentTestBase
{
    [Fact]
    public void Captions_are_listed_newest_first_in_an_aria_live_region()
    {
        var list = BunitContext.Render<CaptionList>(with => with.Add(it => it.Captions, Viewer.State.Captions));
        Assert.Equal("polite", list.Find("[role=log]").GetAttribute("aria-live"));
        Assert.Equal(Viewer.State.Captions[^1].Text, list.Find(".caption-text").TextContent);
        Assert.InRange(list.FindAll("li").Count, 1, CaptionList.MaxVisibleCaptions);
    }

    [Fact]
    public void The_newest_caption_is_shown_as_the_current_caption() => Assert.Contains(
        Viewer.State.Captions[^1].Text,
        BunitContext.Render<CurrentCaption>(with => with.Add(it => it.Caption, Viewer.State.Captions[^1])).Markup,
        StringComparison.Ordinal);

    [Fact]
    public void The_event_list_counts_the_events_up_to_the_cursor() => Assert.Contains(
        $"{Viewer.State.Cursor} events",
        BunitContext.Render<EventList>(with => with.Add(it => it.Session, Harness.Main).Add(it => it.Cursor, Viewer.State.Cursor)).Find("h2").TextContent,
        StringComparison.Ordinal);

    [Fact]
    public void Every_event_has_a_text_description() => Assert.All(
        Harness.Main.ReadLog(1, 1_000), entry => Assert.NotEqual(string.Empty, LogEventFormatter.FormatName(entry.What) + LogEventFormatter.FormatDetail(entry.What)));

    [Fact]
    public void The_scenario_panel_lists_the_applied_actions()
    {
        var lines = BunitContext.Render<ScenarioLines>(with => with.Add(it => it.Lines, ["- { at: 1s, crash: { node: C } }"]));
        Assert.Equal("- { at: 1s, crash: { node: C } }", lines.Find("pre").TextContent);
    }

    [Fact]
    public void The_status_bar_shows_the_mode_seed_and_simulated_time()
    {
        var bar = BunitContext.Render<RunBar>(with => with.Add(it => it.Session, Harness.Main).Add(it => it.Now, new Instant(1_240_000)));
        Assert.Contains("SIMULATION", bar.Markup, StringComparison.Ordinal);
        Assert.Equal("seed 42", bar.Find(".where-seed").TextContent);
        Assert.Equal("t = 1.240 s", bar.Find(".where-time").TextContent);
    }
}
