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
    public void Schema_lists_every_section_and_rejects_unknown_properties()
    {
        var schema = JsonNode.Parse(ScenarioSchema.ToJson())!;

        Assert.Equal(
            ["dynamokv", "name", "title", "summary", "explanation", "theme", "seed", "until", "settle", "cluster",
                "network", "workload", "background", "faults", "by_hand", "assert", "repeat", "sweep", "charts", "hunt"],
            schema["properties"]!.AsObject().Select(property => property.Key));
        Assert.False(schema["additionalProperties"]!.GetValue<bool>());
        Assert.Contains("pareto", schema["$defs"]!["distribution"]!.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Language_reference_mentions_every_schema_keyword()
    {
        var documented = Regex.Matches(ScenarioSchema.ToMarkdown(), "`[^`]+`")
            .SelectMany(span => Regex.Split(span.Value, @"[^\w.]+"))
            .SelectMany(name => name.Split('.').Append(name));

        Assert.Empty(CollectKeywords(JsonNode.Parse(ScenarioSchema.ToJson())).Except(documented));
    }

    private static IEnumerable<string> CollectKeywords(JsonNode? node) => node switch
    {
        JsonArray items => items.SelectMany(CollectKeywords),
        JsonObject schema => schema.SelectMany(entry => entry switch
        {
            ("properties", JsonObject fields) => fields.SelectMany(field => CollectKeywords(field.Value).Append(field.Key)),
            ("enum", JsonArray values) => values.Select(value => value!.ToString()),
            ("const", { } value) => [value.ToString()],
            _ => CollectKeywords(entry.Value),
        }),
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
