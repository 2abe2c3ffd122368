// Tests "workload.clients: auto".
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.Scenarios.Running;

public sealed class AutoClientTests
{
    private const string Network = "until: 2s\nsettle: 3s\nnetwork: { latency: { dist: constant, value: 11ms } }\n";

    private const string Crash = Network + """
        workload:
          clients: auto
          rate: { open: 100/s, changes: [{ at: 1s, to: 200/s }] }
          retry: { max: 2, timeout: 100ms }
        faults:
          - { id: down, at: 500ms, for: 500ms, crash: { node: B } }
          - { id: cut, at: 200ms, for: 1s, cut: { from: clients, to: A } }

        """;

    [Fact]
    public void Every_request_starts_at_its_scheduled_time()
    {
        using var run = RunFile(ReadFile(Crash));

        var first = run.ClientRecords.Where(record => record.Attempt == 1).ToArray();
        Assert.Equal(run.Workload.Asked, first.Length);
        Assert.All(first, record => Assert.Equal(record.Intended, record.Invoked));
        Assert.Contains(run.ClientRecords, record => record.Attempt > 1);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(400)]
    public void The_number_of_clients_follows_Littles_law(int rate)
    {
        using var run = RunFile(ReadFile(Network + $$"""
            cluster: { nodes: [A, B, C], quorum: { n: 3, r: 2, w: 2 } }
            workload: { clients: auto, rate: { open: {{rate}}/s, arrivals: uniform }, mix: { get: 1 } }
            """));

        var latency = Assert.Single(run.ClientRecords.Select(one => one.Returned!.Value - one.Intended).Distinct());
        var clients = (int)Math.Ceiling(rate * latency.TotalSeconds);
        Assert.InRange(clients, 3, 100);
        Assert.Equal(clients, run.ClientNames.Length);
    }

    [Fact]
    public void The_longest_idle_client_is_reused()
    {
        using var run = RunFile(ReadFile(Network + "workload: { clients: auto, rate: { open: 100/s } }"));

        var idleSince = new Dictionary<int, Instant>();
        foreach (var record in run.ClientRecords)
        {
            var longest = idleSince.Values.Where(time => time < record.Invoked).Cast<Instant?>().Min();
            Assert.Equal(longest, idleSince.TryGetValue(record.Client, out var since) ? since : null);
            idleSince[record.Client] = record.Returned!.Value;
        }

        Assert.InRange(idleSince.Count, 2, 30);
    }

    [Fact]
    public void Cells_with_the_same_seed_have_the_same_arrivals_and_keys()
    {
        var cells = SweepCells.Of(ReadFile(Crash + "sweep: { workload.clients: [4, auto] }")).ToArray();
        using var four = RunFile(cells[0].File with { Settle = TimeSpan.FromSeconds(20) });
        using var auto = RunFile(cells[1].File);

        Assert.Equal(4, four.ClientNames.Length);
        Assert.InRange(auto.ClientNames.Length, 5, 200);
        Assert.Equal(ListArrivals(four), ListArrivals(auto));

        static IEnumerable<(Instant, OperationKind, Key)> ListArrivals(SimulationRun run) => run.ClientRecords
            .Where(one => one.Attempt == 1).OrderBy(one => one.Intent).Select(one => (one.Intended, one.Kind, one.Key));
    }

    [Fact]
    public void A_client_of_the_script_gets_no_generated_requests()
    {
        using var run = RunFile(ReadFile(Network + """
            workload: { clients: auto, rate: { open: 100/s }, script: [{ id: s, client: c2, at: 1s, get: { key: k } }] }
            """));

        Assert.Distinct(run.ClientNames);
        Assert.Single(run.ClientRecords, record => run.ClientNames[record.Client] == "c2");
    }

    [Fact]
    public void A_cut_can_name_a_client_that_does_not_exist_yet()
    {
        using var run = RunFile(ReadFile(Network + """
            workload: { clients: auto, rate: { open: 100/s }, retry: { max: 0, timeout: 500ms } }
            faults: [{ id: cut, at: 0s, cut: { from: clients(c2), to: all } }]
            """));

        var failed = run.ClientRecords.Where(record => record.Outcome != ClientOutcome.Done);
        Assert.Equal(["c2"], failed.Select(record => run.ClientNames[record.Client]).Distinct());
    }

    [Slow]
    [Fact]
    public void Requests_queue_when_10000_clients_are_busy()
    {
        using var run = RunFile(ReadFile("""
            until: 1050ms
            settle: 20s
            workload: { clients: auto, rate: { open: 10000/s, arrivals: uniform }, retry: { max: 0, timeout: 2s } }
            faults: [{ id: cut, at: 0s, cut: { from: clients, to: all } }]
            """));

        Assert.Equal(ClientLoad.MaxClients, run.ClientNames.Length);
        Assert.Equal(10_499, run.Workload.Asked);
        Assert.Equal(10_499, run.Workload.Reads + run.Workload.Writes + run.Workload.Others);
        Assert.Equal(499, run.ClientRecords.Count(record => record.Invoked > record.Intended));
    }

    [Fact]
    public void A_closed_loop_is_refused()
    {
        var reading = ScenarioReader.Read(Header + "workload: { clients: auto, rate: { closed: true } }");

        Assert.Contains("'auto' needs an open loop", Assert.Single(reading.Problems).Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("auto", true)]
    [InlineData("10000", false)]
    public void The_writer_keeps_the_value(string clients, bool isAuto)
    {
        var text = ScenarioWriter.Write(ReadFile($"workload: {{ clients: {clients} }}"));

        Assert.Contains($"clients: {clients}", text, StringComparison.Ordinal);
        Assert.Equal(isAuto, ScenarioReader.Read(text).File!.Workload!.HasAutoClients);
    }
}
