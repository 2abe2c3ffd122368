using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>Defines the syntax of latency distributions in a scenario file.</summary>
internal static class LatencyGrammar
{
    /// <summary>Parses a latency distribution, or a plain duration as a constant latency.</summary>
    public static ScenarioValueCodec<Latency> Latency { get; } = new LatencyCodec();

    private sealed record DistributionArguments
    {
        public TimeSpan? Duration { get; init; }

        public TimeSpan? Low { get; init; }

        public TimeSpan? High { get; init; }

        public double? Rate { get; init; }

        public double? Shape { get; init; }

        public TimeSpan? Cap { get; init; }

        public ImmutableArray<TimeSpan> Sample { get; init; } = [];

        public ImmutableArray<(double Weight, Latency Part)> Parts { get; init; } = [];
    }

    private static MappingFieldFactory<DistributionArguments> Fields { get; } = new(new DistributionArguments());

    private static MappingField<DistributionArguments> DurationField(string name, string summary, bool isRequired = true) =>
        new MappingField<DistributionArguments, TimeSpan?>(
            name, summary, new NullableCodec<TimeSpan>(ScalarCodecs.Duration), draft => draft.Duration,
            (draft, value) => draft with { Duration = value }, Fields.Defaults)
        {
            IsRequired = isRequired,
        };

    private static MappingField<DistributionArguments> ShapeParameterField(string name, string summary) =>
        new MappingField<DistributionArguments, double?>(
            name, summary, new NullableCodec<double>(ScalarCodecs.Number), draft => draft.Shape,
            (draft, value) => draft with { Shape = value }, Fields.Defaults)
        {
            IsRequired = true,
        };

    private static (string Name, MappingCodec<DistributionArguments> Map, Func<DistributionArguments, Latency> Make)[] Distributions { get; } =
    [
        ("constant", CreateCodec("constant", "A fixed delay.", DurationField("value", "Duration of the delay.")), draft => Simulation.Latency.Constant(draft.Duration!.Value)),
        ("uniform", CreateCodec(
            "uniform", "Uniform distribution.",
            Fields.Define("low", "Minimum delay.", new NullableCodec<TimeSpan>(ScalarCodecs.Duration), draft => draft.Low, (draft, value) => draft with { Low = value }, isRequired: true),
            Fields.Define("high", "Maximum delay.", new NullableCodec<TimeSpan>(ScalarCodecs.Duration), draft => draft.High, (draft, value) => draft with { High = value }, isRequired: true)),
            draft => Simulation.Latency.Uniform(draft.Low!.Value, draft.High!.Value)),
        ("normal", CreateCodec(
            "normal", "Normal distribution. Negative samples become zero.", DurationField("mean", "Mean delay."),
            Fields.Define(
                "deviation", "Standard deviation.", new NullableCodec<TimeSpan>(ScalarCodecs.Duration),
                draft => draft.Low, (draft, value) => draft with { Low = value }, isRequired: true)),
            draft => Simulation.Latency.Normal(draft.Duration!.Value, draft.Low!.Value)),
        ("lognormal", CreateCodec("lognormal", "Log-normal distribution.",
            DurationField("median", "Median delay."), ShapeParameterField("sigma", "Standard deviation of the logarithm of the delay.")),
            draft => Simulation.Latency.Lognormal(draft.Duration!.Value, draft.Shape!.Value)),
        ("exponential", CreateCodec(
            "exponential", "Exponential distribution. Specify `mean` or `rate`.", DurationField("mean", "Mean delay.", isRequired: false),
            Fields.DefineOptional("rate", "Rate parameter, equal to 1 divided by the mean delay in milliseconds.",
                ScalarCodecs.Number, draft => draft.Rate, (draft, value) => draft with { Rate = value })),
            draft => Simulation.Latency.Exponential(GetExponentialMean(draft))),
        ("pareto", CreateCodec(
            "pareto", "Pareto distribution, which has a power-law tail.", DurationField("scale", "Minimum delay."), ShapeParameterField("shape", "Tail exponent. Smaller values give heavier tails."),
            Fields.DefineOptional("cap", "Maximum delay. Larger samples are capped.", ScalarCodecs.Duration, draft => draft.Cap, (draft, value) => draft with { Cap = value })),
            draft => Simulation.Latency.Pareto(draft.Duration!.Value, draft.Shape!.Value, draft.Cap)),
        ("empirical", CreateCodec(
            "empirical", "Picks each delay at random from a list.",
            Fields.Define("sample", "Delays to pick from.",
                new ListCodec<TimeSpan>(ScalarCodecs.Duration), draft => draft.Sample, (draft, value) => draft with { Sample = value }, isRequired: true)),
            draft => Simulation.Latency.Empirical(draft.Sample)),
        ("mixture", CreateCodec(
            "mixture", "Weighted mixture of distributions.",
            Fields.Define("of", "Component distributions, each with an additional `weight` field.", new ListCodec<(double Weight, Latency Part)>(new MixtureComponentCodec()), draft => draft.Parts,
                (draft, value) => draft with { Parts = value }, isRequired: true)),
            draft => Simulation.Latency.Mixture(draft.Parts)),
    ];

