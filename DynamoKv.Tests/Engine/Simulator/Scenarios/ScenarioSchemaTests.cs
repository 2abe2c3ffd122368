// Tests that the checked-in JSON schema and language reference match the scenario reader.
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Scenarios;

public sealed class ScenarioSchemaTests
{
    [Fact]
    public void Checked_in_schema_matches_the_generated_schema() =>
        AssertFileIsUpToDate("docs/scenario.schema.json", ScenarioSchema.ToJson());

    [Fact]
    public void Checked_in_language_reference_matches_the_generated_reference() => AssertFileIsUpToDate("docs/reference/scenario-language.md", ScenarioSchema.ToMarkdown());

    [Fact]
    public void Checked_in_field_reference_matches_the_generated_reference() =>
        AssertFileIsUpToDate("docs/reference/scenario-fields.md", ScenarioFieldReference.ToMarkdown());

    [Fact]
    public void Field_reference_names_every_field_of_the_schema()
    {
        var pages = ScenarioFieldReference.ToMarkdown() + ScenarioSchema.ToMarkdown();

        Assert.All(
            CollectFields(JsonNode.Parse(ScenarioSchema.ToJson())).Select(one => one.GetPropertyName()).Distinct(),
            name => Assert.Matches($"[`.]{name}[`:]", pages));
    }

    [Fact]
    public void Schema_lists_every_section_and_rejects_unknown_properties()
    {
        var schema = JsonNode.Parse(ScenarioSchema.ToJson())!;

        Assert.Equal(
            ["dynamokv", "name", "title", "summary", "explanation", "theme", "seed", "until", "settle", "cluster",
                "network", "workload", "background", "faults", "by_hand", "assert", "target", "repeat", "sweep",
                "adapt_to_sweep", "charts", "hunt"],
            schema["properties"]!.AsObject().Select(property => property.Key));
        Assert.False(schema["additionalProperties"]!.GetValue<bool>());
        Assert.Contains("pareto", schema["$defs"]!["distribution"]!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Schema_describes_every_field_with_its_default()
    {
        var fields = CollectFields(JsonNode.Parse(ScenarioSchema.ToJson()))
            .ToDictionary(one => one.GetPath(), one => (string?)one["description"]);

        Assert.All(fields, one => Assert.False(string.IsNullOrEmpty(one.Value), one.Key));
        Assert.EndsWith("Default: 10s.", fields["$.properties.settle"], StringComparison.Ordinal);
    }

    [Fact]
    public void Examples_in_the_language_reference_form_a_valid_scenario()
    {
        var examples = Regex.Matches(ScenarioSchema.ToMarkdown(), "```yaml\n([^`]+)```")
            .Select(block => block.Groups[1].Value);

        Assert.Equal("example", ScenarioReader.Require(string.Concat(examples)).Name);
    }

    private static IEnumerable<JsonNode> CollectFields(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(CollectFields),
        JsonObject schema => schema.SelectMany(entry => entry is ("properties", JsonObject fields)
            ? fields.SelectMany(one => CollectFields(one.Value).Append(one.Value!))
            : CollectFields(entry.Value)),
        _ => [],
    };

    // Set DYNAMOKV_REWRITE=1 to regenerate the checked-in file.
    private static void AssertFileIsUpToDate(string file, string expected)
    {
        var path = Repository.GetPath(file);
        if (Environment.GetEnvironmentVariable("DYNAMOKV_REWRITE") == "1")
        {
            File.WriteAllText(path, expected);
        }

        Assert.Equal(expected, File.ReadAllText(path));
    }
}
