// Text with which authors start a lesson and extend it.
using DynamoKv.Engine.Lessons.Grammar;

namespace DynamoKv.Engine.Lessons.Authoring;

/// <summary>One line that an author can copy, with the grammar's description of it.</summary>
/// <param name="Name">The keyword of the action or the check.</param>
internal sealed record LessonSnippet(string Name, string Line, string Summary);

/// <summary>Provides the editor's first lesson, and an example of every action and check.</summary>
internal static class LessonSnippets
{
    public const string FirstLesson = """
        dynamokv_lesson: 1
        id: my-lesson
        number: 20
        title: "Where does the bread go?"
        summary: "Learn how many nodes store each value."
        scenario:
          dynamokv: 2
          name: my-lesson
          until: 1h
          settle: 0
          cluster: { profile: plain, ring: { tokens: 4 } }
          network: { latency: 100ms }
        steps:
          - kind: hook
            id: look
            title: "An empty cart"
            text: "Zoe reads `cart:zoe`. The cart is empty."
            play: [ { get: { key: "cart:zoe", as: zoe } } ]
          - kind: bet
            id: copies
            title: "Bread"
            text: "Zoe writes `bread` to `cart:zoe`."
            question: "How many nodes will store the value?"
            options:
              - { text: "One", says: "One copy could be lost." }
              - { text: "Three", right: true, says: "N is 3." }
            reveal:
              - put: { key: "cart:zoe", value: bread, as: zoe }
              - wait: 1s
            holds:
              { see: held_by, key: "cart:zoe", nodes: [A, C, E] }

        """;

    private static readonly string[] ActionLines =
    [
        "{ get: { key: cart, as: zoe } }",
        "{ put: { key: cart, value: milk, as: zoe, via: A } }",
        "{ delete: { key: cart, as: zoe } }",
        "{ wait: 1s }",
        "{ crash: { node: C } }",
        "{ restart: { node: C } }",
        "{ pause: { node: C } }",
        "{ resume: { node: C } }",
        "{ partition: { groups: [[A, B], [C, D, E]] }, id: split }",
        "{ heal: { fault: split } }",
        "{ cut: { from: A, to: [B] }, id: one-way }",
        "{ link: { to: C, delay: 200ms }, id: far }",
        "{ client_cut: { nodes: [A] }, id: offline }",
        "{ slow: { node: C, by: 50ms }, id: busy }",
        "{ clock: { node: C, offset: 5s }, id: early }",
        "{ disk: { node: C, full: true }, id: full }",
        "{ start: { node: F } }",
        "{ join: { node: F } }",
        "{ leave: { node: E } }",
        "{ command: { node: A, exchange_with: C } }",
        "{ load: { rate: 20/s } }",
        "{ deliver_message: { message: 12 } }",
        "{ drop_message: { message: 12 } }",
        "{ delay_message: { message: 12, by: 1s } }",
        "{ duplicate_message: { message: 12 } }",
    ];

    private static readonly string[] CheckLines =
    [
        "{ see: answered, op: get, key: cart, value: milk }",
        "{ see: siblings, key: cart, count: 2 }",
        "{ see: held_by, key: cart, nodes: [A, B, C] }",
        "{ see: put_with_context, key: cart }",
        "{ see: blind_put, key: cart }",
        "{ see: replicas_agree, key: cart }",
        "{ see: replicas, key: cart, nodes: [A, B, C] }",
        "{ see: clock, key: cart, clock: \"[(A,2),(B,1)]\" }",
        "{ see: hint, target: C }",
        "{ see: node, node: C, is: down }",
        "{ see: crashed, node: C, lose: disk }",
        "{ see: reads, at_least: 10, min_stale: 1 }",
        "{ see: event, that: { event: hint.stored } }",
        "{ see: verdict, assertion: kept, is: fail }",
        "{ see: came_to, node: F, keys: [cart] }",
        "{ see: balance, max_outside: 0 }",
        "{ see: trees, left: A, right: C, keys: 1 }",
        "{ see: compared, left: A, right: C }",
        "{ see: waiting, key: cart }",
        "{ see: views, agree: true }",
        "{ see: opinion, node: A, peer: C, is: down }",
        "{ see: waited, op: put, p: 99, max: 50ms }",
        "{ see: as_predicted, reads: 100 }",
        "{ see: same_seed, with: { cluster.quorum.r: 3 }, that: { see: reads, max_stale: 0 } }",
        "{ see: all, of: [{ see: hint }, { see: blind_put }] }",
        "{ see: any, of: [{ see: hint }, { see: blind_put }] }",
        "{ see: in_order, of: [{ see: answered, op: get }, { see: answered, op: put }] }",
        "{ see: not, that: { see: replicas_agree } }",
    ];

    /// <summary>The description of each action, by its keyword.</summary>
    public static ImmutableDictionary<string, string> ActionSummaries { get; } =
        new[] { LessonActionCodec.Instance.Mappings.First(), Scenarios.Grammar.ManualActionGrammar.UntimedAction.Mappings.First() }
            .SelectMany(mapping => mapping.Fields).Where(field => field.Name != "id")
            .ToImmutableDictionary(field => field.Name, field => field.Summary);

    /// <summary>The description of each check, by its keyword.</summary>
    public static ImmutableDictionary<string, string> CheckSummaries { get; } = CheckGrammar.Check.Mappings
        .Where(mapping => mapping.Title.StartsWith(CheckGrammar.TitlePrefix, StringComparison.Ordinal))
        .ToImmutableDictionary(mapping => mapping.Title[CheckGrammar.TitlePrefix.Length..], mapping => mapping.Summary);

    public static ImmutableArray<LessonSnippet> Actions { get; } = Describe(ActionLines, word: 1, ActionSummaries);

    public static ImmutableArray<LessonSnippet> Checks { get; } = Describe(CheckLines, word: 2, CheckSummaries);

    /// <param name="word">The position of the keyword among the words of a line.</param>
    private static ImmutableArray<LessonSnippet> Describe(string[] lines, int word, ImmutableDictionary<string, string> summaries) =>
        [.. from line in lines let name = line.Split(' ')[word].TrimEnd(':', ',') select new LessonSnippet(name, line, summaries[name])];
}
