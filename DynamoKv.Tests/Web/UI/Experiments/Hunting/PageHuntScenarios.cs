namespace DynamoKv.Tests.UI.Experiments.Hunting;

/// <summary>Small scenarios for the tests of hunts that pages start.</summary>
internal static class PageHuntScenarios
{
    public const string WithoutAssertions = """
        dynamokv: 1
        name: small-quorums
        until: 1s
        settle: 200ms
        cluster:
          nodes: [A, B, C]
          quorum: { n: 3, r: 1, w: 1 }
        workload:
          clients: 2
          rate: { open: 10/s }
          keys: { count: 1 }

        """;

    /// <summary>With R = W = 1, a read can miss an acknowledged write.</summary>
    public const string Failing = WithoutAssertions + "assert:\n  - { id: fresh, kind: stale_reads, max: 0 }\n";

    /// <summary>The clients write too few values to ever exceed the number of siblings.</summary>
    public const string Passing = WithoutAssertions + "assert:\n  - { id: few, kind: siblings, max: 1000 }\n";
}
