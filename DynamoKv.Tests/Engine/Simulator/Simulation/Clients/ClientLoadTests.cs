// Tests simulated clients that generate open-loop and closed-loop load.
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

public sealed class ClientLoadTests
{
    [Fact]
    public void Poisson_arrivals_match_the_configured_rate()
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad));
        var gaps = run.ClientRecords.Zip(run.ClientRecords.Skip(1), (left, right) => right.Intended - left.Intended).ToArray();

        Assert.InRange(run.Workload.Asked, 300, 500);
        Assert.Equal(run.Workload.Asked, run.Workload.Reads + run.Workload.Writes + run.Workload.Others);
        Assert.All(run.ClientRecords, record => Assert.True(record.Intended < AtMs(4000)));
        Assert.Contains(gaps, gap => gap < Ms(2));
        Assert.Contains(gaps, gap => gap > Ms(25));
    }

    [Fact]
    public void Uniform_arrivals_are_evenly_spaced_without_drift()
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with { Pace = new ClientPace.Open(3, Arrivals.Uniform), Stop = null }), 10_001);

        Assert.Equal(30, run.ClientRecords.Count);
        Assert.Equal(333_333, run.ClientRecords[0].Intended.Microseconds);
        Assert.Equal(10_000_000, run.ClientRecords[29].Intended.Microseconds);
    }

    [Fact]
    public void Client_measures_latency_from_the_scheduled_start_time()
    {
        var slow = CreateClientScenario(SteadyLoad with { Clients = 1 }) with { Network = new NetworkOptions { Latency = Latency.Constant(Ms(20)) } };
        using var run = RunClientScenario(slow, 60_000);

        foreach (var (before, after) in run.ClientRecords.Zip(run.ClientRecords.Skip(1)))
        {
            Assert.True(before.Returned <= after.Invoked);
        }

        Assert.Contains(run.ClientRecords, record => record.Invoked - record.Intended > Ms(100));
        Assert.True(run.Latencies.Puts.P50 > Ms(100), "latency counts from the intended start");
    }

    [Fact]
    public void Closed_loop_client_waits_for_the_think_time_between_operations()
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with { Clients = 2, Pace = new ClientPace.Closed(Latency.Constant(Ms(10))), Stop = AtMs(1000) }));
        var mine = run.ClientRecords.Where(record => record.Client == 1).ToArray();

        Assert.True(mine.Length > 20);
        Assert.Equal(AtMs(10), mine[0].Invoked);
        foreach (var (before, after) in mine.Zip(mine.Skip(1)))
        {
            Assert.Equal(before.Returned + Ms(10), after.Invoked);
        }
    }

    [Fact]
    public void Zero_think_time_does_not_stall_simulated_time()
    {
        var eager = SteadyLoad with { Clients = 1, Pace = new ClientPace.Closed(Latency.Constant(TimeSpan.Zero)), Stop = null };
        using var run = StartRun(CreateClientScenario(eager) with { Members = FiveNodeScenario.Members[..1], Node = FiveNodeScenario.Node with { Quorum = new(1, 1, 1) } });
        run.RunUntil(AtMs(1), maxSteps: 20_000);

        Assert.Equal(AtMs(1), run.Now);
    }

    [Fact]
    public void Closed_loop_client_resumes_after_all_nodes_restart()
    {
        using var run = StartRun(CreateClientScenario(SteadyLoad with { Clients = 1, Pace = new ClientPace.Closed(Latency.Constant(Ms(5))), Stop = null }));
        run.RunFor(100);
        foreach (var node in run.Nodes)
        {
            run.Apply(new CrashAction(node, CrashLoss.Memory));
        }

        run.RunFor(200);
        var whileDown = run.ClientRecords.Count;
        foreach (var node in run.Nodes)
        {
            run.Apply(new RestartAction(node));
        }

        run.RunFor(3000);

        Assert.Contains(run.GetEvents<WorldEvent.ClientLeft>(), left => left.Reason == ClientLoss.ConnectionBroken);
        Assert.Contains(run.GetEvents<WorldEvent.ClientLeft>(), left => left.Reason == ClientLoss.NobodyUp);
        Assert.Contains(run.ClientRecords.Skip(whileDown), record => record.Outcome == ClientOutcome.Done);
    }

    [Theory]
    [InlineData(0, 0.2, 0.2)]
    [InlineData(1, 0.4379, 0.0876)]
    public void Key_selection_follows_the_zipf_distribution(double exponent, double first, double last)
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with { Pace = new ClientPace.Open(2000), Keys = KeyChoice.Numbered(5, exponent), Stop = null }), 5000);
        double GetKeyShare(string key) => run.ClientRecords.Count(record => record.Key.Text == key) / (double)run.ClientRecords.Count;

        Assert.Equal(first, GetKeyShare("key-0001"), 0.03);
        Assert.Equal(last, GetKeyShare("key-0005"), 0.03);
    }

    [Fact]
    public void Generated_values_are_unique_and_have_the_configured_size()
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with { ValueBytes = 64, GetShare = 0 }));
        var values = run.GetEvents<TraceEvent.RequestEntered>().Select(entered => ((ClientRequest.Put)entered.Request).Content.Value.ToArray()).ToArray();

        Assert.All(values, value => Assert.Equal(64, value.Length));
        Assert.All(values, value => Assert.All(value, one => Assert.InRange(one, (byte)'!', (byte)'~')));
        Assert.Equal(values.Length, values.Select(Encoding.UTF8.GetString).Distinct().Count());
    }

    [Theory]
    [InlineData(PutMode.LastRead, true)]
    [InlineData(PutMode.Blind, false)]
    public void Put_mode_determines_whether_puts_carry_a_context(PutMode mode, bool expectsContext)
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with { Puts = mode }));
        var puts = run.GetEvents<TraceEvent.RequestEntered>().Select(entered => entered.Request).OfType<ClientRequest.Put>().ToArray();

        Assert.NotEmpty(puts);
        Assert.Equal(expectsContext, puts.Any(put => put.Context is not null));
    }

    [Fact]
    public void Faults_do_not_change_the_operations_that_clients_schedule()
    {
        using var healthy = RunClientScenario(CreateClientScenario(SteadyLoad));
        using var faulty = StartRun(CreateClientScenario(SteadyLoad));
        faulty.Apply(new LinkAction("bad", null, null, Latency.Exponential(Ms(20)), 0.2, 0.2));
        faulty.RunFor(1000);
        faulty.Apply(new CrashAction(new NodeId("C"), CrashLoss.Unsynced));
        faulty.RunFor(600_000); // Allow time for the backlog of delayed operations to drain.

        Assert.Equal(GetScheduledOperations(healthy), GetScheduledOperations(faulty));
    }

    [Fact]
    public void Configured_request_options_are_sent_to_the_nodes()
    {
        var scenario = CreateClientScenario(SteadyLoad);
        using var run = RunClientScenario(scenario with { Clients = scenario.Clients! with { Request = new RequestOptions(Read: 1, Write: 3, Timeout: Ms(77)) } });

        Assert.All(run.GetEvents<TraceEvent.RequestEntered>(), entered => Assert.Equal(
            new RequestOptions(Read: 1, Write: 3, Timeout: Ms(77)), entered.Request.Options));
    }

    private static (long Intent, Key Key, Instant Intended)[] GetScheduledOperations(SimulationRun run) =>
        [.. run.ClientRecords.Where(record => record.Attempt == 1).OrderBy(record => record.Intent)
            .Select(record => (record.Intent, record.Key, record.Intended))];
}
