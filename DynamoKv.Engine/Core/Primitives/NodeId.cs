using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace DynamoKv.Engine.Primitives;

/// <summary>
/// The name of a physical node: 1 to 63 of the characters A-Z, a-z, 0-9 and '-', not starting with '-'. Ordered
/// ordinally.
/// </summary>
public readonly record struct NodeId : IComparable<NodeId>
{
    /// <summary>The longest name, in characters.</summary>
    public const int MaxLength = 63;

    /// <summary>Wraps a name.</summary>
    /// <param name="value">The name.</param>
    /// <exception cref="ArgumentException">When the name breaks the rule above.</exception>
    public NodeId(string value)
    {
        if (!IsValid(value))
        {
            throw new ArgumentException(
                $"'{value}' is not a valid node ID. Use 1 to {MaxLength} letters, digits or hyphens, and do not start with a hyphen.",
                nameof(value));
        }

        Value = value;
    }

    /// <summary>The name itself.</summary>
    public string Value { get; private init; }

    /// <summary>Wraps the text of a name that was one before.</summary>
    internal static NodeId Known(string value) => new() { Value = value };

    /// <summary>Reads a name that may be malformed; false (and the default id) when it is.</summary>
    public static bool TryParse([NotNullWhen(true)] string? text, out NodeId id)
    {
        id = IsValid(text) ? new NodeId(text) : default;
        return id.Value is not null;
    }

    /// <summary>The same name. Most are the very same text or end in another letter, which takes no call to see.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public bool Equals(NodeId other) =>
        ReferenceEquals(Value, other.Value) || (Value is [.., var last] && other.Value is [.., var others] && last == others && Value == other.Value);

    /// <summary>Ordinal order of the names.</summary>
    public int CompareTo(NodeId other) => string.CompareOrdinal(Value, other.Value);

    /// <summary>Ordinal order.</summary>
    public static bool operator <(NodeId left, NodeId right) => left.CompareTo(right) < 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator >(NodeId left, NodeId right) => left.CompareTo(right) > 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator <=(NodeId left, NodeId right) => left.CompareTo(right) <= 0;

    /// <summary>Ordinal order.</summary>
    public static bool operator >=(NodeId left, NodeId right) => left.CompareTo(right) >= 0;

    /// <summary>
    /// A hash for tables. Names are short, looked up several times for each message, and given by whoever runs the
    /// cluster: a string's own hash, which holds against chosen texts, would cost more than the rest of a look-up.
    /// </summary>
    public override int GetHashCode()
    {
        var hash = 0;
        foreach (var letter in Value.AsSpan())
        {
            hash = unchecked((hash * 31) + letter);
        }

        return hash;
    }

    /// <summary>The name.</summary>
    public override string ToString() => Value;

    private static readonly SearchValues<char> Allowed =
        SearchValues.Create("-0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz");

    internal static bool IsValid([NotNullWhen(true)] string? text) =>
        text is { Length: >= 1 and <= MaxLength } && text[0] != '-' && !text.AsSpan().ContainsAnyExcept(Allowed);
}
