// Tests for the endpoints that return and compare node-level vector clocks.
using System.Text.Json;
using DynamoKv.Engine.Listings;
using DynamoKv.Web.Sessions.Registry;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Diagnostics;

public sealed class VectorClockEndpointTests(SharedServer server)
{
    [Fact]
    public async Task Returns_the_vector_clock_and_event_log_of_a_node()
    {
        var run = server.CreateIsolatedRun();
        var put = await server.PutAsync(run + "/data/k?w=3", new { value = "v" });
        var replica = put["replication_nodes"][0].GetString();

        var clock = await server.GetAsync($"{run}/vector-clock?via={replica}");

        Assert.Equal(["node_id", "vector_clock", "event_log", "conflicts", "timestamp", "message"], clock.PropertyNames);
        Assert.Equal(["events", "node_id", "current_clock", "known_nodes"], clock["event_log"].GetPropertyNames());
        Assert.NotEmpty(clock["vector_clock"].GetPropertyNames());
        Assert.NotEmpty(clock["event_log"].GetProperty("events").EnumerateArray());
        Assert.Equal(replica, clock["node_id"].GetString());
    }

    [Fact]
    public async Task Compares_the_vector_clocks_of_two_nodes()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k?w=3", new { value = "v" });

        var comparison = await server.GetAsync(run + "/vector-clock/compare/B?via=A");

        Assert.Equal(["source_node", "target_node", "source_clock", "target_clock", "relationship", "conflicts", "timestamp"], comparison.PropertyNames);
        Assert.Contains(comparison["relationship"].GetString(), new[] { "equal", "before", "after", "concurrent" });
        Assert.Equal("A", comparison["source_node"].GetString());
    }

    [Theory]
    [InlineData(null, null, "equal")]
    [InlineData(10_200, null, "before")]
    [InlineData(null, 10_499, "after")]
    [InlineData(0, 10_200, "concurrent")]
    public async Task One_missing_key_decides_although_the_merged_clocks_are_equal(
        int? missingOnA, int? missingOnB, string expected)
    {
        var run = server.CreateIsolatedRun();
        var put = await server.PutAsync(run + "/data/k", new { value = "v" });
        var session = server.GetSession(run);
        var stored = await session.Rows.GetKeyStateAsync(
            new NodeId(put["coordinator"].GetString()!), Key.Of("k"), TestContext.Current.CancellationToken);
        var scripted = new ScriptedSession(session, _ => throw new NotSupportedException())
        {
            Rows = new NumberedRows(stored!.Versions, node => node.Value == "A" ? missingOnA : missingOnB),
        };
        await using var host = server.WithWebHostBuilder(
            builder => builder.ConfigureTestServices(services => services.AddSingleton<IRunRegistry>(scripted)));
        using var client = host.CreateClient();

        var comparison = JsonElement.Parse(await client.GetStringAsync(
            run + "/vector-clock/compare/B?via=A", TestContext.Current.CancellationToken));

        Assert.Equal(
            comparison.GetProperty("source_clock").GetRawText(), comparison.GetProperty("target_clock").GetRawText());
        Assert.Equal(expected, comparison.GetProperty("relationship").GetString());
    }

    [Theory]
    [InlineData("/vector-clock/compare/Z", 404, "Node 'Z'")]
    [InlineData("/vector-clock/compare/A?via=A", 400, "itself")]
    [InlineData("/vector-clock?node=A", 400, "parameters: via")]
    public async Task Rejects_invalid_vector_clock_requests(string path, int status, string expectedError) =>
        (await server.GetAsync("/api/v1" + path)).AssertProblem(status, expectedError);

    [Fact]
    public async Task Comparing_with_a_partitioned_node_returns_503()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        server.Runs.Find(run.Split('/')[^1])!.Controls!.Apply(new PartitionAction("p", [[new NodeId("A")], [new NodeId("B"), new NodeId("C")]]));

        (await server.GetAsync(run + "/vector-clock/compare/B?via=A")).AssertProblem(503, "cannot reach node B");
        Assert.Equal(200, (await server.GetAsync(run + "/vector-clock/compare/D?via=A")).Status);
    }

    [Fact]
    public async Task Comparing_with_a_crashed_node_returns_503()
    {
        var run = server.CreateIsolatedRun();
        await server.PutAsync(run + "/data/k", new { value = "v" });
        server.Runs.Find(run.Split('/')[^1])!.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));

        (await server.GetAsync(run + "/vector-clock/compare/B?via=A")).AssertProblem(503, "cannot reach node B");
    }

    /// <summary>Gives every node the same 10,500 rows, except for the one that it misses.</summary>
    private sealed class NumberedRows(SiblingSet versions, Func<NodeId, int?> findMissing) : IClusterRowReader
    {
        public ValueTask<RowPage?> ReadRowsAsync(NodeId node, RowQuery query, CancellationToken cancellation)
        {
            var rest = Enumerable.Range(0, 10_500).Where(number => number != findMissing(node))
                .Select(number => Key.Of($"k{number:D5}"))
                .Where(key => string.CompareOrdinal(key.Text, query.After?.Text) > 0).ToList();
            return new(new RowPage(
                [.. rest.Take(query.Limit).Select(key => new NodeRow(key, versions))], rest.Count <= query.Limit));
        }

        public ValueTask<NodeKeyState?> GetKeyStateAsync(NodeId node, Key key, CancellationToken cancellation) =>
            throw new NotSupportedException();

        public ValueTask<IReadOnlyList<TargetHintSummary>?> GetHintsAsync(
            NodeId node, CancellationToken cancellation) => throw new NotSupportedException();

        public ValueTask<NodeStorageInfo?> GetStorageInfoAsync(NodeId node, CancellationToken cancellation) =>
            throw new NotSupportedException();
    }
}
