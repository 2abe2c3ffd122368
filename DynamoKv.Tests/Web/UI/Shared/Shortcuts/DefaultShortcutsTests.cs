// Tests that the help dialog and the browser's key listener match the shortcut table.
using Bunit;
using DynamoKv.Web.UI.Home;
using DynamoKv.Web.UI.Shared.Preferences;
using DynamoKv.Web.UI.Shared.Shortcuts;

namespace DynamoKv.Tests.UI.Shared.Shortcuts;

public sealed class DefaultShortcutsTests : ComponentTestBase
{
    [Fact]
    public void Every_keyboard_action_appears_in_the_table_exactly_once() =>
        Assert.Equal(Enum.GetValues<ShortcutAction>(), DefaultShortcuts.All.Select(line => line.Action).Order());

    [Fact]
    public void Shortcut_keys_are_unique_and_use_browser_key_names()
    {
        var keys = DefaultShortcuts.All.SelectMany(line => line.Keys).ToArray();
        Assert.Equal(keys.Distinct(), keys);
        Assert.All(keys, key => Assert.Matches("^([^A-Z]|Home|End|Escape|(Shift[+])?Arrow(Left|Right)|Shift[+][1-9])$", key));
        Assert.All(DefaultShortcuts.All, line => Assert.All(line.Keys, key => Assert.Equal(line.Action, KeyboardMap.Default.FindAction(key))));
        Assert.Null(KeyboardMap.Default.FindAction("q"));
    }

    [Fact]
    public void The_help_lists_exactly_the_shortcuts_in_the_table()
    {
        var help = BunitContext.Render<KeyboardShortcutList>();
        Assert.Equal(DefaultShortcuts.All.Select(line => line.Description), help.FindAll("dd").Select(meaning => meaning.TextContent));
        Assert.Equal(
            ["Space", ".", "←", "→", "⇧ ←", "⇧ →", "Home", "End", "[", "]"], help.FindAll("kbd").Take(10).Select(key => key.TextContent));
    }

    [Fact]
    public void Remapped_keys_appear_in_the_help_and_are_sent_to_the_browser()
    {
        var remapped = KeyboardMap.Default.WithShortcut(ShortcutAction.Crash, "q");
        var help = BunitContext.Render<KeyboardShortcutList>(with => with.AddCascadingValue(remapped));
        Assert.Equal("Q", help.FindAll("div").Single(line => line.TextContent.Contains("Crash or restart", StringComparison.Ordinal)).QuerySelector("kbd")!.TextContent);

        var module = BunitContext.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        BunitContext.Render<HomePage>(with => with.AddCascadingValue(remapped));
        var registeredKeys = Assert.IsType<string[]>(Assert.Single(module.Invocations["listen"]).Arguments[1]);
        Assert.Contains("q", registeredKeys);
        Assert.DoesNotContain("k", registeredKeys);
    }

    [Fact]
    public void The_help_omits_single_key_shortcuts_when_they_are_disabled()
    {
        var help = BunitContext.Render<KeyboardShortcutList>(with => with.AddCascadingValue(new ViewSettings { HasLetterKeys = false }.ActiveKeys));

        Assert.Equal(["Space", "←", "→", "⇧ ←", "⇧ →", "Home", "End", "Esc"], help.FindAll("kbd").Select(key => key.TextContent));
        Assert.Contains(ShortcutText.SingleKeyOff, help.Find("p").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public void The_browser_listens_for_exactly_the_keys_in_the_table()
    {
        var module = BunitContext.JSInterop.SetupModule("./js/page.js");
        module.Mode = JSRuntimeMode.Loose;
        BunitContext.Render<HomePage>();
        var registeredKeys = Assert.IsType<string[]>(Assert.Single(module.Invocations["listen"]).Arguments[1]);
        Assert.Equal(DefaultShortcuts.All.SelectMany(line => line.Keys), registeredKeys);
    }
}