    private static MappingCodec<DistributionArguments> CreateCodec(string title, string summary, params MappingField<DistributionArguments>[] fields) =>
        new($"distribution: {title}", summary, Fields.Defaults, fields);

    private static TimeSpan GetExponentialMean(DistributionArguments draft) => (draft.Duration, draft.Rate) switch
    {
        ({ } mean, null) => mean,
        (null, > 0) => TimeSpan.FromMilliseconds(1 / draft.Rate.Value),
        _ => throw new ArgumentException("Specify either 'mean' or a 'rate' greater than zero."),
    };

    private static ScenarioValueCodec<Latency> DistributionCodec { get; } = new TaggedUnionCodec<Latency>(
        "a duration or a distribution (such as { dist: exponential, mean: 5ms })", "dist",
        [.. Distributions.Select(
            kind =>
                TaggedUnionCase<Latency>.ForSubtype(
                    kind.Name,
                    new ConvertingCodec<DistributionArguments, Latency>(
                        kind.Map, draft => kind.Make(draft), latency => latency.ToScenarioText())))]);

    private sealed class LatencyCodec : ScenarioValueCodec<Latency>
    {
        public override string ExpectedInput => DistributionCodec.ExpectedInput;

        public override string TypeName => "distribution";

        public override string? DiscriminatorField => DistributionCodec.DiscriminatorField;

        public override IEnumerable<MappingCodec> Mappings => DistributionCodec.Mappings;

        public override JsonObject BuildJsonSchema() => new() { ["$ref"] = "#/$defs/distribution" };

        public override Latency Parse(TextNode node, ScenarioParseContext scope) =>
            node is TextNode.Scalar ? Simulation.Latency.Constant(ScalarCodecs.Duration.Parse(node, scope)) : DistributionCodec.Parse(node, scope);

        public override string Format(Latency value) => value.ToScenarioText();
    }

    /// <summary>Returns the JSON Schema definition that "#/$defs/distribution" refers to.</summary>
    public static JsonObject GetSchemaDefinition() => ScalarCodecs.CreateAnyOfSchema(DistributionCodec.BuildJsonSchema(), ScalarCodecs.Duration.BuildJsonSchema());

    private sealed class MixtureComponentCodec : ScenarioValueCodec<(double Weight, Latency Part)>
    {
        private const string WeightField = "weight";

        public override string ExpectedInput => "a distribution with a 'weight' field";

        public override JsonObject BuildJsonSchema() => new()
        {
            ["type"] = "object",
            ["properties"] = new JsonObject
            {
                [WeightField] = new JsonObject
                {
                    ["type"] = "number",
                    ["exclusiveMinimum"] = 0,
                    ["description"] = "Weight of this component in the mixture.",
                },
            },
            ["required"] = new JsonArray(WeightField),
        };

        public override (double Weight, Latency Part) Parse(TextNode node, ScenarioParseContext scope)
        {
            if (node is not TextNode.Mapping mapping || mapping.Find(WeightField) is not { } weight)
            {
                return ReportUnexpectedValue(node, scope);
            }

            var rest = new TextNode.Mapping(mapping.At, [.. mapping.Entries.Where(entry => entry.Name.Value != WeightField)]);
            return (scope.WithPathSegment(WeightField, () => ScalarCodecs.Number.Parse(weight, scope)), DistributionCodec.Parse(rest, scope));
        }

        public override string Format((double Weight, Latency Part) value) =>
            $"{{ weight: {ScenarioValueFormatter.FormatNumber(value.Weight)}, {value.Part.Words} }}";
    }
}
