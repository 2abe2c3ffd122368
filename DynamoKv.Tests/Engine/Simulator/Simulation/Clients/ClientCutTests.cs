namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Tests one-way link failures between clients and nodes.</summary>
public sealed class ClientCutTests
{
    [Theory]
    [InlineData("{ from: clients, to: A }", false)]
    [InlineData("{ from: A, to: clients }", true)]
    public void Waiting_client_gets_a_connection_error_when_its_link_is_restored(string cut, bool isStored)
    {
        using var run = RunScenario(cut, "");

        Assert.Equal(isStored, run.Log.Any(entry => entry.What is TraceEvent.VersionsStored && entry.At < Instant.After(TimeSpan.FromSeconds(3))));
        var left = Assert.Single(run.Log, entry => entry.What is WorldEvent.ClientLeft);
        Assert.Equal((Instant.After(TimeSpan.FromSeconds(3)), ClientLoss.ConnectionBroken), (left.At, ((WorldEvent.ClientLeft)left.What).Reason));
        Assert.Equal([ClientOutcome.Unknown, ClientOutcome.Done], run.ClientRecords.Select(record => record.Outcome));
    }

    [Fact]
    public void Client_retry_succeeds_through_a_reachable_node()
    {
        using var run = RunScenario("{ from: clients, to: A }", "retry: { max: 1, timeout: 200ms },");

        Assert.Equal(["A", "B", "A"], run.ClientRecords.Select(record => record.Operation!.Value.Entry.Value));
        Assert.Equal(2, run.ClientRecords.Count(record => record.Outcome == ClientOutcome.Done));
    }

    [Fact]
    public void Cutting_a_client_link_does_not_affect_other_clients()
    {
        using var run = RunScenario("{ from: 'clients(bob)', to: all }", "");

        Assert.All(run.ClientRecords, record => Assert.Equal(record.Client == 0, record.Outcome == ClientOutcome.Done));
    }

    [Theory]
    [InlineData("{ from: clients, to: clients }", "only at one end of a network cut")]
    [InlineData("{ from: 'clients(anne)', to: A }", "faults: cut: Unknown client 'anne'. Did you mean 'ann'?")]
    public void Rejects_cutting_a_client_link_with_invalid_endpoints(string cut, string problem) =>
        Assert.Contains(
            problem, Scenarios.SampleScenarios.GetParseErrors(BuildScenarioText(cut, "")), StringComparison.Ordinal);

    private static SimulationRun RunScenario(string cut, string retry)
    {
        var run = new SimulationRun(Scenarios.SampleScenarios.Parse(BuildScenarioText(cut, retry)).ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(8)));
        return run;
    }

    private static string BuildScenarioText(string cut, string retry)
    {
        var (other, duration) = cut.Contains("bob", StringComparison.Ordinal) ? ("bob", "5s") : ("ann", "2s");
        return $$"""
            dynamokv: 1
            name: cut
            until: 7s
            workload:
              {
                {{retry}}
                script: [
                  { at: 2s, id: w1, client: ann, via: A, put: { key: k, value: milk } },
                  { at: 4s, id: w2, client: {{other}}, via: A, put: { key: k, value: bread } } ]
              }
            faults: [ { id: cut, at: 1s, for: {{duration}}, cut: {{cut}} } ]
            """;
    }
}
