using System.Text.Json.Serialization;

namespace DynamoKv.Web.UI.Shared.Shortcuts;

/// <summary>The immutable default shortcuts plus user overrides. No key is bound to two actions.</summary>
[JsonConverter(typeof(KeyboardMapConverter))]
public sealed class KeyboardMap : IEquatable<KeyboardMap>
{
    private KeyboardMap(ImmutableSortedDictionary<ShortcutAction, string> overrides, bool areCharacterKeysEnabled = true)
    {
        Overrides = overrides;
        AreCharacterKeysEnabled = areCharacterKeysEnabled;
        Shortcuts = [.. DefaultShortcuts.All.Select(shortcut => overrides.TryGetValue(shortcut.Action, out var key) ? shortcut with { Keys = [key] } : YieldViewKeys(shortcut))];
    }

    public static KeyboardMap Default { get; } = new(ImmutableSortedDictionary<ShortcutAction, string>.Empty);

    public ImmutableSortedDictionary<ShortcutAction, string> Overrides { get; }

    /// <summary>Whether shortcuts that are a single letter, digit or symbol are enabled.</summary>
    public bool AreCharacterKeysEnabled { get; }

    /// <summary>All shortcuts, in the order in which the help lists them.</summary>
    public ImmutableArray<KeyboardShortcut> Shortcuts { get; }

    /// <summary>
    /// Creates a map from user overrides. Ignores invalid overrides, and returns the defaults if a key would be bound
    /// twice.
    /// </summary>
    public static KeyboardMap FromOverrides(IEnumerable<KeyValuePair<ShortcutAction, string>> overrides)
    {
        var map = new KeyboardMap(overrides
            .Where(choice => IsAssignableKey(choice.Value) && FindShortcut(DefaultShortcuts.All, choice.Key) is { IsRemappable: true } shortcut && shortcut.Keys[0] != choice.Value)
            .ToImmutableSortedDictionary());
        var keys = map.Shortcuts.SelectMany(shortcut => shortcut.Keys).ToArray();
        return keys.Distinct().Count() == keys.Length ? map : Default;
    }

    /// <summary>Returns true for a single lowercase letter, digit or symbol.</summary>
    public static bool IsAssignableKey(string? key) =>
        key is [var character] && !char.IsWhiteSpace(character) && !char.IsControl(character) && !char.IsSurrogate(character) && char.ToLowerInvariant(character) == character;

    public ShortcutAction? FindAction(string key) => Shortcuts.FirstOrDefault(shortcut => shortcut.Keys.Contains(key))?.Action;

    /// <summary>Returns another action's shortcut that uses the key, or null if the key is available.</summary>
    public KeyboardShortcut? FindConflict(string key, ShortcutAction action) =>
        Shortcuts.FirstOrDefault(shortcut => shortcut.Action != action && shortcut.Keys.Contains(key));

    public string GetKeyLabel(ShortcutAction action) => DefaultShortcuts.FormatKey(FindShortcut(Shortcuts, action)!.Keys[0]);

    public KeyboardMap WithCharacterKeys(bool isEnabled) => isEnabled == AreCharacterKeysEnabled ? this : new KeyboardMap(Overrides, isEnabled);

    /// <summary>Returns false for a single-character shortcut while those shortcuts are disabled.</summary>
    public bool IsKeyEnabled(string key) => AreCharacterKeysEnabled || (key.Length > 1 && !char.IsAsciiDigit(key[^1])) || key == " ";

    /// <summary>Appends the action's shortcut to the text, if that shortcut is enabled.</summary>
    public string AppendShortcutHint(string text, ShortcutAction action) => FormatWithShortcut(ShortcutText.WithKey, text, action);

    /// <summary>Appends the table view shortcut to a diagram's accessible name, if that shortcut is enabled.</summary>
    public string AppendTableShortcutHint(string diagramName) => FormatWithShortcut(ShortcutText.WithTableKey, diagramName, ShortcutAction.Table);

    // A new view takes the next digit, which a stored override may already use.
    private KeyboardShortcut YieldViewKeys(KeyboardShortcut shortcut) => shortcut.Action == ShortcutAction.ShowView
        ? shortcut with { Keys = [shortcut.Keys[0], .. shortcut.Keys.Skip(1).Except(Overrides.Values)] }
        : shortcut;

    private string FormatWithShortcut(string template, string text, ShortcutAction action) =>
        IsKeyEnabled(FindShortcut(Shortcuts, action)!.Keys[0]) ? TextTemplate.Format(template, text, GetKeyLabel(action)) : text;

    /// <summary>Returns a copy in which the action is bound to the given key.</summary>
    /// <exception cref="ArgumentException">
    /// The shortcut cannot be overridden, or the key is invalid or already in use.
    /// </exception>
    public KeyboardMap WithShortcut(ShortcutAction action, string key) =>
        IsAssignableKey(key) && FindShortcut(Shortcuts, action) is { IsRemappable: true } && FindConflict(key, action) is null
            ? FromOverrides(Overrides.SetItem(action, key))
            : throw new ArgumentException($"Cannot use “{key}” as the shortcut for {action}. Choose a single letter, digit or symbol that is not already in use.");

    /// <inheritdoc/>
    public bool Equals(KeyboardMap? other) =>
        other is not null && AreCharacterKeysEnabled == other.AreCharacterKeysEnabled && Overrides.SequenceEqual(other.Overrides);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as KeyboardMap);

    /// <inheritdoc/>
    public override int GetHashCode() => Overrides.Count;

    private static KeyboardShortcut? FindShortcut(ImmutableArray<KeyboardShortcut> shortcuts, ShortcutAction action) =>
        shortcuts.FirstOrDefault(shortcut => shortcut.Action == action);
}
