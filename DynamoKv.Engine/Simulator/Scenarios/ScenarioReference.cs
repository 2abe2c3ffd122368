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
        order mark.

        ## Production defaults

        With the production profile, these fields have defaults that follow real nodes and the real client. The \
        plain profile, format 1, lessons, challenges, assignments and real runs have the *basic defaults* instead. \
        Each cell of a sweep gets its own defaults, and a saved run states its values.

        | Field | Production default | Basic default |
        |---|---|---|
        | `workload.keys.placement`, without a `script` or `by_hand` | `per_seed` | `fixed` |
        | `workload.keys.preload`, without a `script`, `by_hand` or sets | `true` up to 30,000 rows on all replicas. If one cell of a sweep is not preloaded by default, none is. | `false` |
        | `cluster.service.background` | A ninth of the median of `cluster.service.time`, about the cost of a copied row on real nodes | `free` |
        | `network.bandwidth` | `1Gbit/s` | `unlimited` |
        | `max`, `timeout`, `backoff` and `longest_backoff` in `workload.retry`, with `dotnet_client` | [Those of the .NET client](scenario-fields.md#workload) | `1`, `250ms`, `0ms` and `10s` |

        ## Format 1

        A file with `dynamokv: 1` keeps the defaults of that format, and `run` says what format 2 would change. To \
        convert a file and keep its results, set `dynamokv: 2`, and state the basic defaults and these values:

        | Field | Format 1 | Format 2 |
        |---|---|---|
        | `cluster.profile` | `plain` | `production` |
        | `cluster.slow_nodes_queue` | `true` | `false` |
        | `workload.retry.policy`, where `retry` exists | `timeouts` | `dotnet_client` |
        | `adapt_to_sweep` | `false` | `true` |

        ## Look up a field

        [Scenario fields](scenario-fields.md) lists every field, with its type and default. So does the \
        [JSON Schema](../scenario.schema.json). An editor that \
        uses the YAML language server, such as VS Code with the YAML extension, completes and explains the fields if \
        the file's first line gives the path to the schema:

            # yaml-language-server: $schema=../docs/scenario.schema.json

        The schema is in the `docs` folder next to the `scenarios` folder that `dynamokv scenarios` prints.

        ## Time

        The examples on this page form one scenario. It runs for 20 seconds, and then lets the cluster settle for 10 \
        more before it checks the assertions.

        ```yaml
        dynamokv: 2
        name: example
        seed: 42
        until: 20s
        settle: 10s
        ```

        Times are measured from the start of the run. An interval includes its start but not its end. Simultaneous \
        events run in this order: heals, fault injections, membership changes, client requests, timers, message \
        deliveries. Events of the same kind run in the order in which the file lists them.

        ## Types

        | Type | Description |
        |---|---|
        | boolean | `true` or `false`. |
        | duration | A number with a unit: `250us`, `5ms`, `1.5s`, `2m`, `1h` or `7d`. |
        | window | A start and an end time, such as `[12s, 27s]`. |
        | percentage | A percentage (`5%`) or a fraction from 0 to 1 (`0.05`). |
        | rate | Operations per second, such as `200/s`. |
        | data rate | Bits (`kbit/s`, `Mbit/s`, `Gbit/s`) or bytes (`kB/s`, `MB/s`, `GB/s`, `KiB/s`, `MiB/s`, `GiB/s`) per second, such as `16Mbit/s`. |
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

        ## cluster

        The `cluster` section defines the nodes and their settings, and `network` defines how messages travel when \
        no fault is active. Both [profiles](../experiment/run-a-scenario.md#choose-the-protocol) use \
        [dotted version vectors](../adr/0003-dotted-version-vectors.md). For the paper's clocks, set `versions.mode` \
        to `vector_clock`.

        ```yaml
        cluster:
          nodes: [A, B, C, D, E]
          quorum: { n: 3, r: 2, w: 2, sloppy: false }
          read_repair: off
        network:
          latency: { dist: exponential, mean: 5ms }
        ```

        ## workload

        A workload generates requests at a `rate`, or follows a `script`.

        ```yaml
        workload:
          script:
            - { at: 1s, id: w1, client: ann, put: { key: cart, value: milk } }
            - { after: w1.ok, delay: 5ms, id: r1, client: bob, via: B, get: { key: cart, r: 1 } }
        ```

        ## faults

        Each fault has one trigger: a time (`at`), an [event](#faultson) (`on`) or an interval (`every`, with \
        `between`). It also has one [action](scenario-fields.md#faults).

        ```yaml
        faults:
          - { id: split, at: 3s, for: 4s, partition: { groups: [[A, B], [C, D, E]] } }
          - { id: wipe, at: 9s, for: 2s, crash: { node: "primary(cart)", lose: disk } }
          - { id: stall, on: { event: versions.stored }, for: 1s, pause: { node: event.node } }
        ```

        A cluster makes one membership change at a time. If another change blocks a `join` or `leave`, the fault \
        waits and is retried, in order, until the run ends. In `by_hand`, lessons, challenges and grading, a change is \
        tried only once. An experiment warns about a fault that was skipped, ended early or did not finish.

        ## by_hand

        Each entry is one manual action, such as a request, a fault or an admin command. \
        [Scenario fields](scenario-fields.md#by_hand) lists the actions.

        ```yaml
        by_hand:
          - { at: 12s, crash: { node: C } }
          - { at: 13s, restart: { node: C } }
          - { at: 15s, command: { node: A, exchange_with: C } }
        ```

        ## assert

        An assertion is a [property to check](measures.md). To demonstrate a violation, add `expect: fail`.

        ```yaml
        assert:
          - { id: kept, kind: no_lost_acked_writes }
          - { id: same, kind: converged, within: 5s }
        ```

        ## sweep

        A sweep runs every combination of values with the same seeds. Refer to list items by ID or position.

        ```yaml
        repeat: 10
        sweep: { cluster.quorum.w: [1, 2], faults.wipe.crash.lose: [memory, disk] }
        ```

        Unless `adapt_to_sweep` is `false`, each row also makes these changes:

        | Swept field | Changes with it |
        |---|---|
        | `cluster.nodes`, as a number | Added nodes join the racks and the sides of partitions in turn. A joining node gets an unused name, and a rolling fault is shortened if it would not finish. |
        | `cluster.quorum.n` | R and W are lowered to N. |
        | `cluster.service.time` | If capacity was unlimited, `cluster.service.background` gets its production default, or in the plain profile the same time. |

        ## hunt

        A hunt replaces the scenario's faults with generated ones. Ordinary runs ignore this section.

        ```yaml
        hunt: { faults: [crash, partition, disk_loss], max_concurrent: 2 }
        ```

        ## Distributions

        A distribution is written as `{ dist: uniform, low: 1ms, high: 5ms }`. \
        [Scenario fields](scenario-fields.md#distributions) lists the kinds.

        """;

    private const string RequestTitle = "workload.request";
    private const string EventFilterTitle = "faults.on";

    public static string ToMarkdown()
    {
        var text = new StringBuilder(GrammarMarkdownWriter.JoinContinuedLines(Introduction));

        // Lesson files use these fields and events too, and have no schema.
        var tables = CreateWriter(text, "", []);
        tables.WriteMapping(RequestTitle, FindMapping(RequestTitle));
        tables.WriteMapping(EventFilterTitle, FindMapping(EventFilterTitle));
        text.Append("\n## Events\n\n");
        foreach (var kind in EventKind.All)
        {
            text.Append($"- `{kind.Name}`: {char.ToUpperInvariant(kind.Summary[0])}{kind.Summary[1..]}.\n");
        }

        return text.ToString();
    }

    /// <summary>Creates a Markdown writer that links to the scenario reference for types documented there.</summary>
    /// <param name="page">The reference's relative URL, or empty when writing the reference itself.</param>
    /// <param name="extraSections">The link for each mapping that the page documents in a section of its own.</param>
    public static GrammarMarkdownWriter CreateWriter(
        StringBuilder text, string page, IEnumerable<(string Title, string Link)> extraSections)
    {
        var sections = extraSections.ToDictionary(StringComparer.Ordinal);
        sections.Add(EventFilterTitle, $"{page}#faultson");
        return new GrammarMarkdownWriter(text, sections, (FindMapping(RequestTitle), $"{page}#workloadrequest"));
    }

    public static MappingCodec FindMapping(string title) => EnumerateMappings(ScenarioGrammar.File).First(map => map.Title == title);

    private static IEnumerable<MappingCodec> EnumerateMappings(ScenarioValueCodec shape) =>
        shape.Mappings.SelectMany(map => map.Fields.SelectMany(word => EnumerateMappings(word.Codec)).Prepend(map));
}
