using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Scenarios;

/// <summary>Tests the production defaults that decide what a recovery costs.</summary>
public sealed class RecoveryDefaultsTests
{
    [Theory]
    [InlineData("workload: { clients: 1, keys: { count: 10000 } }", true)]
    [InlineData("workload: { clients: 1, keys: { count: 10001 } }", false)]
    [InlineData("workload: { clients: 1, keys: { preload: false } }", false)]
    [InlineData("workload: { clients: 1, keys: { count: 1000 }, put: { value_bytes: 100000 } }", false)]
    [InlineData("workload: { clients: 1, put: { modify: add_to_set } }", false)]
    [InlineData("workload: { clients: 1 }\ncluster: { profile: plain }", false)]
    public void Keys_are_preloaded_by_default_if_they_are_few_and_small(string fields, bool isPreloaded)
    {
        var file = Read(fields);

        Assert.Equal((isPreloaded, false), (file.PreloadsKeys, file.StatesPreload));
        Assert.Equal(isPreloaded, ScenarioReader.ReadStored(ScenarioWriter.Write(file)).File!.PreloadsKeys);
    }

    [Theory]
    [InlineData("workload.keys.count: [10, 1000]", true)]
    [InlineData("workload.keys.count: [10, 20000]", false)]
    [InlineData("cluster.profile: [production, plain]", false)]
    public void Every_cell_of_a_sweep_has_the_same_default_for_preloading(string sweep, bool isPreloaded)
    {
        var file = Read($"workload: {{ clients: 1 }}\nsweep: {{ {sweep} }}");

        Assert.All(
            [.. SweepCells.Of(file), .. SweepCells.Of(ScenarioReader.Require(ScenarioWriter.Write(file)))],
            cell => Assert.Equal(isPreloaded, cell.File.PreloadsKeys));
    }

    [Theory]
    [InlineData("", 125_000_000L)]
    [InlineData("network: { bandwidth: unlimited }", null)]
    [InlineData("network: { bandwidth: 8Mbit/s }", 1_000_000L)]
    [InlineData("cluster: { profile: plain }", null)]
    public void Bandwidth_is_a_gigabit_by_default_and_survives_writing(string fields, long? bytesPerSecond)
    {
        var file = Read(fields);

        Assert.Equal(bytesPerSecond, file.Network.Options.Bandwidth);
        Assert.Equal(bytesPerSecond, ScenarioReader.Require(ScenarioWriter.Write(file)).Network.Options.Bandwidth);
    }

    [Fact]
    public void Runs_of_the_last_release_are_described_with_its_defaults()
    {
        var file = Read("cluster: { service: { time: 9ms } }\nworkload: { clients: 1 }");
        var old = ProductionDefaults.AsInRelease13(file);

        Assert.Equal(TimeSpan.FromMilliseconds(1), file.Cluster.Service!.Background!.Median);
        Assert.Equal(
            (old.Cluster.Service!.Time, false, null),
            (old.Cluster.Service.Background, old.PreloadsKeys, old.Network.Options.Bandwidth));
    }

    private static ScenarioFile Read(string fields) => ScenarioReader.Require($"dynamokv: 2\nname: t\n{fields}");
}
