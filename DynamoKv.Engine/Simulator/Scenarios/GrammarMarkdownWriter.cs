using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Writes a grammar as Markdown: fields as tables, and alternatives as nested lists.</summary>
/// <param name="sectionLinks">The link for each YAML mapping that is documented separately, keyed by title.</param>
/// <param name="sharedGroup">A YAML mapping whose fields are documented once and then referenced.</param>
internal sealed class GrammarMarkdownWriter(
    StringBuilder text, IReadOnlyDictionary<string, string> sectionLinks, (MappingCodec Map, string Link) sharedGroup)
{
    private const string TableHeader = "| Field | Type | Default | Description |\n|---|---|---|---|\n";
    private const string RequiredLabel = "required";

    /// <summary>A field shared by at least this many alternatives is documented only once.</summary>
    private const int MinSharedUses = 3;

    /// <summary>Joins lines that end with a backslash, so that each paragraph is one line of Markdown.</summary>
    public static string JoinContinuedLines(string prose) =>
        prose.ReplaceLineEndings("\n").Replace(" \\\n", " ", StringComparison.Ordinal);

    /// <summary>Formats keywords as code spans: "`a`, `b` and `c`".</summary>
    public static string FormatKeywords(IEnumerable<string> names)
    {
        string[] spans = [.. names.Select(name => $"`{name}`")];
        return spans.Length < 2 ? string.Concat(spans) : $"{string.Join(", ", spans[..^1])} and {spans[^1]}";
    }

    /// <summary>Writes a section that documents a YAML mapping's fields.</summary>
    /// <param name="actions">The first and last of the mapping's mutually exclusive fields, if any.</param>
    public void WriteMapping(string heading, MappingCodec map, (string First, string Last)? actions = null)
    {
        text.Append($"\n## {heading}\n\n{map.Summary}\n");
        var names = map.Fields.Select(mappingField => mappingField.Name).ToList();
        MappingField[] exclusive = actions is var (first, last) ? [.. map.Fields.Take(names.IndexOf(first)..(names.IndexOf(last) + 1))] : [];
        WriteTable("", [.. map.Fields.Except(exclusive)]);
        if (exclusive.Length > 0)
        {
            WriteAlternatives("action", [.. exclusive.Select(CreateItem)]);
        }
    }

    /// <summary>Writes a section with one line per field, which only names the fields inside it.</summary>
    public void WriteOutline(string heading, MappingCodec map)
    {
        text.Append($"\n## {heading}\n\n{map.Summary}\n\n");
        foreach (var item in map.Fields.Select(CreateItem))
        {
            var names = FormatKeywords(item.Fields.Select(mappingField => mappingField.Name));
            WriteItem("", item with { Fields = [], AcceptedFields = [names, .. item.AcceptedFields] });
        }
    }

    /// <summary>Writes a section that lists the kinds of a union.</summary>
    /// <param name="describesKinds">False if the introduction links to a page that defines the kinds.</param>
    public void WriteUnionCases(
        string heading, string introduction, ScenarioValueCodec tagged, bool describesKinds = true)
    {
        text.Append($"\n## {heading}\n\n{introduction}");
        text.Append($" The required field `{tagged.DiscriminatorField}` selects one of the kinds below.\n");
        var kinds = tagged.Mappings.Select(kind =>
            new ListItem($"`{GetCaseName(kind)}`", describesKinds ? kind.Summary : "", kind.Fields, []));
        WriteAlternatives("kind", [.. kinds]);
    }

    private void WriteAlternatives(string noun, ListItem[] items)
    {
        var uses = items.SelectMany(item => item.Fields).GroupBy(GetFieldIdentity).Where(use => use.Count() >= MinSharedUses).ToArray();
        MappingField[] common = [.. uses.Where(use => use.Count() == items.Length).Select(use => use.First())];
        MappingField[] shared = [.. uses.Where(use => use.Count() < items.Length).Select(use => use.MinBy(mappingField => mappingField.IsRequired)!)];
        WriteTable($"Every {noun} has these fields:\n\n", common);
        text.Append($"\nAvailable {noun}s:\n\n");
        foreach (var item in items)
        {
            var used = item.Fields.Where(mappingField => ContainsField(shared, mappingField)).ToLookup(mappingField => mappingField.IsRequired, mappingField => mappingField.Name);
            WriteItem("", item with
            {
                Text = item.Text + FormatFieldSentence("Requires", [FormatKeywords(used[true])]),
                AcceptedFields = [FormatKeywords(used[false]), .. item.AcceptedFields],
                Fields = [.. item.Fields.Where(mappingField => !ContainsField([.. common, .. shared], mappingField))],
            });
        }

        WriteTable($"Fields used by several {noun}s:\n\n", shared);
    }

    private void WriteItem(string indent, ListItem item)
    {
        var description = (item.Text + FormatFieldSentence("Accepts", item.AcceptedFields)).TrimStart();
        text.Append($"{indent}- {item.Label}{(description.Length > 0 ? ": " : "")}{description}\n");
        foreach (var field in item.Fields)
        {
            WriteItem(indent + "  ", CreateItem(field));
        }
    }

    private ListItem CreateItem(MappingField mappingField)
    {
        var (type, description, fields, accepted) = DescribeField(mappingField);
        var value = FormatDefault(mappingField);
        string[] details = [type == "mapping" && !mappingField.IsRequired ? "" : type, value is "" or RequiredLabel ? value : $"default {value}"];
        var detail = string.Join("; ", details.Where(part => part.Length > 0));
        return new ListItem(detail.Length == 0 ? $"`{mappingField.Name}`" : $"`{mappingField.Name}` ({detail})", description, fields, accepted);
    }

    private void WriteTable(string lead, MappingField[] mappingFields)
    {
        if (mappingFields.Length > 0)
        {
            text.Append($"\n{lead}{TableHeader}");
            WriteRows("", mappingFields);
        }
    }

    private void WriteRows(string prefix, IEnumerable<MappingField> mappingFields)
    {
        foreach (var mappingField in mappingFields)
        {
            var (type, description, fields, accepted) = DescribeField(mappingField);
            string[] cells = [$"`{prefix}{mappingField.Name}`", type, FormatDefault(mappingField), description + FormatFieldSentence("Accepts", accepted)];
            text.AppendJoin("", cells.Select(cell => cell.Length == 0 ? "| " : $"| {cell.Replace("|", "\\|", StringComparison.Ordinal)} "));
            text.Append("|\n");
            WriteRows(prefix + mappingField.Name + (type == "list" ? "[]." : "."), fields);
        }
    }

    private (string Type, string Description, IReadOnlyList<MappingField> Fields, string[] Accepted) DescribeField(MappingField mappingField)
    {
        var type = mappingField.Codec.TypeName;
        MappingCodec[] maps = mappingField.Codec == LatencyGrammar.Latency ? [] : [.. mappingField.Codec.Mappings];
        if (maps.Length == 0)
        {
            return (type, mappingField.Summary, [], []);
        }

        if (sectionLinks.TryGetValue(maps[0].Title, out var link))
        {
            return ($"[{type}]({link})", mappingField.Summary, [], []);
        }

        if (mappingField.Codec.DiscriminatorField is { } tag)
        {
            var kinds = maps.Select(kind => $" `{tag}: {GetCaseName(kind)}` {char.ToLowerInvariant(kind.Summary[0])}{kind.Summary[1..]}");
            return (type, mappingField.Summary + string.Concat(kinds), [.. maps.SelectMany(kind => kind.Fields)], []);
        }

        var (own, references) = ExtractGroupReferences(maps[0]);
        return (type, mappingField.Summary, own, references);
    }

    /// <summary>Replaces fields that are already documented in a shared group with a link to that group.</summary>
    private (List<MappingField> Own, string[] References) ExtractGroupReferences(MappingCodec map)
    {
        var own = map.Fields.Where(mappingField => !ContainsField(sharedGroup.Map.Fields, mappingField)).ToList();
        if (map.Fields.Count - own.Count < sharedGroup.Map.Fields.Count)
        {
            return ([.. map.Fields], []);
        }

        return (own, [$"all [`{sharedGroup.Map.Title}`]({sharedGroup.Link}) fields"]);
    }

    private static string GetCaseName(MappingCodec kind) => kind.Title.Split(": ")[^1];

    private static string FormatFieldSentence(string verb, string[] parts) =>
        string.Join(", plus ", parts.Where(part => part.Length > 0)) is { Length: > 0 } names ? $" {verb} {names}." : "";

    private static bool ContainsField(IEnumerable<MappingField> mappingFields, MappingField mappingField) => mappingFields.Select(GetFieldIdentity).Contains(GetFieldIdentity(mappingField));

    private static (string, string, string, string?) GetFieldIdentity(MappingField mappingField) =>
        (mappingField.Name, mappingField.Summary, mappingField.Codec.TypeName, mappingField.Default);

    private static string FormatDefault(MappingField mappingField) => mappingField switch
    {
        { IsRequired: true } => RequiredLabel,
        { DocumentedDefault: { } value } => $"`{value}`",
        _ => "",
    };

    private sealed record ListItem(string Label, string Text, IReadOnlyList<MappingField> Fields, string[] AcceptedFields);
}
