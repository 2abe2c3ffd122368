using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Hosting;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Sessions.Simulation;

/// <summary>Tests the default scenario, its size and its load.</summary>
public sealed class DefaultRunTests
{
    [Theory]
    [InlineData(3, 1)]
    [InlineData(5, 7)]
    [InlineData(12, 42)]
    [InlineData(27, 42)]
    public void The_default_run_is_healthy_and_has_a_conflict_and_a_stale_replica(int nodes, ulong seed)
    {
        using var harness = new SessionTestHarness(
            new SimulationOptions { NodeCount = nodes, Seed = seed }, usesCarts: true);
        var (snapshot, key) = (harness.Main.Current.Head, CartsScenario.ConflictKey);
        Assert.Equal(nodes,
            snapshot.Nodes.Values.Count(node => node is { Condition: NodeCondition.Up, Suspects.IsEmpty: true }));
        Assert.Equal(
            [2, 2, 1], harness.Main.Ring.PreferenceListOf(key, 3).Select(node => snapshot.Nodes[node].Rows[key].Count));
    }

    [Fact]
    public async Task Every_node_of_the_default_run_accepts_a_strict_write_to_all_replicas()
    {
        using var harness = new SessionTestHarness(usesCarts: true);
        var strict = new RequestOptions(Write: 3, IsSloppy: false);
        var put = SessionTestHarness.CreatePut("cart:home", "tea") with { Options = strict };
        var responses = harness.Main.Ring.Members.Select(member => harness.SubmitAsync(put, member.Id)).ToArray();
        harness.Controls.AdvanceTo(harness.Main.Now + TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken);
        Assert.All(await Task.WhenAll(responses), response => Assert.IsType<ClientResponse.Written>(response));
    }

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(50, 160, 240)]
    public void A_load_action_changes_the_rate_of_requests(double rate, int least, int most)
    {
        using var harness = new SessionTestHarness(usesCarts: true);
        var before = harness.Main.LastEvent;
        harness.Controls.Apply(new LoadAction(rate));
        harness.Controls.AdvanceTo(harness.Main.Now + TimeSpan.FromSeconds(4), TestContext.Current.CancellationToken);
        Assert.InRange(harness.Main.ReadLog(before + 1, 99_999).Count(entry => entry.What is TraceEvent.RequestEntered),
            least, most);
    }

    [Fact]
    public void A_scenario_accepts_a_number_of_nodes() =>
        Assert.Equal(
            12, ScenarioReader.Require("dynamokv: 1\nname: n\nuntil: 1s\ncluster: { nodes: 12 }").Cluster.Nodes.Length);

    [Theory]
    [InlineData("cluster: { nodes: 0 }", "1,000")]
    [InlineData("cluster: { nodes: 1001 }", "1,000")]
    [InlineData("by_hand: [{ at: 1s, load: { rate: 5/s } }]", "'background'")]
    public void An_impossible_size_or_load_is_refused(string line, string hint) => Assert.Contains(
        hint, Assert.Single(ScenarioReader.Read("dynamokv: 1\nname: n\nuntil: 9s\n" + line).Problems)
            .Reason, StringComparison.Ordinal);

    [Slow]
    [Fact]
    public async Task The_nodes_option_sets_the_size_of_the_shared_run()
    {
        await using var server = await RealServer.StartAsync("--nodes", "2");
        Assert.Equal(2, server.Services.GetRequiredService<IRunRegistry>().Main.Ring.Members.Length);
    }

    [Theory]
    [InlineData("0")]
    [InlineData("101")]
    public void The_nodes_option_is_refused_with_its_range(string count) => Assert.Matches(
        "1 (and|to) 100", Assert.Throws<SettingException>(() => DynamoKvServer.Build(["--nodes", count])).Message);
}
