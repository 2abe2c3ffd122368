using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Grading;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Grading;

/// <summary>A small assignment, in which a student must make Bob's read miss Ann's write.</summary>
internal static class GradingSamples
{
    public const string Setup = """
        dynamokv: 1
        name: stale
        until: 2s
        settle: 200ms
        cluster:
          nodes: { count: 3 }
          ring: { tokens: 4 }
          quorum: { n: 3, r: 1, w: 1, sloppy: false }
          anti_entropy: off
          hints: off

        """;

    public const string Script = """
        workload:
          script:
            - { at: 500ms, id: w1, client: ann, via: A, put: { key: cart, value: milk } }
            - { at: 1s, id: r1, client: bob, via: C, get: { key: cart } }

        """;

    public const string Goal = "assert: [{ id: fresh, kind: stale_reads, expect: fail }]\n";
    public const string Partition = "faults: [{ id: p1, at: 100ms, partition: { groups: [[A, B], [C]] } }]\n";
    public const string Puzzle = Setup + Script + Goal;
    public const string Solution = Puzzle + Partition;

    public static ScenarioGrader CreateGrader(string assignment = Puzzle, params RestrictedMove[] allowed) =>
        new(ScenarioReader.Require(assignment), [.. allowed], TestContext.Current.CancellationToken);

    public static Task<SubmissionGrade> GradeAsync(this ISubmissionGrader grader, string submission) =>
        grader.GradeAsync(Encoding.UTF8.GetBytes(submission), TestContext.Current.CancellationToken);
}
