using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests that comparing values in the form gives the same scenarios as setting each value by hand.</summary>
public sealed class ComparedValueTests
{
    private static readonly ScenarioFile Healthy = ScenarioReader.Require(NewExperiment.Text) with { Sweep = [] };

    [Fact]
    public void Comparing_nodes_adapts_partitions_racks_joins_and_rolling_restarts() => AssertSameAsByHand(
        AddFaults(
            FaultLaneText.AddPartition, FaultLaneText.AddCrashedRack, FaultLaneText.AddJoin,
            FaultLaneText.AddRollingRestart),
        ExperimentSettings.Nodes);

    [Theory]
    [Slow]
    [InlineData(false)]
    [InlineData(true)]
    public void Every_setting_gives_the_same_rows_as_setting_each_value_by_hand(bool hasFaults)
    {
        string[] faults = [.. FaultTemplates.All.Select(one => one.Label).Except([FaultLaneText.AddDeclaredLoss])];
        var file = hasFaults ? AddFaults(faults) : Healthy;

        Assert.All(ExperimentSettings.GetComparable(file), setting => AssertSameAsByHand(file, setting));
    }

    [Fact]
    public void A_partition_that_is_added_later_also_splits_every_row()
    {
        var draft = Open(Healthy);
        Assert.Null(draft.Compare(0, ExperimentSettings.Nodes));

        Assert.Null(draft.Apply(GetTemplate(FaultLaneText.AddPartition)(draft.File)));

        Assert.Equal([5, 7, 9], CountSplitNodes(ScenarioReader.Require(draft.Source.Text)));
    }

    [Fact]
    public void A_file_keeps_its_meaning_until_its_comparison_is_edited()
    {
        var text = ScenarioWriter.Write(AddFaults(FaultLaneText.AddPartition))
            + "sweep: { cluster.nodes: [5, 8] }\nadapt_to_sweep: false\n";
        var draft = new ExperimentDraft(new ScenarioDraft(text), () => { });

        Assert.Null(draft.Set(ExperimentSettings.W, "1"));
        Assert.Equal([5, 5], CountSplitNodes(draft.File));

        Assert.Null(draft.AddValue(0, "6"));
        Assert.Equal([5, 8, 6], CountSplitNodes(draft.File));
    }

    [Fact]
    public void An_adapted_sweep_reports_an_invalid_value()
    {
        var text = ScenarioWriter.Write(Healthy) + "sweep: { cluster.nodes: [5, 2] }\n";

        var problem = Assert.Single(ScenarioReader.Read(text).Problems);

        Assert.Contains("with cluster.nodes = 2", problem.Reason, StringComparison.Ordinal);
    }

    private static void AssertSameAsByHand(ScenarioFile file, ExperimentSetting setting)
    {
        // The form offers the time per row only for nodes with limited capacity.
        var start = Open(file);
        if (setting == ExperimentSettings.Background && file.Cluster.Service is null)
        {
            Assert.Null(start.Set(ExperimentSettings.Capacity, "2ms"));
        }

        var compared = Open(start.File);
        Assert.Null(compared.Compare(0, setting));
        List<string> expected = [];
        foreach (var value in setting.Options.Where(value => value.Length > 0))
        {
            var byHand = Open(start.File);
            var isValid = byHand.Set(setting, value) is null;
            var error = compared.AddValue(0, value);
            Assert.True(isValid == (error is null || error == SetupText.DuplicateValue), $"{value}: {error}");
            expected.AddRange(isValid ? [ScenarioWriter.Write(byHand.File)] : []);
        }

        var cells = SweepCells.Of(ScenarioReader.Require(compared.Source.Text));
        Assert.Equal(
            expected.Distinct().Order(StringComparer.Ordinal),
            cells.Select(cell => ScenarioWriter.Write(cell.File)).Distinct().Order(StringComparer.Ordinal));
    }

    private static IEnumerable<int> CountSplitNodes(ScenarioFile file) =>
        SweepCells.Of(file).Select(cell => cell.File.Faults[0].What.Selectors.Sum(cell.File.Cluster.CountSelected));

    private static ScenarioFile AddFaults(params string[] labels) =>
        labels.Aggregate(Healthy, (file, label) => GetTemplate(label)(file));

    private static Func<ScenarioFile, ScenarioFile> GetTemplate(string label) =>
        FaultTemplates.All.Single(one => one.Label == label).AddTo;

    private static ExperimentDraft Open(ScenarioFile file) =>
        new(new ScenarioDraft(ScenarioWriter.Write(file)), () => { });
}
