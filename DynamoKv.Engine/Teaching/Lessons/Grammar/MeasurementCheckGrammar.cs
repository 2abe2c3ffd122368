using System.Text.Json.Nodes;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>Defines the syntax of lesson checks that measure latency and freshness or replay the run.</summary>
internal static class MeasurementCheckGrammar
{
    private const int MaxRequests = 100_000;

    public static ImmutableArray<TaggedUnionCase<LessonCheck>> All { get; } =
    [
        CheckGrammar.DefineCheck("waited", "The latency of requests during this step is between `min` and `max`.",
            new LatencyCheck(null, 99.9, TimeSpan.Zero, null, 1),
            fields =>
            [
                fields.Define("op", "Operation type.", CheckGrammar.OperationKinds,
                    x => x.Kind, (x, v) => x with { Kind = v }),
                fields.Define("p", "Latency percentile to check.", ScalarCodecs.Number, x => x.Percentile, (x, v) => x with { Percentile = v }),
                fields.Define("min", "Minimum latency.", ScalarCodecs.Duration, x => x.Min, (x, v) => x with { Min = v }),
                fields.DefineOptional("max", "Maximum latency.", ScalarCodecs.Duration, x => x.Max, (x, v) => x with { Max = v }),
                fields.Define("at_least", "Minimum number of successful requests.", ScalarCodecs.Integer(1, MaxRequests),
                    x => x.AtLeast, (x, v) => x with { AtLeast = v }),
            ]),
        CheckGrammar.DefineCheck("as_predicted",
            "The percentage of fresh reads matches the staleness model (PBS) within a 99% confidence interval. In a task, this check runs only when the student requests it.",
            new PredictedStalenessCheck(100),
            fields => [fields.Define("reads", "Minimum number of reads.", ScalarCodecs.Integer(1, MaxRequests),
                x => x.AtLeast, (x, v) => x with { AtLeast = v })]),
        CheckGrammar.DefineCheck("same_seed", "Replays the run with different settings. In a task, this check runs only when the student requests it.",
            new SameSeedCheck([], LessonCheck.Never),
            fields =>
            [
                fields.Define("with", "Scenario fields to change in the replay, as a mapping from field paths to values.", new SettingsCodec(),
                    x => x.With, (x, v) => x with { With = v }, isRequired: true),
                fields.Define("that", "Check that must pass in the replay.", CheckGrammar.DeferredCheck,
                    x => x.That, (x, v) => x with { That = v }, isRequired: true),
            ]),
    ];

    // Paths are validated when the lesson is tested, because the scenario may be in a separate file.
    private sealed class SettingsCodec : ScenarioValueCodec<ImmutableArray<SweepAxis>>
    {
        public override string ExpectedInput => "a mapping from field paths to values (such as { cluster.versions.mode: dotted })";

        public override JsonObject BuildJsonSchema() => ScalarCodecs.CreateTypeSchema("object");

        public override ImmutableArray<SweepAxis> Parse(TextNode node, ScenarioParseContext scope)
        {
            if (node is TextNode.Mapping { Entries.Length: > 0 } map)
            {
                return [.. map.Entries.Select(entry => new SweepAxis(entry.Name.Value, [entry.Value]))];
            }

            ReportUnexpectedValue(node, scope);
            return [];
        }

        public override string Format(ImmutableArray<SweepAxis> value) =>
            $"{{ {string.Join(", ", value.Select(axis => $"{ScenarioValueFormatter.FormatString(axis.Path)}: {YamlFlowFormatter.Format(axis.Values[0])}"))} }}";
    }
}
