// The controls of time, and the help.
using Bunit;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Panels;

public sealed class PlaybackBarTests : ComponentBench
{
    [Fact]
    public void The_bar_of_time_says_where_the_cursor_stands()
    {
        Viewer.Seek(12);
        var bar = Page.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State));
        Assert.Equal($"event 12 of {Viewer.State.Head}", bar.Find(".place-event").TextContent);
        Assert.Equal("◄ past", bar.Find(".place-sign").TextContent);
    }

    [Fact]
    public void Scrubbing_asks_for_an_event()
    {
        long? asked = null;
        var bar = Page.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State).Add(it => it.OnSeek, number => asked = number));
        bar.Find("input[type=range]").Change("9");
        Assert.Equal(9, asked);
    }

    [Fact]
    public void Now_is_disabled_with_its_reason_while_one_is_there() => Assert.Equal(
        TransportText.AtNow,
        Page.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State)).Find(".now-button").GetAttribute("title"));

    [Fact]
    public void While_the_newest_moment_is_followed_a_brief_bar_hides_steps_and_speed()
    {
        var bar = Page.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State).Add(it => it.IsBrief, true));
        Assert.NotEmpty(bar.FindAll(".transport.is-quiet"));
        Viewer.Seek(12);
        bar.Render(with => with.Add(it => it.State, Viewer.State));
        Assert.Empty(bar.FindAll(".transport.is-quiet"));
    }

    [Fact]
    public async Task The_help_lists_the_keys()
    {
        var dialogs = Page.Render<MudBlazor.MudDialogProvider>();
        var help = Page.Render<HelpDialog>();
        await help.InvokeAsync(help.Instance.Show);
        Assert.Contains(dialogs.FindAll("kbd"), key => key.TextContent == "Space");
    }
}
