using Bunit;
using DynamoKv.Web.UI.Layout;
using DynamoKv.Web.UI.Shared.Shortcuts;
using MudBlazor;

namespace DynamoKv.Tests.UI.Help;

/// <summary>Tests that the help on a real node describes only what a real node can do.</summary>
public sealed class LiveHelpTests : LivePageTestBase
{
    private static readonly string[] SimulatorShortcuts =
    [
        ShortcutText.NextVerdict, ShortcutText.Fork, ShortcutText.GoToQuestion, ShortcutText.Crash,
        ShortcutText.NodePause, ShortcutText.DropMessage, ShortcutText.DelayMessage, ShortcutText.DuplicateMessage,
    ];

    private static IEnumerable<string> Expected =>
        DefaultShortcuts.All.Select(shortcut => shortcut.Description).Except(SimulatorShortcuts);

    [Fact]
    public async Task The_help_page_links_to_the_manual_and_omits_the_shortcuts_of_the_simulator()
    {
        var page = Open("/help");

        await page.InteractAsync(it => it.Find("button[aria-controls=shortcuts]").Click());

        Assert.Equal(Expected, page.FindAll("#shortcuts dd").Select(meaning => meaning.TextContent));
        Assert.Equal("help/manual/index.html", page.Find(".help .manual-link").GetAttribute("href"));
    }

    [Fact]
    public async Task The_help_dialog_omits_the_shortcuts_and_advice_of_the_simulator()
    {
        var dialogs = BunitContext.Render<MudDialogProvider>();
        var help = BunitContext.Render<HelpDialog>();

        await help.InvokeAsync(help.Instance.Show);

        Assert.Equal(Expected, dialogs.FindAll("dd").Select(meaning => meaning.TextContent));
        Assert.DoesNotContain(ShortcutText.TryCrash, dialogs.Markup, StringComparison.Ordinal);
        Assert.DoesNotContain(ShortcutText.PastExplanation, dialogs.Markup, StringComparison.Ordinal);
    }
}
