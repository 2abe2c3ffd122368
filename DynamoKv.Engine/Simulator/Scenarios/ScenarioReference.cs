using DynamoKv.Engine.Scenarios.Grammar;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Generates docs/reference/scenario-language.md from the grammar.</summary>
internal static class ScenarioReference
{
    private const string Introduction = """
        # Scenario language reference

        A scenario is a YAML or JSON file that describes a simulated cluster, its workload, the faults to inject and \
        the assertions to check. To run an example from `scenarios/`:

            dotnet run --project DynamoKv.Web -- run scenarios/stale-read-under-partition.yaml

        Field names are case-insensitive, and unknown fields are errors. Files must be UTF-8, or UTF-16 with a byte \
        order mark ([text encodings](http-api.md#text-encodings)). This page and the \
        [JSON Schema](../scenario.schema.json) are generated from `DynamoKv.Engine/Simulator/Scenarios/Grammar`.

        Times are measured from the start of the run. An interval includes its start but not its end. Simultaneous \
        events run in this order: heals, fault injections, membership changes, client requests, timers, message \
        deliveries. Events of the same kind run in the order in which the file lists them.

        In tables, `ring.tokens` means the field `tokens` inside `ring`, and `links[].from` means `from` in each \
        item of `links`. The Dynamo paper is \
        DeCandia et al., "Dynamo: Amazon's Highly Available Key-value Store", SOSP 2007.

        ## Types

        | Type | Description |
        |---|---|
        | boolean | `true` or `false`. |
        | duration | A number with a unit: `250us`, `5ms`, `1.5s`, `2m`, `1h` or `7d`. |
        | window | A start and an end time, such as `[12s, 27s]`. |
        | percentage | A percentage (`5%`) or a fraction from 0 to 1 (`0.05`). |
        | rate | Operations per second, such as `200/s`. |
        | name | Up to 80 lowercase letters, digits and hyphens. |
        | key | A string of 1 to 1,024 bytes. |
        | node | A node name of 1 to 63 letters, digits and hyphens. |
        | switch | `on`, `off` or a mapping of settings. In the mapping, `enabled: false` means `off`. |
        | distribution | A fixed duration or a [latency distribution](#distributions). |
        | selector | A node selector (see below) or a list of them. |

        A selector chooses the nodes that a fault applies to. It is resolved when the fault starts, and the event log records the selected nodes.

        - `A`, `rack1`: The named node or rack.
        - `all`, `all_except(A, B)`: All nodes, or all except those listed.
        - `random(2)`: Two random nodes that are up.
        - `primary(key)`: The first node in the key's preference list.
        - `replica(key, 1)`, `fallback(key, 1)`: One of the key's primary replicas or fallback nodes, numbered from 1.
        - `coordinator(step)`: The coordinator of a script step.
        - `event.node`: The node on which the triggering event occurred.
        - `clients`, `clients(ann)`: All clients, or the named clients. Only valid in `cut`.

        """;

    private static readonly string[] SectionTitles =
    [
        "scenario", "cluster", "network", "workload", "workload.request", "workload.script", "background", "faults",
        "faults.on", "by_hand", "by_hand.command", "hunt",
    ];

    private static readonly string[] SharedFieldGroups =
    [
        "cluster.quorum", "workload.request", "workload.script.put", "faults", "faults.link", "faults.clock",
        "faults.disk", "faults.join",
    ];

    public static string ToMarkdown()
    {
        var text = new StringBuilder(GrammarMarkdownWriter.JoinContinuedLines(Introduction));
        var tables = CreateWriter(text, "", [(AssertionGrammar.Assertion, "#assert")]);
        foreach (var title in SectionTitles)
        {
            tables.WriteMapping(title, FindMapping(title), GetActionFieldRange(title));
        }

        tables.WriteUnionCases(
            "assert",
            "An assertion is written as `{ id: kept, kind: no_lost_acked_writes }`. See the [exact definitions](measures.md).",
            AssertionGrammar.Assertion);
        tables.WriteUnionCases(
            "Distributions", "A distribution is written as `{ dist: exponential, mean: 5ms }`.", LatencyGrammar.Latency);
        text.Append("\n## Events\n\n");
        foreach (var kind in EventKind.All)
        {
            text.Append($"- `{kind.Name}`: {char.ToUpperInvariant(kind.Summary[0])}{kind.Summary[1..]}.\n");
        }

        return text.ToString();
    }

    /// <summary>Creates a Markdown writer that links to the scenario reference for types documented there.</summary>
    /// <param name="page">The reference's relative URL, or empty when writing the reference itself.</param>
    public static GrammarMarkdownWriter CreateWriter(StringBuilder text, string page, (ScenarioValueCodec Shape, string Link)[] extraSections)
    {
        var sections = SectionTitles.ToDictionary(title => title, title => page + GetAnchor(title), StringComparer.Ordinal);
        foreach (var (shape, link) in extraSections)
        {
            sections.Add(shape.Mappings.First().Title, link);
        }

        return new GrammarMarkdownWriter(text, sections, [.. SharedFieldGroups.Select(title => (FindMapping(title), page + GetAnchor(title)))]);
    }

    private static (string, string)? GetActionFieldRange(string title) => title switch
    {
        "workload.script" => ("get", "delete"),
        "faults" => ("partition", "forget"),
        "by_hand" => ("fault", "duplicate_message"),
        "by_hand.command" => ("stage_join", "exchange_with"),
        _ => null,
    };

    private static string GetAnchor(string title) =>
        "#" + SectionTitles.Last(section => title.StartsWith(section, StringComparison.Ordinal)).Replace(".", "", StringComparison.Ordinal);

    private static MappingCodec FindMapping(string title) => EnumerateMappings(ScenarioGrammar.File).First(map => map.Title == title);

    private static IEnumerable<MappingCodec> EnumerateMappings(ScenarioValueCodec shape) =>
        shape.Mappings.SelectMany(map => map.Fields.SelectMany(word => EnumerateMappings(word.Codec)).Prepend(map));
}
