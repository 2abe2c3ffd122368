using DynamoKv.Tests.Assignments;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>An assignment that has a marker in every place where a teacher can write a challenge's solution.</summary>
internal static class PlantedSolution
{
    public const string Marker = "planted";

    public const string Assignment = SampleAssignment.Header + """
        # The answer is planted-comment.
        items:
          - points: 4
            challenge:
              dynamokv_challenge: 1
              id: write
              title: Write
              text: Write a value.
              scenario: { dynamokv: 2, name: write, until: 1h, cluster: { profile: plain, nodes: [A, B, C] } }
              break_it:
                keys: [cart]
                allow: [get, put]
                goals: [ { text: A put succeeds., check: { see: answered, op: put } } ]
                Solution: [ { put: { key: cart, value: planted-original } } ]
              variants:
                - text: Write again.
                - break_it.solution: [ { get: { key: cart } }, { put: { key: cart, value: planted-longer } } ]
                - break_it.solution.1.put.value: planted-part
                - break_it:
                    keys: [list]
                    allow: [put]
                    goals: [ { text: A put succeeds., check: { see: answered, op: put } } ]
                    solution: [ { put: { key: list, value: planted-section } } ]
        """;
}
