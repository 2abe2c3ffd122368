using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Tests workloads whose clients decide with the .NET client's own code.</summary>
public sealed class DotNetClientRulesTests
{
    private const string Frozen = "pause: { node: C }";

    private static readonly NodeId C = new("C");

    [Theory]
    [InlineData(Frozen, 1)]
    [InlineData(Frozen, 10)]
    [InlineData("slow: { node: C, by: 80ms }", 1)]
    [InlineData("cut: { from: clients, to: C }", 1)]
    [InlineData("cut: { from: C, to: clients }", 1)]
    public void Each_instance_loses_one_request_to_a_bad_node(string fault, int instances)
    {
        var records = Run($"max: 3, instances: {instances}", fault);

        var failed = records.Where(record => record.Outcome != ClientOutcome.Done).ToList();
        Assert.Equal(Enumerable.Repeat(C, instances), failed.Select(record => record.Operation!.Value.Entry));
    }

    [Theory]
    [InlineData(Frozen)]
    [InlineData("crash: { node: C }")]
    [InlineData("partition: { shape: isolate, node: C }")]
    public void A_node_gets_requests_again_only_after_its_fault_has_ended(string fault)
    {
        var times = Run("max: 3", $"for: 3s, {fault}").Where(record => record.Operation!.Value.Entry == C)
            .Select(record => record.Invoked.SinceStart.TotalSeconds).ToList();

        Assert.DoesNotContain(times, at => at is > 1.2 and < 4);
        Assert.Contains(times, at => at > 7);
    }

