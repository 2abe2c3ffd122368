// Tests scripted client steps and the client events that they log.
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Logging;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

public sealed class ClientScriptTests
{
    [Fact]
    public void Script_steps_run_at_their_scheduled_time_or_after_their_dependency()
    {
        using var run = RunClientScenario(CreateClientScenario(GetStep("r1", StartAfter("w1", milliseconds: 5), "bob"), PutStep("w1", StartAt(100))));
        var requests = run.GetClientRequests();

        Assert.Equal(["w1", "r1"], requests.Select(one => one.What.Intent));
        Assert.Equal(["ann", "bob"], requests.Select(one => one.What.Client));
        Assert.Equal(AtMs(100), requests[0].At);
        Assert.Equal(run.ClientRecords[0].Returned + Ms(5), requests[1].At);
        Assert.Equal([run.ClientRecords[0].Written!.Value], run.ClientRecords[1].Shown);
    }

    [Fact]
    public void Step_outcome_determines_which_dependent_steps_run()
    {
        var refused = PutStep("w1", StartAt(10)) with { Options = new RequestOptions(Write: 4) };
        using var run =
            RunClientScenario(
                CreateClientScenario(
                    refused, GetStep("ok", StartAfter("w1", StepEnd.Ok)),
                    GetStep("fail", StartAfter("w1", StepEnd.Fail)), GetStep("done", StartAfter("w1", StepEnd.Done))));

        Assert.Equal(["w1", "fail", "done"], run.GetClientRequests().Select(one => one.What.Intent));
    }

    [Fact]
    public void Step_can_write_with_the_context_of_an_earlier_step()
    {
        using var run = RunClientScenario(CreateClientScenario(
            PutStep("w1", StartAt(10), "milk", context: new ScriptContext.None()),
            PutStep("w2", StartAfter("w1"), "tea", "bob", new ScriptContext.OfStep("w1"))));

        Assert.Equal(["tea"], run.GetCartValues(run.GetCartReplicas()[0]));
    }

    // Saved scenarios replay to the same log only if such a step keeps its context.
    [Fact]
    public void Step_can_write_with_the_logged_context_of_a_rejected_step()
    {
        var ifAbsent = new ScriptOperation.Put(CartKey, WriteContent.Text("ham"), new ScriptContext.None(), true);
        using var run = RunClientScenario(CreateClientScenario(
            PutStep("w1", StartAt(10)),
            new ScriptStep("w2", "bob", StartAfter("w1"), ifAbsent),
            PutStep("w3", StartAfter("w2", StepEnd.Fail), "tea", "bob", new ScriptContext.OfStep("w2"))));

        var events = run.Log.Select(entry => entry.What).ToList();
        var rejection = events.OfType<TraceEvent.ClientAnswered>().Select(answered => answered.Response)
            .OfType<ClientResponse.AlreadyExists>().Single();
        var retry = Assert.IsType<ClientRequest.Put>(events.OfType<TraceEvent.RequestEntered>().Last().Request);
        Assert.Equal(rejection.Context, retry.Context);
    }

    [Fact]
    public void Each_client_uses_only_the_context_of_its_own_last_read()
    {
        using var run = RunClientScenario(CreateClientScenario(
            PutStep("w1", StartAt(10), "milk", context: new ScriptContext.None()),
            GetStep("r1", StartAt(100)),
            PutStep("w2", StartAt(200), "tea", "bob"),
            PutStep("w3", StartAt(300), "oats")));

        Assert.Equal(["oats", "tea"], run.GetCartValues(run.GetCartReplicas()[0]).Order());
    }

    [Fact]
    public void Log_records_the_client_name_and_the_time_the_response_arrived()
    {
        using var run = RunClientScenario(CreateClientScenario(PutStep("w1", StartAt(100))) with { Network = FiveNodeScenario.Network with { Client = Latency.Constant(Ms(30)) } });
        var received = run.Log.Single(entry => entry.What is WorldEvent.ClientHeard);
        var entered = run.Log.Single(entry => entry.What is TraceEvent.RequestEntered);
        var answered = run.Log.Single(entry => entry.What is TraceEvent.ClientAnswered);

        Assert.Equal(AtMs(130), entered.At);
        Assert.Equal(answered.At + Ms(30), received.At);
        Assert.Equal(received.At, run.ClientRecords[0].Returned);
        Assert.EndsWith("\"event\":\"ClientHeard\",\"client\":\"ann\",\"intent\":\"w1\",\"operation\":\"" + run.ClientRecords[0].Operation
            + "\",\"outcome\":\"Done\"}", LogLine.Format(received), StringComparison.Ordinal);
    }

    [Fact]
    public void Manual_request_with_a_client_name_is_logged_under_that_name()
    {
        using var run = StartRun(FiveNodeScenario);
        run.RunFor(10);
        var via = run.Nodes[0];
        var get = new RequestAction(via, new ClientRequest.Get(run.NextOperation(via), CartKey, RequestOptions.None), "eve");
        run.Apply(get);
        run.RunFor(100);

        Assert.Equal("eve", Assert.Single(run.GetClientRequests()).What.Client);
        Assert.Equal(ClientOutcome.Done, Assert.Single(run.GetEvents<WorldEvent.ClientHeard>()).Outcome);
        Assert.Equal("get: { key: \"cart:alice\", via: A, client: eve }", get.ToScenarioLine());
    }

