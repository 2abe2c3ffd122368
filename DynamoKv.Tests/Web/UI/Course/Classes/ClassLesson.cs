namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>A lesson in which Ann writes in a watch step, and Bob overwrites her value in a prediction.</summary>
internal static class ClassLesson
{
    public const string SubjectId = "lesson:class-test";

    public const string Text = """
        dynamokv_lesson: 1
        id: class-test
        number: 99
        title: "Class test"
        summary: "Two clients write one key."
        speed: 1
        views: [ring]
        scenario:
          dynamokv: 1
          name: class-test
          seed: 42
          until: 2h
          cluster: { ring: { tokens: 8 } }
          network:
            latency: { dist: lognormal, median: 60ms, sigma: 0.4 }
        steps:
          - kind: hook
            id: watch
            title: "Watch"
            text: "Ann writes."
            shows: { tokens: false, background: true }
            play: [ { put: { key: cart, value: tea, as: ann } }, { wait: 1s } ]
          - kind: bet
            id: overwrite
            title: "Overwrite"
            text: "Bob reads and writes."
            shows: { asks: cart }
            question: "Does the put succeed?"
            options:
              - { text: "Yes", right: true, says: "A quorum is available." }
              - { text: "No", says: "No node is down." }
            views_then: [versions]
            reveal: [ { get: { key: cart, as: bob } }, { put: { key: cart, value: jam, as: bob } } ]
            holds: { see: answered, op: put, key: cart }
          - kind: do
            id: read
            title: "Read"
            text: "Read the key."
            allow: [get]
            check: { see: answered, op: get, key: cart }
            otherwise: "Read the key."
            mistakes:
              - { when: { see: answered, op: get }, says: "That is another key.", path: [ { get: { key: other } } ] }
            good: [ { get: { key: cart } } ]
          - { kind: point, id: paper, title: "Paper", text: "Quorums.", paper: ["4.5"] }
          - { kind: sandbox, id: free, title: "Explore", text: "Try it.", ideas: ["Crash a node."] }
          - { kind: recap, id: recap, title: "Recap", text: "Terms.", terms: [ { term: quorum, means: "Enough replicas." } ] }
        """;
}