    [Theory]
    [InlineData("w: 2")]
    [InlineData("w: 3, sloppy: false")]
    public void Requests_do_not_move_to_a_slow_node(string quorum)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 2
            name: slow
            until: 9s
            cluster: { nodes: 5, quorum: { {{quorum}} } }
            workload: { clients: auto, rate: { open: 100/s }, keys: { count: 300 }, retry: { max: 5, timeout: 10s } }
            faults: [ { id: out, at: 1s, slow: { node: C, by: 2s } } ]
            """);
        using var run = RunClientScenario(file.ToScenario(), 12_000);

        var reads = run.ClientRecords.Where(record => record is { Kind: OperationKind.Get, Attempt: 1 }
            && record.Invoked.SinceStart.TotalSeconds > 1);

        Assert.InRange(reads.Average(record => record.Operation!.Value.Entry == C ? 1 : 0), 0, 0.25);
    }

    [Fact]
    public void Only_reads_are_repeated_after_a_timeout()
    {
        var records = Run("max: 3, instances: 10", Frozen);

        Assert.Contains(records, record => record is { Kind: OperationKind.Put, Outcome: ClientOutcome.Unknown });
        Assert.Equal([OperationKind.Get], records.Where(one => one.Attempt > 1).Select(one => one.Kind).Distinct());
    }

    [Theory]
    [InlineData(Frozen, false)]
    [InlineData("crash: { node: C }", true)]
    public void An_empty_budget_allows_a_retry_only_after_a_refused_connection(string fault, bool isRetried) =>
        Assert.Equal(isRetried, Run("max: 3, instances: 10, budget: 0", fault).Any(record => record.Attempt > 1));

    [Fact]
    public void A_read_leaves_a_frozen_node_after_two_seconds()
    {
        var records = RunWithDefaults("", "50/s", 1, $"faults: [ {{ id: out, at: 1s, {Frozen} }} ]");

        var retried = records.GroupBy(record => record.Intent).Where(one => one.Count() > 1).ToList();
        Assert.NotEmpty(retried);
        Assert.All(retried, one => Assert.Equal(TimeSpan.FromSeconds(2), one.Last().Invoked - one.First().Invoked));
    }

    [Theory]
    [InlineData("60/s", 1)]
    [InlineData("120/s", 10)]
    public void An_overloaded_cluster_gets_no_early_retries(string rate, int instances)
    {
        var records = RunWithDefaults(", service: { time: 40ms }", rate, instances, "");

        var early = records.GroupBy(record => record.Intent).Sum(one => one.Zip(one.Skip(1))
            .Count(pair => pair.Second.Invoked - pair.First.Invoked == TimeSpan.FromSeconds(2)));
        Assert.Contains(records, record => record.Outcome != ClientOutcome.Done);
        Assert.Equal(0, early);
    }

    [Fact]
    public void A_budget_is_its_exact_percentage_of_the_50_retries_of_the_client() => Assert.All(
        Enumerable.Range(0, 101),
        percent => Assert.Equal(
            (percent + 1) / 2,
            DotNetClientInstance.CreateOptions(new(1, TimeSpan.FromSeconds(1)) { Budget = percent / 100.0 }).Budget));

    [Fact]
    public void A_client_learns_of_a_crash_from_a_refused_connection()
    {
        var refused = Run("max: 0", "crash: { node: C }").Where(record => record.Outcome == ClientOutcome.NotDone);

        Assert.Single(refused);
    }

    [Fact]
    public void The_backoff_starts_after_every_node_has_failed()
    {
        var records = Run("max: 3, backoff: 40ms", "crash: { node: all }");

        var attempts = records.GroupBy(record => record.Intent).First(one => one.Count() == 4).ToList();
        Assert.Equal(attempts[0].Invoked, attempts[2].Invoked);
        Assert.InRange((attempts[3].Invoked - attempts[2].Invoked).TotalMilliseconds, 0.001, 40);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_node_that_joins_gets_requests_only_if_the_clients_follow_the_membership(bool follows)
    {
        var records = Run("max: 3", "join: { node: D }", $", follow_membership: {(follows ? "true" : "false")}");

        Assert.Equal(follows, records.Any(record => record.Operation!.Value.Entry == new NodeId("D")));
    }

    [Fact]
    public void Requests_go_to_the_replicas_in_the_latest_table_that_the_client_has_fetched()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 2
            name: routing
            until: 9s
            cluster: { nodes: 5, gossip: { every: 100ms } }
            workload: { clients: auto, rate: { open: 50/s, arrivals: uniform }, mix: { get: 0.5, put: 0.5 },
              keys: { count: 1000 }, retry: { max: 1 } }
            faults: [ { id: out, at: 1s, leave: { node: C } } ]
            """);
        using var run = RunClientScenario(file.ToScenario(), 10_000);
        var (before, after) = (run.PlacementAt(0).Current, run.Ring);

        // The second fetch starts five seconds after the first. Node C, which has left, keeps its turn.
        Assert.False(after.HasMember(C));
        Assert.Equal(run.Workload.Asked, run.ClientRecords.Count);
        Assert.All(Select(0.2, 1), record => Assert.True(Follows(before, record)));
        Assert.All(Select(4, 5), record => Assert.True(IsAtReplica(before, record, 3)));
        Assert.All(Select(5.2, 9), record => Assert.True(Follows(after, record)));
        Assert.Contains(Select(5.2, 9), record => !IsAtReplica(before, record, 3));

        List<ClientRecord> Select(double from, double to) => [.. run.ClientRecords.Where(record =>
            record.Invoked.SinceStart.TotalSeconds is var at && at >= from && at < to
            && record.Operation!.Value.Entry != C)];

        static bool Follows(HashRing ring, ClientRecord record) =>
            IsAtReplica(ring, record, record.Kind == OperationKind.Get ? 3 : 1);

        static bool IsAtReplica(HashRing ring, ClientRecord record, int count) =>
            ring.PreferenceListOf(record.Key, count).Contains(record.Operation!.Value.Entry);
    }

    [Theory]
    [InlineData("", "Clients: one attempt per request.")]
    [InlineData(", retry: { policy: timeouts }", "Clients: retries after every timeout, even of writes.")]
    [InlineData(", retry: { policy: dotnet_client }", "Clients: one shared instance of the .NET client.")]
    [InlineData(", retry: { policy: dotnet_client, instances: 20 }", "Clients: 20 instances of the .NET client.")]
    public void The_assumptions_name_the_clients(string retry, string sentence)
    {
        var file = ScenarioReader.Require($"dynamokv: 1\nname: clients\nworkload: {{ clients: 2{retry} }}\n");

        Assert.Contains(sentence, ScenarioAssumptions.Describe(file).ToArray());
    }

    private static List<ClientRecord> RunWithDefaults(string cluster, string rate, int instances, string faults)
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 2
            name: reads
            until: 20s
            cluster: { nodes: 3{{cluster}} }
            workload: { clients: auto, rate: { open: {{rate}} }, mix: { get: 1 }, keys: { count: 1000 },
              retry: { instances: {{instances}} } }
            {{faults}}
            """);
        using var run = RunClientScenario(file.ToScenario(), 20_000);
        return [.. run.ClientRecords];
    }

    private static List<ClientRecord> Run(string retry, string fault, string workload = "")
    {
        var file = ScenarioReader.Require($$"""
            dynamokv: 1
            name: rules
            until: 9s
            cluster: { profile: production, nodes: 3 }
            network: { latency: 1ms }
            workload: { clients: auto, rate: { open: 50/s, arrivals: uniform }, put: { context: none }{{workload}},
              keys: { count: 1000 }, retry: { policy: dotnet_client, timeout: 50ms, {{retry}} } }
            faults: [ { id: out, at: 1s, {{fault}} } ]
            """);
        using var run = RunClientScenario(file.ToScenario(), 10_000);
        return [.. run.ClientRecords];
    }
}
