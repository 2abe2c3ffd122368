// Defines the keyboard shortcuts shared by the key listener, the run page and the help dialog.

namespace DynamoKv.Web.UI.Shared.Shortcuts;

/// <summary>A keyboard shortcut on a run page.</summary>
/// <param name="Keys">The browser's key names, with letters in lowercase.</param>
/// <param name="IsSimulatorOnly">True if a real node cannot perform the action.</param>
public sealed record KeyboardShortcut(
    ShortcutAction Action, ImmutableArray<string> Keys, string Description, bool IsSimulatorOnly = false)
{
    /// <summary>True if the user can remap the shortcut: it must be a single character other than Space.</summary>
    public bool IsRemappable => Keys is [[not ' ']];

    /// <summary>Returns true if the help lists the shortcut for this kind of cluster.</summary>
    public bool AppliesTo(SessionMode mode) => !IsSimulatorOnly || mode != SessionMode.Live;
}

/// <summary>The default keyboard shortcuts. <see cref="KeyboardMap"/> adds the user's overrides.</summary>
public static class DefaultShortcuts
{
    /// <summary>All shortcuts, in the order in which the help lists them.</summary>
    public static ImmutableArray<KeyboardShortcut> All { get; } =
    [
        new(ShortcutAction.PlayPause, [" ", "."], ShortcutText.PlayPause),
        new(ShortcutAction.StepBack, ["ArrowLeft"], ShortcutText.StepBack),
        new(ShortcutAction.StepForward, ["ArrowRight"], ShortcutText.StepForward),
        new(ShortcutAction.OperationBack, ["Shift+ArrowLeft"], ShortcutText.OperationBack),
        new(ShortcutAction.OperationForward, ["Shift+ArrowRight"], ShortcutText.OperationForward),
        new(ShortcutAction.ToStart, ["Home"], ShortcutText.ToStart),
        new(ShortcutAction.ToNow, ["End"], ShortcutText.ToLatest),
        new(ShortcutAction.Slower, ["["], ShortcutText.Slower),
        new(ShortcutAction.Faster, ["]"], ShortcutText.Faster),
        new(ShortcutAction.NextAnomaly, ["n"], ShortcutText.NextAnomaly),
        new(ShortcutAction.NextVerdict, ["v"], ShortcutText.NextVerdict, IsSimulatorOnly: true),
        new(ShortcutAction.ShowView, ["1", "2", "3", "4", "5", "6", "7", "8", "9"], ShortcutText.ShowView),
        new(ShortcutAction.AddView,
            ["Shift+1", "Shift+2", "Shift+3", "Shift+4", "Shift+5", "Shift+6", "Shift+7", "Shift+8", "Shift+9"],
            ShortcutText.AddView),
        new(ShortcutAction.Table, ["t"], ShortcutText.Table),
        new(ShortcutAction.Spacing, ["y"], ShortcutText.Spacing),
        new(ShortcutAction.Fork, ["f"], ShortcutText.Fork, IsSimulatorOnly: true),
        new(ShortcutAction.CopyLink, ["c"], ShortcutText.CopyLink),
        new(ShortcutAction.Search, ["/"], ShortcutText.Search),
        new(ShortcutAction.Bet, ["b"], ShortcutText.GoToQuestion, IsSimulatorOnly: true),
        new(ShortcutAction.Put, ["w"], ShortcutText.Put),
        new(ShortcutAction.Get, ["g"], ShortcutText.Get),
        new(ShortcutAction.Crash, ["k"], ShortcutText.Crash, IsSimulatorOnly: true),
        new(ShortcutAction.PauseNode, ["z"], ShortcutText.NodePause, IsSimulatorOnly: true),
        new(ShortcutAction.Partition, ["p"], ShortcutText.Partition),
        new(ShortcutAction.Link, ["l"], ShortcutText.Link),
        new(ShortcutAction.DropMessage, ["x"], ShortcutText.DropMessage, IsSimulatorOnly: true),
        new(ShortcutAction.DelayMessage, ["d"], ShortcutText.DelayMessage, IsSimulatorOnly: true),
        new(ShortcutAction.DuplicateMessage, ["u"], ShortcutText.DuplicateMessage, IsSimulatorOnly: true),
        new(ShortcutAction.Help, ["?"], ShortcutText.Help),
        new(ShortcutAction.Escape, ["Escape"], ShortcutText.Escape),
    ];

    /// <summary>Returns a shortcut's key labels, abbreviating a digit range to its first and last key.</summary>
    public static IEnumerable<string> GetKeyLabels(KeyboardShortcut shortcut) =>
        shortcut.Keys.Length > 3 ? [FormatKey(shortcut.Keys[0]), "…", FormatKey(shortcut.Keys[^1])] : shortcut.Keys.Select(FormatKey);

    public static string FormatKey(string key) => key switch
    {
        " " => ShortcutText.Space,
        "Escape" => "Esc",
        "ArrowLeft" => "←",
        "ArrowRight" => "→",
        "Shift+ArrowLeft" => "⇧ ←",
        "Shift+ArrowRight" => "⇧ →",
        ['S', 'h', 'i', 'f', 't', '+', var digit] => $"⇧ {digit}",
        [var letter] => char.ToUpperInvariant(letter).ToString(),
        _ => key,
    };
}
