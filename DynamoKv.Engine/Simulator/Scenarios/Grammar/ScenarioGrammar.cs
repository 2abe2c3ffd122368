using System.Text.Json.Nodes;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios.Grammar;

/// <summary>
/// Defines the scenario file syntax, which drives the parser, writer, JSON Schema and reference docs.
/// </summary>
internal static class ScenarioGrammar
{
    private const int MaxNameLength = 80;

    private static readonly MappingFieldFactory<ScenarioFile> ScenarioFields = new(new ScenarioFile());

    private static readonly ScenarioValueCodec<string> NameCodec = ScalarCodecs.CustomString(
        "name", "a name (up to 80 lowercase letters, digits and hyphens)",
        text => (text.Length is > 0 and <= MaxNameLength && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-'), text), name => name);

    public static MappingCodec<ScenarioFile> File { get; } = new(
        "scenario", "Top-level fields of the file.", ScenarioFields.Defaults,
        ScenarioFields.Define("dynamokv", "Format of the file, which selects the defaults. Use 2.",
            ScalarCodecs.Integer(ScenarioMigration.OldestFormat, ScenarioFile.Language),
            _ => ScenarioFile.Language, (file, version) => file with { Version = version }, isRequired: true),
        ScenarioFields.Define("name", "Name of the scenario.", NameCodec, file => file.Name, (file, name) => file with { Name = name }, isRequired: true),
        ScenarioFields.Define("title", "Heading under which the scenarios page lists this scenario. If omitted, the name is used.",
            ScalarCodecs.Text, file => file.Title, (file, title) => file with { Title = title }),
        ScenarioFields.Define("summary", "One-sentence description of the scenario.", ScalarCodecs.Text, file => file.Summary, (file, summary) => file with { Summary = summary }),
        ScenarioFields.Define("explanation",
            "Why the experiment's result occurs, in one or two sentences. The experiment page shows it with the "
                + "results until the experiment is edited.",
            ScalarCodecs.Text, file => file.Explanation, (file, text) => file with { Explanation = text }),
        ScenarioFields.Define("theme", "Category under which the scenarios page lists this scenario, such as `quorums` or `disks`.",
            NameCodec, file => file.Theme, (file, theme) => file with { Theme = theme }),
        ScenarioFields.Define("seed", "Seed for all random choices.", ScalarCodecs.Seed, file => file.Seed, (file, seed) => file with { Seed = seed }),
        ScenarioFields.Define("until", "Time at which all faults end. Clients also stop at this time, unless they have their own stop time.",
            ScalarCodecs.Duration, file => file.Until, (file, until) => file with { Until = until }),
        ScenarioFields.Define("settle", "How long the run continues after `until`, so that the cluster can settle before assertions are checked.",
            ScalarCodecs.Duration, file => file.Settle, (file, settle) => file with { Settle = settle }),
        ScenarioFields.Define("cluster", "Nodes and their settings.", ClusterGrammar.Cluster, file => file.Cluster, (file, cluster) => file with { Cluster = cluster }),
        ScenarioFields.Define("network", "Network behavior when no fault is active.", NetworkGrammar.Network, file => file.Network, (file, network) => file with { Network = network }),
        ScenarioFields.Define<WorkloadPart>("workload", "Clients and their requests.", WorkloadGrammar.Workload, file => file.Workload!, (file, workload) => file with { Workload = workload }),
        ScenarioFields.Define<WorkloadOptions>("background", "Simple background traffic from unnamed clients. Cannot be combined with `workload`.",
            BackgroundGrammar.Background,
            file => file.Background!, (file, clients) => file with { Background = clients }),
        ScenarioFields.Define("faults", "Faults to inject and membership changes to make.",
            new ListCodec<PlannedFault>(FaultGrammar.ScheduledFault, isBlock: true), file => file.Faults, (file, faults) => file with { Faults = faults }),
        ScenarioFields.Define("by_hand", "Manual actions, in time order. Saving a run as a scenario records the user's actions here.",
            new ListCodec<ManualAction>(ManualActionGrammar.Action, isBlock: true), file => file.ManualActions, (file, lines) => file with { ManualActions = lines }),
        ScenarioFields.Define("assert", "Assertions to check.", new ListCodec<Assertion>(AssertionGrammar.Assertion, isBlock: true), file => file.Assertions,
            (file, assertions) => file with { Assertions = assertions }),
        ScenarioFields.Define("target", "Success rate and latency that each row of the impact table is checked against.",
            TargetGrammar.Target, file => file.Target, (file, target) => file with { Target = target }),
        ScenarioFields.Define("repeat", "Number of times to run the scenario, using consecutive seeds.",
            ScalarCodecs.Integer(1, ScenarioFile.MaxRepeat), file => file.Repeat, (file, repeat) => file with { Repeat = repeat }),
        ScenarioFields.Define("sweep", "Fields to vary, such as `faults.ahead.clock.offset: [1s, 5s]`. Refer to list items by ID or position. Every combination of values runs with the same seeds.",
            new SweepCodec(), file => file.CompletedSweep, (file, sweep) => file with { Sweep = sweep }),
        ScenarioFields.Define("adapt_to_sweep",
            "Whether partitions, racks and other fields follow a swept number of nodes, N or service time, "
                + "as they do in the experiment form.",
            ScalarCodecs.Boolean, file => file.AdaptsToSweep, (file, adapts) => file with { AdaptsToSweep = adapts }),
        ScenarioFields.Define("charts",
            "Metrics that the experiment page shows and the commands plot, most important first. "
            + "The manual lists them in Assertions and metrics.",
            ChartGrammar.Charts, file => file.Charts, (file, charts) => file with { Charts = charts }),
        ScenarioFields.Define<HuntPart>("hunt", "Limits on the faults that `dynamokv hunt` generates.",
            HuntGrammar.Hunt, file => file.Hunt!, (file, hunt) => file with { Hunt = hunt }))
    {
        IsBlock = true,
        Validator = Validate,
    };

    private static string? Validate(ScenarioFile file) =>
        file is { Workload: not null, Background: not null } ? "A scenario cannot have both 'workload' and 'background'. Remove one of them." : null;

    // Any path is accepted here. Paths are validated when the sweep is expanded into cells.
    private sealed class SweepCodec : ScenarioValueCodec<ImmutableArray<SweepAxis>>
    {
        public override string ExpectedInput => "a mapping from field paths to lists of values (such as cluster.quorum.r: [1, 2])";

        public override JsonObject BuildJsonSchema() => new()
        {
            ["type"] = "object",
            ["additionalProperties"] = new JsonObject { ["type"] = "array", ["minItems"] = 1 },
        };

        public override ImmutableArray<SweepAxis> Parse(TextNode node, ScenarioParseContext scope)
        {
            if (node is not TextNode.Mapping mapping)
            {
                ReportUnexpectedValue(node, scope);
                return [];
            }

            var axes = ImmutableArray.CreateBuilder<SweepAxis>();
            foreach (var (name, value) in mapping.Entries)
            {
                if (axes.Any(axis => ScalarCodecs.MatchesKeyword(name.Value, axis.Path)))
                {
                    scope.ReportError(name, $"The path '{name.Value}' appears more than once in the sweep.");
                }
                else if (value is TextNode.Sequence { Items.Length: > 0 } list)
                {
                    axes.Add(new SweepAxis(name.Value, list.Items));
                }
                else
                {
                    scope.WithPathSegment(name.Value, () => ReportUnexpectedValue(value, scope));
                }
            }

            return axes.ToImmutable();
        }

        public override string Format(ImmutableArray<SweepAxis> value) =>
            value.IsEmpty ? "{}" : $"{{ {string.Join(", ", Lines(value))} }}";

        public override IEnumerable<string>? FormatLines(ImmutableArray<SweepAxis> value) => Lines(value);

        private static IEnumerable<string> Lines(ImmutableArray<SweepAxis> value) =>
            value.Select(axis => $"{ScenarioValueFormatter.FormatString(axis.Path)}: [{string.Join(", ", axis.Values.Select(YamlFlowFormatter.Format))}]");
    }
}
