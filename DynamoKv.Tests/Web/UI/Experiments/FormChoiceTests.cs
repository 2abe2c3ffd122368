using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests the form's majority quorums, its mix with deletes, and its fault that declares a node lost.</summary>
public sealed class FormChoiceTests
{
    private readonly ExperimentDraft _draft = new(new ScenarioDraft(NewExperiment.Text), () => { });

    [Fact]
    public void Majority_quorums_follow_N_when_it_is_set_or_compared()
    {
        Assert.Null(_draft.StopComparing(0));
        Assert.Null(_draft.Set(ExperimentSettings.R, "majority"));
        Assert.Null(_draft.Set(ExperimentSettings.W, "majority"));

        Assert.Null(_draft.Set(ExperimentSettings.N, "5"));
        Assert.Equal(new Quorum(5, 3, 3), _draft.File.Cluster.Node.Quorum);

        Assert.Null(_draft.Compare(0, ExperimentSettings.N));
        Assert.Null(_draft.AddValue(0, "4"));
        Assert.Equal(
            [new Quorum(1, 1, 1), new Quorum(2, 2, 2), new Quorum(3, 2, 2), new Quorum(4, 3, 3)],
            SweepCells.Of(_draft.File).Select(cell => cell.File.Cluster.Node.Quorum));
    }

    [Fact]
    public void A_majority_that_a_program_changes_is_written_as_a_number()
    {
        var file = ScenarioReader.Require("dynamokv: 1\nname: x\ncluster: { quorum: { r: majority, n: 5 } }");
        var changed = file.Cluster with { Node = file.Cluster.Node with { Quorum = new Quorum(5, 4, 2) } };

        var read = ScenarioReader.Require(ScenarioWriter.Write(file with { Cluster = changed }));

        Assert.Equal((3, 4), (file.Cluster.Node.Quorum.R, read.Cluster.Node.Quorum.R));
    }

    [Fact]
    public void A_mix_shows_its_deletes()
    {
        Assert.Null(_draft.Set(ExperimentSettings.Mix, ExperimentSettings.Mix.Options[^1]));

        Assert.Equal("45% reads, 10% deletes", ExperimentSettings.Mix.Format(_draft.Get(ExperimentSettings.Mix)));
    }

    [Theory]
    [Slow]
    [InlineData("5")]
    [InlineData("16")]
    public void A_node_that_is_declared_lost_leaves_the_ring(string nodes)
    {
        Assert.Null(_draft.Set(ExperimentSettings.Nodes, nodes));
        Assert.Null(_draft.Apply(DeclaredLoss.AddTo(_draft.File with { Workload = null })));

        Assert.All([1UL, 2UL, 3UL, 4UL, 5UL], seed =>
        {
            using var run = new SimulationRun(_draft.File.ToScenario(seed), new MemoryStoreFactory());
            run.RunUntil(Instant.After(_draft.File.Until + _draft.File.Settle));

            var members = run.PlacementAt(long.MaxValue).Current.Members;
            Assert.Equal(_draft.File.Cluster.Nodes.Length - 1, members.Length);
        });
    }

    [Theory]
    [Slow]
    [InlineData("disk")]
    [InlineData("unsynced")]
    public void Writes_to_every_replica_succeed_again_after_the_node_is_declared_lost(string loss)
    {
        var file = DeclaredLoss.AddTo(_draft.File with { Sweep = [], Repeat = 1 });
        Assert.Null(_draft.Apply(
            file, ("cluster.quorum.w", "3"), ("until", "35s"), ("workload.rate.open", "50/s"),
            ("faults.disk.crash.lose", loss)));

        var results = SweepResults.Run(_draft.File, TestContext.Current.CancellationToken);

        var failed = results.Reports[0].Timeline.Intervals
            .Select(slice => slice[Harm.FailedWrites.GetMetric()]?.Value).ToArray();
        Assert.InRange(failed[10..18].Average()!.Value, 0.2, 1);
        Assert.Equal(0, Enumerable.Max(failed[^3..]));
        Assert.NotNull(results.Conclude().Table.Rows[0][Harm.Recovery].Value);
    }

    [Fact]
    public void A_declaration_uses_an_existing_crash_and_follows_it()
    {
        Assert.Null(_draft.Apply(DeclaredLoss.AddTo(FaultTemplates.AddCrash(_draft.File))));
        var crash = _draft.File.Faults[0];

        Assert.Null(_draft.Set(FaultSettings.GetFields(crash, _draft.File).First(), "D"));
        Assert.Equal(
            ["D crashes", "D is declared lost"],
            _draft.File.Faults.Select(fault => FaultPhrases.GetLabel(fault, _draft.File)));

        Assert.Null(_draft.RemoveFault(crash.Id));
        Assert.Empty(_draft.File.Faults);
    }

    [Theory]
    [InlineData("faults.lost.at", "12s", "at least 15s after the crash")]
    [InlineData("faults.disk.for", "10s", "only while it is crashed")]
    [InlineData("faults.lost.forget.node", "A", "only while it is crashed")]
    [InlineData("faults.lost.forget.via", "C", "Node C is down")]
    [InlineData("faults.lost.forget.via", "Z", "Z")]
    [InlineData("faults.lost.forget.via", "not a name", "not a name")]
    [InlineData("cluster.gossip", "off", "gossip")]
    public void A_declaration_that_would_have_no_effect_is_refused(string path, string value, string reason) =>
        Assert.Contains(reason, _draft.Apply(DeclaredLoss.AddTo(_draft.File), (path, value)), StringComparison.Ordinal);
}
