using DynamoKv.Engine.Lessons;

namespace DynamoKv.Tests.Lessons;

/// <summary>A lesson with one step of each required kind and a question, independent of the built-in lessons.</summary>
internal static class SampleLesson
{
    public const string Text = """
        dynamokv_lesson: 1
        id: sample
        number: 20
        title: "Sample"
        summary: "A lesson for tests."
        scenario:
          dynamokv: 1
          name: sample
          seed: 42
          until: 1h
          settle: 0
          cluster:
            ring: { tokens: 8 }
            gossip: off
            anti_entropy: { every: 1h, leaves: 1024, scrub_every: 1h }
          network: { latency: 50ms }
        steps:
          - { kind: hook, id: begin, title: "Begin", text: "The cluster is empty.", lasts: 1s }
          - kind: bet
            id: copies
            title: "Copies"
            text: "Zoe writes `cart:zoe`."
            question: "How many nodes will store it?"
            options:
              - { text: "One", says: "Too few." }
              - { text: "Five", says: "Too many." }
              - { text: "Three", right: true, says: "N is 3." }
            reveal: [ { put: { key: "cart:zoe", value: tea, as: zoe, via: E } }, { wait: 1s } ]
            holds: { see: held_by, key: "cart:zoe", nodes: [A, C, E] }
          - kind: do
            id: save
            title: "Save"
            text: "Write `cart:you` on C and B."
            shows: { key: "cart:you", node: C, with: B }
            allow: [get, put]
            needs: { see: node, node: C, is: up }
            check: { see: answered, op: put, key: "cart:you" }
            good: [ { put: { key: "cart:you", value: milk } }, { wait: 1s } ]
            otherwise: "Nothing was written."
            mistakes:
              - when: { see: answered, op: put }
                says: "That was a different key."
                path: [ { put: { key: "cart:me", value: milk } } ]
              - when: { see: answered, op: get }
                says: "That was a read."
                path: [ { get: { key: "cart:you" } } ]
          - { kind: question, id: where, title: "Where", text: "Find it.", ask: { about: first_node, key: "cart:you" } }
          - { kind: point, id: paper, title: "Paper", text: "Dynamo replicates each key.", paper: ["4.3"] }
          - { kind: sandbox, id: free, title: "Free", text: "All controls are available." }
        """;

    public static Lesson Lesson { get; } = LessonFiles.Parse(Text).Lesson!;
}
