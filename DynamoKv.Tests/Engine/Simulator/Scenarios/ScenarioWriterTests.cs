// Tests that scenario files round-trip through the writer and the reader.
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Scenarios;

public sealed class ScenarioWriterTests
{
    [Theory]
    [InlineData(SampleScenarios.MinimalScenario)]
    [InlineData(SampleScenarios.ComprehensiveScenario)]
    public void Writer_output_is_stable_across_a_round_trip(string text)
    {
        var written = ScenarioWriter.Write(SampleScenarios.Parse(text));

        Assert.Equal(written, ScenarioWriter.Write(SampleScenarios.Parse(written)));
    }

    [Fact]
    public void Minimal_scenario_gains_only_its_production_default() => Assert.Equal(
        $"{SampleScenarios.MinimalScenario}\nnetwork:\n  bandwidth: 1Gbit/s",
        ScenarioWriter.Write(SampleScenarios.Parse(SampleScenarios.MinimalScenario)).TrimEnd());

    [Theory]
    [InlineData("max: 100000")]
    [InlineData("window: 32")]
    public void A_stated_hint_limit_is_kept_even_if_it_is_the_default_of_the_plain_profile(string field)
    {
        var file = SampleScenarios.Parse($"dynamokv: 2\nname: limits\ncluster: {{ hints: {{ {field} }} }}\n");

        Assert.Contains($"hints: {{ {field} }}", ScenarioWriter.Write(file), StringComparison.Ordinal);
    }

    [Fact]
    public void Round_tripped_scenario_produces_the_same_log_hash()
    {
        var file = SampleScenarios.Parse(SampleScenarios.ComprehensiveScenario);

        Assert.Equal(ComputeLogHash(file), ComputeLogHash(SampleScenarios.Parse(ScenarioWriter.Write(file))));
    }

    [Fact]
    public void Sweep_creates_one_cell_per_combination_of_values()
    {
        var file = SampleScenarios.Parse($"{SampleScenarios.MinimalScenario}\nsweep:\n  cluster.quorum.r: [1, 2]\n  cluster.quorum.w: [1, 2, 3]\n");

        var cells = SweepCells.Of(file);

        Assert.Equal(["r = 1, w = 1", "r = 1, w = 2", "r = 1, w = 3", "r = 2, w = 1", "r = 2, w = 2", "r = 2, w = 3"], cells.Select(cell => cell.Title));
        Assert.Equal([(1, 1), (1, 2), (1, 3), (2, 1), (2, 2), (2, 3)], cells.Select(cell => (cell.File.Cluster.Node.Quorum.R, cell.File.Cluster.Node.Quorum.W)));
        Assert.Equal(ScenarioWriter.Write(file), ScenarioWriter.Write(SampleScenarios.Parse(ScenarioWriter.Write(file))));
    }

    private static string ComputeLogHash(ScenarioFile file)
    {
        using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.After(TimeSpan.FromSeconds(12)));
        return run.LogHash();
    }
}
