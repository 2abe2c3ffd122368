using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace DynamoKv.Engine.Scenarios.Text;

/// <summary>
/// Parses a single YAML document of scalars, lists and mappings. Text that starts with a brace is parsed as JSON. Tags
/// are rejected, and so are anchors, which could expand without bound.
/// </summary>
internal static class YamlText
{
    /// <summary>The maximum text length, in characters.</summary>
    public const int MaxLength = 4 << 20;

    public const int MaxDepth = 64;

    /// <summary>Parses the value of one field.</summary>
    /// <exception cref="TextException">The text is not a YAML value.</exception>
    internal static TextNode ParseValue(string text) =>
        ((TextNode.Mapping)Parse($"value: {text.ReplaceLineEndings(" ")}")).Find("value")!;

    /// <summary>Parses YAML or JSON text into a syntax tree.</summary>
    /// <exception cref="TextException">The text is invalid, too long or nested too deeply.</exception>
    public static TextNode Parse(string text)
    {
        // Text that was pasted or embedded in JSON may still start with a byte order mark.
        text = TextDecoding.WithLineFeeds(text).TrimStart('\uFEFF');
        if (text.Length > MaxLength)
        {
            throw new TextException(new Place(1, 1), $"The file has {text.Length:N0} characters, which exceeds the limit of {MaxLength:N0}.");
        }

        if (text.AsSpan().TrimStart().StartsWith("{"))
        {
            return ScenarioJsonParser.Parse(text);
        }

        using var reader = new StringReader(text);
        var parser = new Parser(reader);
        try
        {
            parser.Consume<StreamStart>();
            if (parser.Accept<StreamEnd>(out _))
            {
                throw new TextException(new Place(1, 1), "The file is empty.");
            }

            parser.Consume<DocumentStart>();
            var node = ParseNode(parser, 1);
            parser.Consume<DocumentEnd>();
            return parser.Accept<DocumentStart>(out var second)
                ? throw new TextException(ToPosition(second.Start), "A second YAML document starts here. A file can contain only one document.")
                : node;
        }
        // The YAML parser throws InvalidOperationException for some inputs.
        catch (Exception exception) when (exception is YamlException or InvalidOperationException)
        {
            var at = FindTabIndentation(text, exception) ?? ToPosition((exception as YamlException)?.Start ?? parser.Current?.End ?? Mark.Empty);
            throw YamlSyntaxError.Diagnose(text, at.Line) is { } error
                ? new TextException(error.At, $"Invalid YAML. {error.Advice}")
                : new TextException(at, $"Invalid YAML. {YamlSyntaxError.GetAdvice(exception.Message)}{PastedCharacter.Near(text, at.Line)}");
        }
    }

    private static TextNode ParseNode(Parser parser, int depth)
    {
        var at = ToPosition(parser.Current!.Start);
        if (depth > MaxDepth)
        {
            throw new TextException(at, $"The YAML is nested more than {MaxDepth} levels deep.");
        }

        if (parser.TryConsume<AnchorAlias>(out _) || parser.Current is NodeEvent { Anchor.IsEmpty: false })
        {
            throw new TextException(at, "YAML anchors and aliases are not supported. Write out the value in full.");
        }

        if (parser.Current is NodeEvent { Tag.IsEmpty: false } tagged)
        {
            throw new TextException(at, $"YAML tags are not supported. Remove the tag '{tagged.Tag}'.");
        }

        if (parser.TryConsume<Scalar>(out var scalar))
        {
            return new TextNode.Scalar(at, scalar.Value, scalar.Style is not ScalarStyle.Plain);
        }

        if (parser.TryConsume<SequenceStart>(out _))
        {
            var items = ImmutableArray.CreateBuilder<TextNode>();
            while (!parser.TryConsume<SequenceEnd>(out _))
            {
                items.Add(TrimPlainScalar(ParseNode(parser, depth + 1)));
            }

            return new TextNode.Sequence(at, items.ToImmutable());
        }

        parser.Consume<MappingStart>();
        var entries = ImmutableArray.CreateBuilder<TextEntry>();
        while (!parser.TryConsume<MappingEnd>(out _))
        {
            var name = ParseNode(parser, depth + 1) as TextNode.Scalar ?? throw new TextException(at, "A field name in this mapping is a list or a mapping. Field names must be strings.");
            entries.Add(new TextEntry(name, TrimPlainScalar(ParseNode(parser, depth + 1))));
        }

        return new TextNode.Mapping(at, entries.ToImmutable());
    }

    // Trim no-break spaces around values, because YAML preserves them. Field names are not trimmed, because a leading
    // no-break space may be an indentation error to report.
    private static TextNode TrimPlainScalar(TextNode node) => node is TextNode.Scalar { IsQuoted: false } plain ? plain with { Value = plain.Value.Trim() } : node;

    // For a tab error, the parser reports the start of the enclosing mapping, which may be the whole document.
    private static Place? FindTabIndentation(string text, Exception exception)
    {
        if (!exception.Message.Contains(" tab ", StringComparison.Ordinal))
        {
            return null;
        }

        var lines = text.Split('\n');
        var line = Array.FindIndex(lines, one => one[..^one.TrimStart().Length].Contains('\t', StringComparison.Ordinal));
        return line < 0 ? null : new Place(line + 1, lines[line].IndexOf('\t', StringComparison.Ordinal) + 1);
    }

    private static Place ToPosition(Mark mark) => new((int)Math.Max(1, mark.Line), (int)Math.Max(1, mark.Column));
}
