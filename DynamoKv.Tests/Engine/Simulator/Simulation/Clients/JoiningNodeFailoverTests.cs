using DynamoKv.Tests.Scenarios.Running;

namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Tests when clients that know only the initial ring fail over to a node that joins.</summary>
public sealed class JoiningNodeFailoverTests
{
    private const string Named = "workload: { clients: auto, rate: { open: 100/s } }";
    private const string Unnamed = "background: { rate: 100/s, keys: [a, b, c] }";

    [Theory]
    [InlineData("production", Named, false)]
    [InlineData("production", Unnamed, false)]
    [InlineData("plain", Named, true)]
    public void Only_plain_clients_use_it_before_it_is_a_member(string profile, string clients, bool isEarly)
    {
        var file = WorkloadRuns.ReadFile($$"""
            until: 9s
            settle: 0s
            cluster: { nodes: 4, profile: {{profile}}, gossip: { every: 200ms } }
            {{clients}}
            faults:
              - { id: down, at: 100ms, for: 2s, crash: { node: D } }
              - { id: grow, at: 200ms, join: { node: E } }
              - { id: again, at: 8s, crash: { node: D } }
            """);
        var joining = new NodeId("E");

        using var run = WorkloadRuns.RunFile(file, isTracing: true);

        var wasMember = run.Log.Where(entry => entry.Node == joining && entry.What is TraceEvent.RequestEntered)
            .Select(entry => run.PlacementAt(entry.Number).Current.HasMember(joining)).ToList();
        Assert.Equal((isEarly, true), (wasMember.Contains(false), wasMember.Contains(true)));
    }
}
