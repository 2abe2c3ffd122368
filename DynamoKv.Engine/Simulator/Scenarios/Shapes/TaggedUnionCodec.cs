// A codec for tagged unions, in which one field determines the other fields of a mapping.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>One case of a tagged union.</summary>
/// <param name="TryFormat">Formats a value. Returns null if the value belongs to another case.</param>
internal sealed record TaggedUnionCase<T>(string Name, ScenarioValueCodec Codec, Func<TextNode, ScenarioParseContext, T> Read, Func<T, string?> TryFormat)
{
    /// <summary>Creates a case that corresponds to a subtype of T.</summary>
    public static TaggedUnionCase<T> ForSubtype<TKind>(string name, ScenarioValueCodec<TKind> codec)
        where TKind : T => new(name, codec, (node, scope) => codec.Parse(node, scope), value => value is TKind own ? codec.Format(own) : null);
}

/// <summary>Parses and formats a mapping in which a tag field determines the other fields.</summary>
internal sealed class TaggedUnionCodec<T>(string hint, string tag, params TaggedUnionCase<T>[] cases) : ScenarioValueCodec<T>
{
    public override string ExpectedInput => hint;

    public override string DiscriminatorField => tag;

    public override IEnumerable<MappingCodec> Mappings => cases.SelectMany(kind => kind.Codec.Mappings);

    public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateAnyOfSchema([.. cases.Select(BuildCaseSchema)]);

    public override T Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is not TextNode.Mapping mapping)
        {
            return ReportUnexpectedValue(node, scope);
        }

        if (mapping.Find(tag) is not TextNode.Scalar named)
        {
            scope.ReportError(node, $"The required field '{tag}' is missing. Expected {ExpectedTags}.");
            return default!;
        }

        if (Array.Find(cases, kind => ScalarCodecs.MatchesKeyword(named.Value, kind.Name)) is { } known)
        {
            return known.Read(mapping.Without(tag), scope);
        }

        scope.WithPathSegment(tag, () =>
        {
            scope.ReportError(named, $"Unknown value '{named.Value}'. {KeywordSuggestion.Format(named.Value, [.. cases.Select(kind => kind.Name)])}");
            return 0;
        });
        return default!;
    }

    /// <summary>Returns the summary of the value's case, without the trailing period.</summary>
    public string Describe(T value) => cases.First(kind => kind.TryFormat(value) is not null).Codec.Mappings.First().Summary.TrimEnd('.');

    public override string Format(T value)
    {
        foreach (var kind in cases)
        {
            if (kind.TryFormat(value) is { } text)
            {
                return text == "{}" ? $"{{ {tag}: {kind.Name} }}" : $"{{ {tag}: {kind.Name}, {text[2..]}";
            }
        }

        throw new InvalidOperationException($"The value '{value}' has no keyword in the scenario language.");
    }

    private string ExpectedTags => $"one of {string.Join(", ", cases.Select(kind => kind.Name))}";

    private JsonObject BuildCaseSchema(TaggedUnionCase<T> kind)
    {
        var schema = kind.Codec.BuildJsonSchema();
        var summary = kind.Codec.Mappings.First().Summary;
        var properties = new JsonObject { [tag] = new JsonObject { ["const"] = kind.Name, ["description"] = summary } };
        foreach (var (name, value) in schema["properties"]?.AsObject().ToArray() ?? [])
        {
            properties[name] = value!.DeepClone();
        }

        schema["properties"] = properties;
        schema["required"] = new JsonArray([JsonValue.Create(tag), .. (schema["required"]?.AsArray() ?? []).Select(name => name!.DeepClone())]);
        return schema;
    }
}
