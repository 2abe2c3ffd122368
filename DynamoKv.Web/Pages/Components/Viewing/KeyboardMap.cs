using System.Text.Json.Serialization;

namespace DynamoKv.Web.Components.Viewing;

/// <summary>
/// The keys in force: the table, with what a person has changed in it. Immutable; no key ever does two things.
/// </summary>
[JsonConverter(typeof(KeyboardMapConverter))]
public sealed class KeyboardMap : IEquatable<KeyboardMap>
{
    private KeyboardMap(ImmutableSortedDictionary<KeyboardAct, string> changed, bool hasLetters = true)
    {
        Changed = changed;
        HasLetters = hasLetters;
        Lines = [.. KeyboardTable.All.Select(line => changed.TryGetValue(line.Act, out var key) ? line with { Keys = [key] } : line)];
    }

    /// <summary>The table as it is.</summary>
    public static KeyboardMap Standard { get; } = new(ImmutableSortedDictionary<KeyboardAct, string>.Empty);

    /// <summary>What differs from the table: the key of each act.</summary>
    public ImmutableSortedDictionary<KeyboardAct, string> Changed { get; }

    /// <summary>Whether single letters, digits and signs act on the page, or only Space, arrows and the like.</summary>
    public bool HasLetters { get; }

    /// <summary>All keys, in the order in which the help lists them.</summary>
    public ImmutableArray<KeyLine> Lines { get; }

    /// <summary>
    /// The keys that somebody has chosen; the standard ones where these can't be, and all of them when one would do two
    /// things.
    /// </summary>
    public static KeyboardMap Of(IEnumerable<KeyValuePair<KeyboardAct, string>> chosen)
    {
        ArgumentNullException.ThrowIfNull(chosen);
        var map = new KeyboardMap(chosen
            .Where(choice => CanBe(choice.Value) && LineOf(KeyboardTable.All, choice.Key) is { IsChangeable: true } line && line.Keys[0] != choice.Value)
            .ToImmutableSortedDictionary());
        var keys = map.Lines.SelectMany(line => line.Keys).ToArray();
        return keys.Distinct().Count() == keys.Length ? map : Standard;
    }

    /// <summary>
    /// Whether this can be a key that somebody chooses: one letter, digit or sign, letters in lower case.
    /// </summary>
    public static bool CanBe(string? key) =>
        key is [var sign] && !char.IsWhiteSpace(sign) && !char.IsControl(sign) && !char.IsSurrogate(sign) && char.ToLowerInvariant(sign) == sign;

    /// <summary>What a key does; null: nothing.</summary>
    public KeyboardAct? Find(string key) => Lines.FirstOrDefault(line => line.Keys.Contains(key))?.Act;

    /// <summary>What else a key does than an act; null: nothing, so the act may have it.</summary>
    public KeyLine? TakenBy(string key, KeyboardAct act) =>
        Lines.FirstOrDefault(line => line.Act != act && line.Keys.Contains(key));

    /// <summary>The first key of an act, as it is printed on a keyboard.</summary>
    public string PrintedOf(KeyboardAct act) => KeyboardTable.Printed(LineOf(Lines, act)!.Keys[0]);

    /// <summary>The same keys, with single letters, digits and signs switched on or off.</summary>
    public KeyboardMap WithLetters(bool areOn) => areOn == HasLetters ? this : new KeyboardMap(Changed, areOn);

    /// <summary>Whether a key does anything: single letters, digits and signs can be switched off.</summary>
    public bool IsHeard(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return HasLetters || (key.Length > 1 && !char.IsAsciiDigit(key[^1])) || key == " ";
    }

    /// <summary>A text with the first key of an act behind it, where that is heard.</summary>
    public string Hinted(string text, KeyboardAct act) => Told(HelpText.WithKey, text, act);

    /// <summary>
    /// The name of a picture, which tells the key that shows the same as a table, where that is heard.
    /// </summary>
    public string Named(string picture) => Told(HelpText.WithTableKey, picture, KeyboardAct.Table);

    private string Told(string template, string text, KeyboardAct act) =>
        IsHeard(LineOf(Lines, act)!.Keys[0]) ? TextTemplate.Fill(template, text, PrintedOf(act)) : text;

    /// <summary>The same with another key for an act.</summary>
    /// <exception cref="ArgumentException">When the act's key is fixed, this can't be a key, or it does something else.</exception>
    public KeyboardMap With(KeyboardAct act, string key) =>
        CanBe(key) && LineOf(Lines, act) is { IsChangeable: true } && TakenBy(key, act) is null
            ? Of(Changed.SetItem(act, key))
            : throw new ArgumentException($"Cannot use “{key}” as the shortcut for {act}. Choose a single letter, digit or symbol that is not already in use.");

    /// <inheritdoc/>
    public bool Equals(KeyboardMap? other) =>
        other is not null && HasLetters == other.HasLetters && Changed.SequenceEqual(other.Changed);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as KeyboardMap);

    /// <inheritdoc/>
    public override int GetHashCode() => Changed.Count;

    private static KeyLine? LineOf(ImmutableArray<KeyLine> lines, KeyboardAct act) =>
        lines.FirstOrDefault(line => line.Act == act);
}
