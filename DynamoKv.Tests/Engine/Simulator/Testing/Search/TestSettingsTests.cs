using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests the validation of options and environment variables.</summary>
public sealed class TestSettingsTests
{
    [Theory]
    [InlineData(null, null, 7UL, 5)]
    [InlineData("", " ", 7UL, 5)]
    [InlineData("0", "20000", 0UL, 20_000)]
    public void Environment_variables_override_the_options(
        string? seed, string? runs, ulong expectedSeed, int expectedRuns)
    {
        var settings = Resolve(new() { Seed = 7, Runs = 5 }, name => name == "DYNAMOKV_SEED" ? seed : runs);

        Assert.Equal((expectedSeed, expectedRuns), (settings.File.Seed, settings.Runs));
    }

    [Theory]
    [InlineData("DYNAMOKV_SEED", "-1")]
    [InlineData("DYNAMOKV_SEED", "abc")]
    [InlineData("DYNAMOKV_RUNS", "0")]
    [InlineData("DYNAMOKV_RUNS", "1,000")]
    [InlineData("DYNAMOKV_RUNS", "99999999999")]
    public void Rejects_an_invalid_environment_variable(string variable, string value)
    {
        var error = Assert.Throws<FormatException>(() => Resolve(new(), name => name == variable ? value : null));

        Assert.Contains($"{variable} is '{value}'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Reads_the_cluster_from_the_scenario() => Assert.Equal(
        3, Resolve(new SimulateOptions { Scenario = "cluster: { nodes: { count: 3 } }" }).File.Cluster.Nodes.Length);

    [Theory]
    [InlineData("cluster: {", "line 1")]
    [InlineData("cart.yaml", "Expected YAML")]
    [InlineData("cluster: { nodes: { count: 3 } }\nfaults: []", "line 2, column 1: 'faults' cannot be used in a test")]
    [InlineData("cluster: { quorum: { n: 3, r: 4 } }", "cluster.quorum")]
    [InlineData("cluster: { nodes: [A], quorum: { n: 1, r: 1, w: 1 } }\nhunt: { faults: [link] }", "hunt.faults")]
    public void Rejects_an_invalid_scenario(string scenario, string reason) =>
        AssertRejected(new SimulateOptions { Scenario = scenario }, reason);

    [Fact]
    public void Rejects_invalid_options()
    {
        AssertRejected(new SimulateOptions { Runs = 0 }, "Runs must be at least 1");
        AssertRejected(new SimulateOptions { BlockTimeout = TimeSpan.Zero }, "BlockTimeout must be at least");
        AssertRejected(new SimulateOptions { OutputFolder = " " }, "OutputFolder is not a valid path");
    }

    private static void AssertRejected(SimulateOptions options, string reason) => Assert.Contains(
        reason, Assert.Throws<ArgumentException>(() => Resolve(options)).Message, StringComparison.Ordinal);

    private static TestSettings Resolve(SimulateOptions options, Func<string, string?>? variables = null) =>
        TestSettings.From(options, TestProcess.Current with { GetVariable = variables ?? (_ => null) });
}
