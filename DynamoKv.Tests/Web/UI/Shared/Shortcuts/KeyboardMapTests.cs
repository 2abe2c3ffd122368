// Tests remapping keyboard shortcuts. Each shortcut is one character, and no key has two actions.
using DynamoKv.Web.UI.Shared.Shortcuts;

namespace DynamoKv.Tests.UI.Shared.Shortcuts;

public sealed class KeyboardMapTests
{
    [Fact]
    public void Remapping_an_action_binds_the_new_key_and_frees_the_old_one()
    {
        var keys = KeyboardMap.Default.WithShortcut(ShortcutAction.Crash, "q");
        Assert.Equal(ShortcutAction.Crash, keys.FindAction("q"));
        Assert.Null(keys.FindAction("k"));
        Assert.Equal("Q", keys.GetKeyLabel(ShortcutAction.Crash));
        Assert.Equal(KeyboardMap.Default, keys.WithShortcut(ShortcutAction.Crash, "k"));
    }

    [Fact]
    public void Two_shortcuts_can_be_swapped_through_a_temporary_key()
    {
        var keys = KeyboardMap.Default.WithShortcut(ShortcutAction.Put, "q").WithShortcut(ShortcutAction.Get, "w").WithShortcut(ShortcutAction.Put, "g");
        Assert.Equal((ShortcutAction.Put, ShortcutAction.Get), (keys.FindAction("g"), keys.FindAction("w")));
        Assert.Equal(keys, KeyboardMap.FromOverrides(keys.Overrides));
    }

    [Theory]
    [InlineData(ShortcutAction.Crash, "p")]
    [InlineData(ShortcutAction.Crash, ".")]
    [InlineData(ShortcutAction.Crash, "3")]
    [InlineData(ShortcutAction.Crash, " ")]
    [InlineData(ShortcutAction.Crash, "K")]
    [InlineData(ShortcutAction.Crash, "qq")]
    [InlineData(ShortcutAction.Escape, "q")]
    [InlineData(ShortcutAction.ShowView, "q")]
    [InlineData(ShortcutAction.PlayPause, "q")]
    public void Rejects_an_invalid_or_conflicting_remapping(ShortcutAction action, string key) =>
        Assert.Throws<ArgumentException>(() => KeyboardMap.Default.WithShortcut(action, key));

    [Fact]
    public void A_stored_override_keeps_a_digit_that_a_view_now_uses()
    {
        var map = KeyboardMap.FromOverrides([new(ShortcutAction.Crash, "9")]);

        Assert.Equal(ShortcutAction.Crash, map.FindAction("9"));
        Assert.Equal(ShortcutAction.ShowView, map.FindAction("8"));
    }

    [Fact]
    public void Reports_which_action_already_uses_a_key()
    {
        Assert.Equal(ShortcutAction.Partition, KeyboardMap.Default.FindConflict("p", ShortcutAction.Crash)!.Action);
        Assert.Null(KeyboardMap.Default.FindConflict("k", ShortcutAction.Crash));
        Assert.Null(KeyboardMap.Default.FindConflict("q", ShortcutAction.Crash));
    }

    [Fact]
    public void Disabled_single_key_shortcuts_are_omitted_from_button_hints()
    {
        var off = KeyboardMap.Default.WithShortcut(ShortcutAction.Crash, "q").WithCharacterKeys(isEnabled: false);

        Assert.Equal("Copy link (C)", KeyboardMap.Default.AppendShortcutHint("Copy link", ShortcutAction.CopyLink));
        Assert.Equal("Copy link", off.AppendShortcutHint("Copy link", ShortcutAction.CopyLink));
        Assert.Equal(TextTemplate.Format(ShortcutText.WithTableKey, "A ring.", "T"), KeyboardMap.Default.AppendTableShortcutHint("A ring."));
        Assert.Equal("A ring.", off.AppendTableShortcutHint("A ring."));
        Assert.Equal("Play (Space)", off.AppendShortcutHint("Play", ShortcutAction.PlayPause)); // The space bar always works.
        // Remapped keys are restored when the shortcuts are enabled again.
        Assert.Equal("Q", off.WithCharacterKeys(isEnabled: true).GetKeyLabel(ShortcutAction.Crash));
    }
}
