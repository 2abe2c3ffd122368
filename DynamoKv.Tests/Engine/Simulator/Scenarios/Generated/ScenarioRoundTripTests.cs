// Property-based tests of the scenario language, using randomly generated scenarios.
using System.Text.Json.Nodes;
using CsCheck;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Tests.Scenarios.Generated;

public sealed class ScenarioRoundTripTests
{
    private const int Iterations = 40;

    private static readonly string[] SectionsWithUserDefinedKeys = ["racks", "weights", "sweep"];

    [Slow]
    [Fact]
    public void Random_scenario_is_unchanged_by_a_write_and_read_round_trip() => Gen.ULong.ForAll(
        seed =>
        {
            var file = SampleScenarios.Parse(RandomScenarioGenerator.Generate(seed));
            var written = ScenarioWriter.Write(file);
            var reparsed = SampleScenarios.Parse(written);

            Assert.Equal(ObjectDumper.Dump(file), ObjectDumper.Dump(reparsed));
            Assert.Equal(written, ScenarioWriter.Write(reparsed));
        },
        iter: Iterations);

    [Slow]
    [Fact]
    public void Random_scenario_parses_identically_from_json_and_yaml() => Gen.ULong.ForAll(
        seed =>
        {
            var text = RandomScenarioGenerator.Generate(seed);

            Assert.Equal(ObjectDumper.Dump(SampleScenarios.Parse(text)), ObjectDumper.Dump(SampleScenarios.Parse(ToJson(YamlText.Parse(text)).ToJsonString())));
        },
        iter: Iterations);

    [Fact]
    public void Unknown_field_is_an_error_at_any_nesting_level() => Gen.ULong.ForAll(
        seed =>
        {
            var root = YamlText.Parse(RandomScenarioGenerator.Generate(seed));
            var mappings = FindMappings(root).ToArray();
            var target = mappings[new DeterministicRandom(seed).NextInt32(mappings.Length)];

            var (file, problems) = ScenarioReader.Read(AddUnknownField(root, target));

            Assert.Null(file);
            Assert.Contains(problems, problem => problem.At == target.At && problem.Reason.Contains("'zzz'", StringComparison.Ordinal));
        },
        iter: Iterations);

    private static JsonNode ToJson(TextNode node) => node switch
    {
        TextNode.Scalar scalar => JsonValue.Create(scalar.Value),
        TextNode.Sequence list => new JsonArray([.. list.Items.Select(ToJson)]),
        TextNode.Mapping map => new JsonObject(map.Entries.Select(entry => KeyValuePair.Create(entry.Name.Value, (JsonNode?)ToJson(entry.Value)))),
        _ => throw new InvalidOperationException($"Cannot convert {node} to JSON."),
    };

    private static IEnumerable<TextNode.Mapping> FindMappings(TextNode node) => node switch
    {
        TextNode.Mapping map => [map, .. map.Entries.Where(entry => !SectionsWithUserDefinedKeys.Contains(entry.Name.Value)).SelectMany(entry => FindMappings(entry.Value))],
        TextNode.Sequence list => list.Items.SelectMany(FindMappings),
        _ => [],
    };

    private static TextNode AddUnknownField(TextNode node, TextNode.Mapping target) => node switch
    {
        TextNode.Mapping map when ReferenceEquals(map, target) =>
            map with
            {
                Entries =
                map.Entries.Add(new TextEntry(new TextNode.Scalar(map.At, "zzz"), new TextNode.Scalar(map.At, "1")))
            },
        TextNode.Mapping map => map with { Entries = [.. map.Entries.Select(entry => entry with { Value = AddUnknownField(entry.Value, target) })] },
        TextNode.Sequence list => list with { Items = [.. list.Items.Select(item => AddUnknownField(item, target))] },
        _ => node,
    };
}
