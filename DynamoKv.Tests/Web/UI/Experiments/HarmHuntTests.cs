using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Experiments.Impact;
using DynamoKv.Web.UI.Experiments.Page.Impact;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the hunt that the impact table offers for harm that was not seen.</summary>
public sealed class HarmHuntTests
{
    [Fact, Slow]
    public async Task Finds_the_loss_with_N_3_when_two_disks_fail()
    {
        var question = ScenarioReader.Require(File.ReadAllText(Repository.GetPath("scenarios/questions/two-disks-fail.yaml")));
        var hunt = HarmHunt.Create(SweepCells.Of(question).Single(cell => cell.Title == "n = 3").File, Harm.LostWrites);

        var result = await ScenarioHunt.RunAsync(
            hunt.Scenario, new HuntOptions { Runs = 200, TriesRemedies = false }, null, TestContext.Current.CancellationToken);

        Assert.True(hunt.AddsPartition);
        Assert.Equal(2, result.Minimal!.Scenario.Faults.Count(fault => HuntFaultKinds.Of(fault) == HuntFaultKind.DiskLoss));
    }

    [Fact]
    public void Uses_the_kinds_and_number_of_the_experiments_faults()
    {
        var row = ImpactScenario.Read("faults: [ { id: f, at: 1s, pause: { node: [A, B] } } ]");

        var scenario = HarmHunt.Create(row, Harm.StaleReads).Scenario;

        Assert.Equal((HuntFaultKind.Pause, 2), (Assert.Single(scenario.Hunt!.Faults), scenario.Hunt.MaxFaults));
        Assert.Null(ScenarioHunt.FindProblem(scenario, new HuntOptions()));
    }
}
