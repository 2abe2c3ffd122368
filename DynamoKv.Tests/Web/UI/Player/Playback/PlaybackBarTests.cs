// Tests the playback bar and the keyboard help dialog.
using Bunit;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Player.Playback;

namespace DynamoKv.Tests.UI.Player.Playback;

public sealed class PlaybackBarTests : ComponentTestBase
{
    [Fact]
    public void The_playback_bar_shows_the_cursor_position()
    {
        Viewer.Seek(12);
        var bar = BunitContext.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State));
        Assert.Equal($"event 12 of {Viewer.State.Head}", bar.Find(".place-event").TextContent);
        Assert.Equal("◄ past", bar.Find(".place-sign").TextContent);
    }

    [Fact]
    public void Moving_the_scrubber_seeks_to_that_event()
    {
        long? seekTarget = null;
        var bar = BunitContext.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State).Add(it => it.OnSeek, number => seekTarget = number));
        bar.Find("input[type=range]").Change("9");
        Assert.Equal(9, seekTarget);
    }

    [Fact]
    public void The_now_button_explains_when_the_cursor_is_already_at_the_latest_event() => Assert.Equal(
        PlaybackText.AtLatest,
        BunitContext.Render<PlaybackBar>(with => with.Add(it => it.State, Viewer.State)).Find(".now-button").GetAttribute("title"));

    [Fact]
    public async Task The_help_dialog_lists_the_keyboard_shortcuts()
    {
        var dialogs = BunitContext.Render<MudBlazor.MudDialogProvider>();
        var help = BunitContext.Render<HelpDialog>();
        await help.InvokeAsync(help.Instance.Show);
        Assert.Contains(dialogs.FindAll("kbd"), key => key.TextContent == "Space");
    }
}
