// The syntax tree of a scenario file: scalars, lists and mappings with their source positions.
namespace DynamoKv.Engine.Scenarios.Text;

/// <summary>A one-based line and column in source text.</summary>
public readonly record struct Place(int Line, int Column)
{
    public override string ToString() => $"line {Line}, column {Column}";
}

/// <summary>A node in a YAML or JSON syntax tree. All subtypes are defined here.</summary>
public closed record TextNode(Place At)
{
    /// <summary>A description of the node for error messages, such as "a list".</summary>
    public abstract string Kind { get; }

    /// <summary>A keyword, number or string that has not been interpreted yet.</summary>
    public sealed record Scalar(Place At, string Value, bool IsQuoted = false) : TextNode(At)
    {
        /// <inheritdoc/>
        public override string Kind => Value.Length == 0 && !IsQuoted ? "an empty value" : $"'{Value}'";
    }

    public sealed record Sequence(Place At, ImmutableArray<TextNode> Items) : TextNode(At)
    {
        /// <inheritdoc/>
        public override string Kind => "a list";
    }

    /// <summary>Named entries in source order. Duplicate names are kept and reported by the caller.</summary>
    public sealed record Mapping(Place At, ImmutableArray<TextEntry> Entries) : TextNode(At)
    {
        /// <inheritdoc/>
        public override string Kind => "a mapping";

        /// <summary>Returns the value of a field, or null if the field is absent.</summary>
        public TextNode? Find(string word) => FindEntry(word)?.Value;

        public Mapping With(string word, TextNode value)
        {
            var entry = FindEntry(word);
            return this with
            {
                Entries = entry is null ? Entries.Add(new TextEntry(new Scalar(value.At, word), value)) : Entries.Replace(entry, entry with { Value = value }),
            };
        }

        public Mapping Without(string word) => this with { Entries = [.. Entries.Where(entry => !entry.IsCalled(word))] };

        // Prefer an exact match, because user-defined names may differ only in case.
        private TextEntry? FindEntry(string word) => Entries.FirstOrDefault(entry => entry.Name.Value == word) ?? Entries.FirstOrDefault(entry => entry.IsCalled(word));
    }
}

/// <summary>A name and its value in a mapping.</summary>
public sealed record TextEntry(TextNode.Scalar Name, TextNode Value)
{
    /// <summary>Returns true if the entry's name matches the keyword, ignoring case.</summary>
    public bool IsCalled(string word) => string.Equals(Name.Value, word, StringComparison.OrdinalIgnoreCase);
}

/// <summary>The exception that is thrown when text is not valid YAML or JSON.</summary>
internal sealed class TextException(Place at, string reason) : Exception(reason)
{
    public Place At => at;
}
