// Tests client workloads that add elements to a set by read-modify-write.
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

public sealed class SetWorkloadTests
{
    private static readonly ClientLoad AddToSetLoad = SteadyLoad with
    {
        Clients = 5,
        Pace = new ClientPace.Closed(Latency.Exponential(Ms(5))),
        Keys = KeyChoice.Numbered(1),
        GetShare = 0,
        Puts = PutMode.AddToSet,
    };

    [Slow]
    [Fact]
    public void Dotted_versions_lose_no_acknowledged_set_elements()
    {
        using var run = RunClientScenario(CreateClientScenario(AddToSetLoad), 9000);
        var added = GetAcknowledgedElements(run);

        Assert.True(added.Length > 500, $"{added.Length} adds");
        Assert.Empty(added.Except(GetStoredElements(run)));
    }

    [Fact]
    public void Last_write_wins_loses_most_concurrently_added_elements()
    {
        using var run = RunClientScenario(CreateClientScenario(AddToSetLoad) with { Node = FiveNodeScenario.Node with { VersionMode = VersionMode.LastWriteWins } }, 9000);
        var added = GetAcknowledgedElements(run);

        Assert.True(added.Except(GetStoredElements(run)).Count() > added.Length / 2);
    }

    [Fact]
    public void Adding_to_a_set_merges_siblings_before_writing()
    {
        var add = new ScriptStep("a1", "bob", StartAfter("w2"), new ScriptOperation.Add(CartKey, "eggs"));
        using var run = RunClientScenario(CreateClientScenario(
            GetStep("r0", StartAt(1), "cleo"),
            PutStep("w1", StartAt(10), "milk tea"),
            // This client has not read the first write, so its put creates a sibling.
            PutStep("w2", StartAfter("w1"), "milk oats", "cleo"),
            add));
        var mine = run.ClientRecords.Where(record => run.ClientNames[record.Client] == "bob").ToArray();
        var written = run.GetEvents<TraceEvent.RequestEntered>().Select(entered => entered.Request).OfType<ClientRequest.Put>().Last();

        Assert.Equal([OperationKind.Get, OperationKind.Put], mine.Select(record => record.Kind));
        Assert.Single(mine.Select(record => record.Intent).Distinct());
        Assert.All(mine, record => Assert.Equal("eggs", record.Element));
        Assert.Equal(["eggs", "milk", "oats", "tea"], ClientSet.ElementsOf(written.Content.Value));
        Assert.NotNull(written.Context);
        Assert.Equal(["eggs milk oats tea"], run.GetCartValues(run.GetCartReplicas()[0]));
    }

    [Fact]
    public void Replace_workload_writes_with_the_context_of_a_preceding_read()
    {
        using var run = RunClientScenario(CreateClientScenario(AddToSetLoad with { Puts = PutMode.Replace, Values = ["tea", "milk"] }), 9000);
        var requests = run.GetEvents<TraceEvent.RequestEntered>().Select(entered => entered.Request).ToArray();
        var puts = requests.OfType<ClientRequest.Put>().ToArray();

        Assert.NotEmpty(puts);
        Assert.All(puts, put => Assert.NotNull(put.Context));
        string[] written = [.. puts.Select(put => Encoding.UTF8.GetString(put.Content.Value.Span)).Distinct()];
        Assert.Equal(["milk", "tea"], written.Order(StringComparer.Ordinal));
        var intents = run.ClientRecords.GroupBy(record => record.Intent);
        Assert.All(intents, intent => Assert.Equal(OperationKind.Get, intent.First().Kind));
    }

    private static string[] GetAcknowledgedElements(SimulationRun run) =>
        [.. run.ClientRecords.Where(record => record is { Kind: OperationKind.Put, Outcome: ClientOutcome.Done }).Select(record => record.Element!)];

    private static string[] GetStoredElements(SimulationRun run) =>
        [.. run.Nodes.SelectMany(run.Rows).SelectMany(row => row.Value.Siblings).SelectMany(sibling => ClientSet.ElementsOf(sibling.Value)).Distinct()];
}
