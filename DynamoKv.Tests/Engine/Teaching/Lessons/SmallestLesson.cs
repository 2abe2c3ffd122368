namespace DynamoKv.Tests.Lessons;

/// <summary>The minimal lesson that the lesson reference shows as a template.</summary>
internal static class SmallestLesson
{
    public const string Text = """
        dynamokv_lesson: 1
        id: my-first
        number: 20
        title: "Where does the bread go?"
        summary: "Learn how many nodes store each value."
        scenario:
          dynamokv: 2
          name: my-first
          until: 1h
          settle: 0
          cluster: { profile: plain, ring: { tokens: 8 } }
          network: { latency: { dist: lognormal, median: 100ms, sigma: 0.3 } }
        steps:
          - kind: hook
            id: begin
            title: "An empty cart"
            text: "Zoe reads her shopping cart, `cart:zoe`, through node B. The cart is empty."
            shows: { tokens: false }
            play: [ { get: { key: "cart:zoe", as: zoe, via: B } } ]
          - kind: bet
            id: copies
            title: "Bread"
            text: "Zoe writes `bread` to the key `cart:zoe`."
            question: "How many nodes will store the value?"
            options:
              - { text: "One", says: "With only one copy, a single disk failure would lose the value." }
              - { text: "Three", right: true, says: "The replication factor N is 3, so each value is stored on three nodes." }
            reveal: [ { put: { key: "cart:zoe", value: bread, as: zoe } }, { wait: 1s } ]
            holds: { see: answered, op: put, key: "cart:zoe" }
            picture: { hides: [bread] }
            picture_then: { shows: [bread] }
          - kind: do
            id: butter
            title: "Your turn"
            text: "Write `butter` to the key `cart:me`."
            allow: [get, put]
            check: { see: answered, op: put, key: "cart:me" }
            good: [ { put: { key: "cart:me", value: butter } } ]
            otherwise: "Nothing has been written to `cart:me` yet."
            mistakes:
              - when: { see: answered, op: get }
                says: "That was a read. Enter a value and press *Put*."
                path: [ { get: { key: "cart:me" } } ]
          - kind: point
            id: paper
            title: "What the Dynamo paper says"
            paper: ["4.3"]
            text: "Dynamo stores each value on N nodes, so the value survives a node failure."
          - kind: sandbox
            id: free
            title: "Try it"
            text: "All controls are now available."
          - kind: recap
            id: recap
            title: "Recap"
            text: "Replication keeps a value available when a node fails."
            terms:
              - { term: "Replication factor", means: "The number of nodes, N, that store each value." }
            sources: [ "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, SOSP 2007." ]
        """;
}
