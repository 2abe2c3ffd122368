// Tests the arguments and settings of a real node that runs a scenario.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

public sealed class ScenarioNodeSettingsTests
{
    private static readonly ScenarioNodeArguments Node =
        new("a \"b\".yaml", ulong.MaxValue, new NodeId("A"), 81, 82, "data", "trace")
        {
            Founders = [(new NodeId("A"), "http://127.0.0.1:81/"), (new NodeId("B"), "http://127.0.0.1:83")],
        };

    [Fact]
    public void Arguments_survive_the_command_line()
    {
        var sent = Node with { Seeds = ["http://127.0.0.1:85"], Tokens = 7, Rack = "r=1", WaitsAtStartGate = true };

        var text = CommandLine.ParseArguments(sent.ToArguments()).Result
            .GetValue<string>(ScenarioNodeArguments.OptionName);
        var received = ScenarioNodeArguments.Parse(text!);

        Assert.Equal(sent.Founders.ToList(), received.Founders);
        Assert.Equal(sent.Seeds.ToList(), received.Seeds);
        Assert.Equal(sent, received with { Founders = sent.Founders, Seeds = sent.Seeds });
    }

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("""{"Node":"not a name"}""")]
    public void Invalid_arguments_are_refused(string text) =>
        Assert.Throws<SettingException>(() => ScenarioNodeArguments.Parse(text));

    [Fact]
    public void Features_override_the_production_profile()
    {
        var profile = Create(Node, "profile: plain, features: { row_digests: false }").HostOptions.Profile;

        Assert.Equal(ProtocolProfile.Production.Features & ~ProtocolFeatures.RowDigests, profile.Features);
    }

    [Fact]
    public void Scenario_without_gossip_is_refused() =>
        Assert.Contains("gossip", GetError(Node, "gossip: off"), StringComparison.Ordinal);

    [Fact]
    public void Founders_must_be_the_nodes_of_the_scenario() =>
        Assert.Contains("A, B", GetError(Node with { Founders = [Node.Founders[0]] }), StringComparison.Ordinal);

    [Fact]
    public void Seed_must_be_a_loopback_address() =>
        Assert.Contains("loopback", GetError(Node with { Seeds = ["http://node.invalid"] }), StringComparison.Ordinal);

    private static string GetError(ScenarioNodeArguments node, string cluster = "timeout: 1s") =>
        Assert.Throws<SettingException>(() => Create(node, cluster)).Message;

    private static NodeSettings Create(ScenarioNodeArguments node, string cluster) => ScenarioNodeSettings.Create(
        node,
        ScenarioReader.Require(
            $"dynamokv: 1\nname: test\ncluster: {{ nodes: [A, B], quorum: {{ n: 2 }}, {cluster} }}").Cluster);
}
