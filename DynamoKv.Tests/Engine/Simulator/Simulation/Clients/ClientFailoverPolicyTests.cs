using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Tests simulated clients that follow the .NET client's retry policy in a cluster with faults.</summary>
public sealed class ClientFailoverPolicyTests
{
    private const string Isolation = "for: 20s, partition: { shape: isolate, node: E }";

    [Theory]
    [InlineData(Isolation, "", "E:NotDone")]
    [InlineData(Isolation, ", policy: dotnet_client", "E:NotDone A:Done")]
    [InlineData("for: 20s, pause: { node: E }", ", policy: dotnet_client", "E:Unknown")]
    [InlineData("for: 20s, crash: { node: all }", ", policy: dotnet_client", "E:NotDone C:NotDone D:NotDone")]
    public void A_write_moves_to_another_node_only_if_it_was_not_applied(string fault, string policy, string attempts)
    {
        using var run = Run(fault, policy);

        var writes = run.ClientRecords.Where(record => record.Kind == OperationKind.Put);
        Assert.Equal(attempts, string.Join(' ', writes.Select(one => $"{one.Operation?.Entry}:{one.Outcome}")));
    }

    [Fact]
    public void The_history_attributes_a_value_to_the_retry_and_not_to_the_refused_attempt()
    {
        using var run = Run(Isolation, ", policy: dotnet_client");

        var history = HistoryReader.Read(run.Log);

        var write = Assert.Single(history.Operations, operation => operation.Kind == HistoryKind.Write);
        var key = Assert.Single(history.Keys);
        Assert.Equal([HistoryOutcome.Fail, HistoryOutcome.Ok], write.Attempts.Select(row => row.Outcome));
        Assert.Same(write.DoneBy, Assert.Single(key.Writes));
        Assert.Same(write.DoneBy, key.WriterOf(Assert.Single(key.Reads.Last().Seen)));
        Assert.True(key.HasUniqueValues);
    }

    // The first read makes node E suspect the replicas, so that it refuses the write.
    private static SimulationRun Run(string fault, string policy)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 1
            name: failover
            until: 30s
            cluster: { profile: production, nodes: 5, quorum: { sloppy: false } }
            workload:
              retry: { max: 2{{policy}} }
              script:
                - { at: 10900ms, id: r0, client: eve, via: E, get: { key: cart } }
                - { at: 12s, id: w1, client: ann, via: E, put: { key: cart, value: milk } }
                - { at: 13s, id: r1, client: bob, via: B, get: { key: cart } }
            faults: [ { id: out, at: 1s, {{fault}} } ]
            """);
        return RunClientScenario(file.ToScenario(), 14_000);
    }
}
