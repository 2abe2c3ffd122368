// Codecs and field definitions for scenario mappings with a fixed set of fields.
using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Scenarios.Shapes;

/// <summary>Describes a mapping with fixed fields for the JSON Schema and the reference documentation.</summary>
internal abstract class MappingCodec : ScenarioValueCodec
{
    /// <summary>The path of the mapping, such as "cluster.quorum".</summary>
    public abstract string Title { get; }

    public abstract string Summary { get; }

    public abstract IReadOnlyList<MappingField> Fields { get; }
}

/// <summary>Describes a mapping field for the JSON Schema and the reference documentation.</summary>
internal abstract record MappingField(string Name, string Summary)
{
    private const string ConstantLatencyPrefix = "{ dist: constant, value: ";

    public abstract ScenarioValueCodec Codec { get; }

    public bool IsRequired { get; init; }

    /// <summary>The default value as text, or null if the field has no printable default.</summary>
    public abstract string? Default { get; }

    /// <summary>The default in the production profile, if it differs from <see cref="Default"/>.</summary>
    public string? ProductionDefault { get; init; }

    /// <summary>The default value as a user would write it, or null if it is absent or empty.</summary>
    public string? DocumentedDefault => (ProductionDefault ?? Default) switch
    {
        null or "{}" or "[]" or "\"\"" => null,
        var value when value.StartsWith(ConstantLatencyPrefix, StringComparison.Ordinal) =>
            value[ConstantLatencyPrefix.Length..^2],
        var value => value,
    };
}

/// <summary>A field in a YAML mapping that is parsed into an object of type T.</summary>
internal abstract record MappingField<T>(string Name, string Summary) : MappingField(Name, Summary)
{
    /// <summary>For a mapping, returns the paths of the fields to write even if they have their default.</summary>
    public Func<T, ImmutableArray<string>>? ListStatedFields { get; init; }

    public abstract T Read(T owner, TextNode node, ScenarioParseContext scope);

    /// <summary>Formats the field's value in flow style. Returns null if the value is the default.</summary>
    /// <param name="isStated">True to format a default too.</param>
    public abstract string? Write(T owner, bool isStated = false);

    /// <summary>Formats the field's value in block style. Returns null if the value is written inline.</summary>
    public abstract IEnumerable<string>? WriteLines(T owner);
}

/// <summary>A mapping field that is bound to a property of T through a getter and a setter.</summary>
internal sealed record MappingField<T, TValue>(string Name, string Summary, ScenarioValueCodec<TValue> Value, Func<T, TValue> Get, Func<T, TValue, T> Set, T Defaults)
    : MappingField<T>(Name, Summary)
{
    public override ScenarioValueCodec Codec => Value;

    public override string? Default => IsRequired ? null : FormatValue(Get(Defaults));

    public override T Read(T owner, TextNode node, ScenarioParseContext scope) => Set(owner, Value.Parse(node, scope));

    // Compare the formatted text, because values with the same text parse to the same result.
    public override string? Write(T owner, bool isStated = false)
    {
        var value = Get(owner);
        var text = value is not null && ListStatedFields is not null && Value is MappingCodec<TValue> mapping
            ? mapping.Format(value, ListStatedFields(owner))
            : FormatValue(value);
        return isStated || text != Default ? text : null;
    }

    public override IEnumerable<string>? WriteLines(T owner) => Value.FormatLines(Get(owner));

    private string? FormatValue(TValue value) => value is null && !Value.WritesNull ? null : Value.Format(value) is { Length: > 0 } text ? text : null;
}

/// <summary>Parses a YAML mapping by applying each field to a default instance of T.</summary>
/// <param name="fields">The fields, in the order in which they are parsed and formatted.</param>
internal sealed class MappingCodec<T>(string title, string summary, T defaults, params MappingField<T>[] fields) : ScenarioValueCodec<T>
{
    private readonly MappingDescriptor _descriptor = new(title, summary, fields);

    /// <summary>True to write each field on its own line.</summary>
    public bool IsBlock { get; init; }

    /// <summary>Validates the complete value. Returns an error message, or null if the value is valid.</summary>
    public Func<T, string?>? Validator { get; init; }

    /// <summary>Returns the paths of the fields that a value wants written even if they have their default.</summary>
    public Func<T, ImmutableArray<string>> ListOwnStatedFields { get; init; } = _ => [];

    public T Defaults => defaults;

    public override string ExpectedInput => $"a mapping (fields: {string.Join(", ", fields.Select(definition => definition.Name))})";

    public override IEnumerable<MappingCodec> Mappings => [_descriptor];

    public override JsonObject BuildJsonSchema() => _descriptor.BuildJsonSchema();

    public override T Parse(TextNode node, ScenarioParseContext scope)
    {
        if (node is not TextNode.Mapping mapping)
        {
            ReportUnexpectedValue(node, scope);
            return defaults;
        }

        var before = scope.ErrorCount;
        MappingSchema.ValidateFields(mapping, fields, scope);
        var value = defaults;
        foreach (var definition in fields)
        {
            if (mapping.Find(definition.Name) is { } fieldNode)
            {
                value = scope.WithPathSegment(definition.Name, () => definition.Read(value, fieldNode, scope));
            }
        }

        if (scope.ErrorCount == before && Validator?.Invoke(value) is { } problem)
        {
            scope.ReportError(node, problem);
        }

        return value;
    }

    public override string Format(T value) => Format(value, ListOwnStatedFields(value));

    /// <param name="stated">The paths of the fields to write even if they have their default.</param>
    public string Format(T value, ImmutableArray<string> stated)
    {
        string[] pairs =
        [
            .. from definition in fields
               let text = definition.Write(value, IsStated(definition, stated))
               where text is not null
               select $"{definition.Name}: {text}",
        ];
        return pairs.Length == 0 ? "{}" : $"{{ {string.Join(", ", pairs)} }}";
    }

    public override IEnumerable<string>? FormatLines(T value) => IsBlock ? FormatBlock(value) : null;

    private bool IsStated(MappingField definition, ImmutableArray<string> stated) =>
        !stated.IsEmpty && stated.Contains($"{title}.{definition.Name}");

    private IEnumerable<string> FormatBlock(T value)
    {
        foreach (var definition in fields)
        {
            if (definition.Write(value, IsStated(definition, ListOwnStatedFields(value))) is not { } text)
            {
                continue;
            }

            var lines = definition.WriteLines(value)?.ToArray();
            yield return lines is null or [] ? $"{definition.Name}: {text}" : $"{definition.Name}:";
            foreach (var line in lines ?? [])
            {
                yield return $"  {line}";
            }
        }
    }

    private sealed class MappingDescriptor(string title, string summary, IReadOnlyList<MappingField> fields) : MappingCodec
    {
        public override string Title => title;

        public override string Summary => summary;

        public override IReadOnlyList<MappingField> Fields => fields;

        public override string ExpectedInput => "a mapping";

        public override IEnumerable<MappingCodec> Mappings => [this];

        public override JsonObject BuildJsonSchema() => MappingSchema.BuildJsonSchema(fields);
    }
}
