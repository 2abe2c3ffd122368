// Tests building operation histories from a run's event log.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Tests.Simulation;
using DynamoKv.Tests.Simulation.Clients;

namespace DynamoKv.Tests.Checking.Histories;

public sealed class HistoryReaderTests
{
    private static readonly HistoryReaderOptions SingleClientOptions = new() { ClientOf = _ => new HistoryClient("alice") };

    [Fact]
    public void A_put_and_a_get_become_history_rows_linked_to_their_log_events()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        var put = run.PutCart(run.GetCartReplicas()[0]);
        run.RunFor(50);
        var get = run.GetCart(run.GetCartReplicas()[1]);
        run.RunFor(50);

        var history = HistoryReader.Read(run.Log, SingleClientOptions);

        Assert.Equal([put.ToString(), get.ToString()], history.Rows.Select(row => row.Operation));
        Assert.All(history.Rows, row => Assert.Equal((HistoryOutcome.Ok, "alice"), (row.Outcome, row.Process)));
        Assert.All(history.Rows, row => Assert.IsType<TraceEvent.RequestEntered>(run.Log[(int)row.BeginLine - 1].What));
        Assert.All(history.Rows, row => Assert.IsType<TraceEvent.ClientAnswered>(run.Log[(int)row.EndLine - 1].What));
        Assert.Equal(history.Rows[0].Written, Assert.Single(history.Rows[1].Seen));
        Assert.All(TestHistoryCheckers.All.Where(checker => checker.Name != "latency"), checker => Assert.Equal(VerdictOutcome.Pass, checker.Check(history).Outcome));
    }

    [Fact]
    public void An_operation_lasts_from_the_client_request_to_the_client_response()
    {
        using var run = ClientTestHelpers.RunClientScenario(ClientTestHelpers.CreateClientScenario(ClientTestHelpers.SteadyLoad) with
        {
            Network = new NetworkOptions { Client = Latency.Constant(TimeSpan.FromMilliseconds(3)) },
        });
        var requests = run.GetClientRequests().ToDictionary(one => one.What.Operation.ToString());
        var responses = run.Log.Where(entry => entry.What is WorldEvent.ClientHeard).ToDictionary(entry => ((WorldEvent.ClientHeard)entry.What).Operation.ToString());

        var history = HistoryReader.Read(run.Log);

        Assert.True(history.Rows.Length > 300);
        Assert.Equal(["c1", "c2", "c3"], history.Rows.Select(row => row.Process).Distinct().Order());
        Assert.All(history.Rows, row => Assert.Equal((requests[row.Operation].At, requests[row.Operation].What.Intended), (row.Invoked, row.Intended)));
        Assert.All(history.Rows, row => Assert.Equal((responses[row.Operation].At, responses[row.Operation].Number), (row.Returned, row.EndLine)));
        Assert.All(
            Enum.GetValues<SessionGuarantee>().Except([SessionGuarantee.MonotonicWrites]),
            guarantee => Assert.Equal(VerdictOutcome.Pass, new SessionChecker(guarantee).Check(history).Outcome));

        // A put uses the context of the last read, not of the last put, so two consecutive puts create siblings.
        Assert.Equal(VerdictOutcome.Fail, new SessionChecker(SessionGuarantee.MonotonicWrites).Check(history).Outcome);
    }

    [Fact]
    public void An_operation_with_a_lost_response_has_an_unknown_outcome()
    {
        using var run = ClientTestHelpers.RunClientScenario(ClientTestHelpers.CreateClientScenario(ClientTestHelpers.SteadyLoad) with
        {
            Network = new NetworkOptions { Client = Latency.Constant(TimeSpan.FromMilliseconds(30)) },
            Clients = new ClientOptions { Load = ClientTestHelpers.SteadyLoad, Retry = new ClientRetry(Max: 0, Timeout: TimeSpan.FromMilliseconds(50)) },
        });

        var history = HistoryReader.Read(run.Log);

        Assert.Contains(run.Log, entry => entry.What is TraceEvent.ClientAnswered);
        Assert.All(history.Rows, row => Assert.Equal((HistoryOutcome.Info, null, 0L), (row.Outcome, row.Returned, row.EndLine)));
        Assert.All(history.Rows, row => Assert.Empty(row.Seen));
    }

    [Fact]
    public void Session_verdicts_are_unknown_without_client_names()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.PutCart(run.Nodes[0]);
        run.RunFor(50);

        var verdict = new SessionChecker(SessionGuarantee.ReadYourWrites).Check(HistoryReader.Read(run.Log));

        Assert.Equal(VerdictOutcome.Unknown, verdict.Outcome);
    }

    [Fact]
    public void An_unanswered_put_has_an_unknown_outcome()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        var via = run.GetCartReplicas()[0];
        run.PutCart(via);
        run.RunFor(1);
        run.Apply(new CrashAction(via, CrashLoss.Memory));
        run.RunFor(500);

        var row = Assert.Single(HistoryReader.Read(run.Log).Rows);

        Assert.Equal((HistoryOutcome.Info, null, 0L), (row.Outcome, row.Returned, row.EndLine));
        Assert.Equal(via, row.Written?.Dot?.Actor.Node);
    }

    [Fact]
    public void A_delete_of_a_missing_key_is_recorded_as_an_empty_read()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        var via = run.Nodes[0];
        run.Apply(new RequestAction(via, new ClientRequest.Delete(run.NextOperation(via), SimulationTestHelpers.CartKey, RequestOptions.None, null)));
        run.RunFor(50);

        var row = Assert.Single(HistoryReader.Read(run.Log).Rows);

        Assert.Equal((HistoryKind.Read, HistoryOutcome.Ok, 0), (row.Kind, row.Outcome, row.Seen.Length));
    }

    [Fact]
    public void An_expired_value_is_not_a_lost_write()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        var via = run.Nodes[0];
        var content = WriteContent.Text("milk") with { TimeToLive = TimeSpan.FromSeconds(1) };
        run.Apply(new RequestAction(via, new ClientRequest.Put(run.NextOperation(via), SimulationTestHelpers.CartKey, RequestOptions.None, content, null, false)));
        run.RunFor(2_000);
        run.GetCart(via);
        run.RunFor(50);

        var history = HistoryReader.Read(run.Log);

        Assert.Equal(3, history.Rows.Length);
        Assert.Equal(VerdictOutcome.Pass, new LostWrites().Check(history).Outcome);
        Assert.Equal(VerdictOutcome.Pass, new LinearizableRegister().Check(history).Outcome);
        Assert.Equal(VerdictOutcome.Pass, new RegularRegister().Check(history).Outcome);
    }

    [Fact]
    public void Only_overlapping_quorums_satisfy_regular_register_semantics()
    {
        Assert.Equal(VerdictOutcome.Pass, new RegularRegister().Check(RecordHistoryUnderLoad(new Quorum(3, 2, 2))).Outcome);

        var weak = RecordHistoryUnderLoad(new Quorum(3, 1, 1));
        Assert.Equal(VerdictOutcome.Fail, new RegularRegister().Check(weak).Outcome);
        Assert.NotEmpty(new Staleness().Measure(weak).Stale);
    }

    [Fact]
    public void Puts_that_write_a_whole_set_are_recorded_as_element_additions()
    {
        using var run = SimulationTestHelpers.StartRun(SimulationTestHelpers.FiveNodeScenario);
        run.PutCart(run.Nodes[0], "a");
        run.RunFor(50);
        run.PutCart(run.Nodes[0], "a b");
        run.RunFor(50);
        run.GetCart(run.Nodes[1]);
        run.RunFor(50);

        var history = HistoryReader.Read(run.Log, new HistoryReaderOptions { ElementsOf = value => Encoding.UTF8.GetString(value.Span).Split(' ') });

        Assert.Equal([HistoryKind.Add, HistoryKind.Add, HistoryKind.Read], history.Rows.Select(row => row.Kind));
        Assert.Equal(2, SetAccounting.Measure(history).Count(ElementFate.Stable));
    }

    private static History RecordHistoryUnderLoad(Quorum quorum)
    {
        var scenario = SimulationTestHelpers.FiveNodeScenario with
        {
            Node = SimulationTestHelpers.FiveNodeScenario.Node with { Quorum = quorum },
            Network = new NetworkOptions { Latency = Latency.Exponential(SimulationTestHelpers.Ms(10)) },
            Workload = new WorkloadOptions { Clients = 4, OperationsPerSecond = 400, Keys = [Key.Of("a"), Key.Of("b")], Stop = SimulationTestHelpers.AtMs(3_000) },
        };
        using var run = SimulationTestHelpers.StartRun(scenario);
        run.RunUntil(SimulationTestHelpers.AtMs(5_000));
        var history = HistoryReader.Read(run.Log);
        Assert.Equal(run.Workload.Reads, history.Rows.Count(row => row is { IsWrite: false, IsOk: true }));
        Assert.Equal(run.Workload.Writes, history.Rows.Count(row => row is { IsWrite: true, IsOk: true }));
        return history;
    }
}