    [Fact]
    public void Client_operations_are_recorded_even_when_tracing_is_disabled()
    {
        using var traced = RunClientScenario(CreateClientScenario(SteadyLoad));
        using var untraced = StartRun(CreateClientScenario(SteadyLoad), new RunOptions { IsTracing = false, MaxClientRecords = 50 });
        untraced.RunFor(6000);

        Assert.Empty(untraced.Log);
        Assert.Equal(traced.ClientRecords.Take(50).Select(GetComparableFields), untraced.ClientRecords.Select(GetComparableFields));
        Assert.Equal(traced.ClientRecords.Count - 50, untraced.DroppedClientRecordCount);
        Assert.Equal((traced.Steps, traced.Workload), (untraced.Steps, untraced.Workload));
    }

    public static TheoryData<ScriptStep, string> FormattedSteps => new()
    {
        { PutStep("w1", StartAt(10_000), client: "c1", context: new ScriptContext.None()),
            "{ at: 10s, id: w1, client: c1, put: { key: \"cart:alice\", value: milk, context: none } }" },
        { GetStep("r1", StartAfter("w1", milliseconds: 5), "c2"), "{ after: w1.ok, delay: 5ms, id: r1, client: c2, get: { key: \"cart:alice\" } }" },
        {
            new ScriptStep("d1", "c2", StartAfter("w1", StepEnd.Done), new ScriptOperation.Delete(CartKey, new ScriptContext.OfStep("r1"))) { Via = new NodeId("A") },
            "{ after: w1.done, id: d1, client: c2, via: A, delete: { key: \"cart:alice\", context: \"r1.context\" } }"
        },
        {
            new ScriptStep("a1", "c2", StartAt(1), new ScriptOperation.Add(CartKey, "eggs")) { Options = new RequestOptions(Write: 1) },
            "{ at: 1ms, id: a1, client: c2, put: { key: \"cart:alice\", value: eggs, modify: add_to_set, w: 1 } }"
        },
    };

    [Theory]
    [MemberData(nameof(FormattedSteps))]
    public void Script_step_is_formatted_in_scenario_syntax(ScriptStep step, string line) =>
        Assert.Equal(line, step.ToScenarioLine());

    public static TheoryData<ClientOptions, string> InvalidOptions => new()
    {
        { new ClientOptions { Script = [PutStep("w1", StartAt(1)), PutStep("w1", StartAt(2))] }, "step has the ID 'w1'" },
        { new ClientOptions { Script = [GetStep("r1", StartAfter("w9"))] }, "'after' refers to step 'w9'" },
        { new ClientOptions { Script = [GetStep("r1", StartAfter("r1"))] }, "wait for itself" },
        { new ClientOptions { Script = [PutStep("w1", StartAt(1), context: new ScriptContext.OfStep("x"))] }, "'context' refers to step 'x'" },
        { new ClientOptions { Script = [GetStep("r1", StartAt(1)) with { Via = new NodeId("Z") }] }, "node 'Z'" },
        { new ClientOptions { Script = [new ScriptStep("a", "c", StartAt(1), new ScriptOperation.Add(CartKey, "a b"))] }, "whitespace" },
        { new ClientOptions { Retry = new ClientRetry(-1, Ms(1)) }, "retry.max" },
        { new ClientOptions { Retry = new ClientRetry(1, Ms(0)) }, "retry.timeout" },
        { new ClientOptions { Load = SteadyLoad with { Clients = 0 } }, "load.clients" },
        { new ClientOptions { Load = SteadyLoad with { Pace = new ClientPace.Open(0) } }, "load.rate must be greater than 0" },
        { new ClientOptions { Load = SteadyLoad with { Keys = new KeyChoice([]) } }, "at least one key" },
        { new ClientOptions { Load = SteadyLoad with { Keys = KeyChoice.Numbered(3, -1) } }, "Zipf exponent" },
        { new ClientOptions { Load = SteadyLoad with { GetShare = 0.7, DeleteShare = 0.7 } }, "gets and deletes must be between 0 and 1, but it is 1.4" },
    };

    [Theory]
    [MemberData(nameof(InvalidOptions))]
    public void Rejects_invalid_client_options_with_a_descriptive_message(ClientOptions options, string part) =>
        Assert.Contains(part, Assert.Throws<ArgumentException>(() => StartRun(FiveNodeScenario with { Clients = options })).Message, StringComparison.Ordinal);

    private static (int Client, OperationId? Operation, OperationKind Kind, Instant Invoked, Instant? Returned, ClientOutcome Outcome, Dot? Written)
        GetComparableFields(ClientRecord record) =>
        (record.Client, record.Operation, record.Kind, record.Invoked, record.Returned, record.Outcome, record.Written);
}
