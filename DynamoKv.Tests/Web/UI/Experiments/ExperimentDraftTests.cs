using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.UI.Experiments.Editing;
using DynamoKv.Web.UI.Experiments.Page;
using DynamoKv.Web.UI.Experiments.Page.Faults;
using DynamoKv.Web.UI.Experiments.Page.Setup;

namespace DynamoKv.Tests.UI.Experiments;

/// <summary>Tests how the experiment page's form changes a scenario.</summary>
public sealed class ExperimentDraftTests
{
    private const string Crash = "faults:\n  - { id: out, at: 10s, for: 10s, crash: { node: E } }\n";

    private int _changes;

    [Fact]
    public void An_edit_keeps_the_fields_and_comments_that_the_form_does_not_show()
    {
        const string Hidden = "# Checked after every run.\nassert:\n  - { id: kept, kind: no_lost_acked_writes }   # important\n";
        var draft = Open(Hidden, "cluster:\n", "cluster:\n  max_siblings: 7\n");

        Assert.Null(draft.Set(ExperimentSettings.Nodes, "7"));

        Assert.Equal((7, 7, 1), (draft.File.Cluster.Nodes.Length, draft.File.Cluster.Node.MaxSiblings, _changes));
        Assert.EndsWith(Hidden, draft.Source.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("many", "many")]
    [InlineData("2", "replication factor")]
    [InlineData("4", "'E'")]
    [InlineData("{ [", "")]
    public void An_invalid_edit_changes_nothing_and_gives_the_reason(string nodes, string reason)
    {
        var draft = Open(Crash);

        Assert.Contains(reason, draft.Set(ExperimentSettings.Nodes, nodes), StringComparison.Ordinal);

        Assert.Equal((NewExperiment.Text + Crash, 0), (draft.Source.Text, _changes));
    }

    [Fact]
    public void The_form_is_locked_while_the_yaml_has_errors()
    {
        var draft = Open();
        draft.Source.UpdateText(NewExperiment.Text + "nonsense: 1\n");

        Assert.Equal(SetupText.FixYaml, draft.Set(ExperimentSettings.Nodes, "7"));
        Assert.EndsWith("nonsense: 1\n", draft.Source.Text, StringComparison.Ordinal);
    }

    [Fact]
    [Slow]
    public void Every_option_takes_effect_and_is_then_shown_as_selected()
    {
        var file = ScenarioReader.Require(NewExperiment.Text) with { Sweep = [] };
        string[] removals = [FaultLaneText.AddLeave, FaultLaneText.AddDeclaredLoss];
        file = FaultTemplates.All.ExceptBy(removals, one => one.Label).Aggregate(file, (all, one) => one.AddTo(all));
        var settings = ExperimentSettings.GetComparable(file).Append(ExperimentSettings.Duration)
            .Concat(file.Faults.SelectMany(fault => FaultSettings.GetFields(fault, file)));

        Assert.All(settings, setting =>
        {
            var accepted = setting.Options.Count(value =>
            {
                var draft = new ExperimentDraft(new ScenarioDraft(ScenarioWriter.Write(file)), () => { });
                var error = draft.Set(setting, value);
                Assert.True(error is not null || setting.Format(value) == setting.Format(draft.Get(setting)), $"{value} is shown as {draft.Get(setting)}");
                return error is null;
            });
            Assert.True(accepted >= 2, setting.Path);
        });
    }

    [Fact]
    [Slow]
    public void Every_setting_can_be_compared_and_gives_different_cells() =>
        Assert.All(ExperimentSettings.GetComparable(Open(Crash).File), setting =>
        {
            var draft = Open(Crash, "cluster:\n", "cluster:\n  anti_entropy: off\n");

            Assert.Null(draft.Compare(0, setting));

            var cells = SweepCells.Of(draft.File);
            Assert.InRange(cells.Length, 2, 3);
            Assert.Distinct(cells.Select(cell => ScenarioWriter.Write(cell.File)));
        });

    [Fact]
    public void Values_can_be_added_once_and_removed()
    {
        var draft = Open();

        Assert.Equal(SetupText.DuplicateValue, draft.AddValue(0, "2"));
        Assert.NotNull(draft.AddValue(0, "4"));
        Assert.Null(draft.RemoveValue(0, 1));

        Assert.Equal(["w = 1", "w = 3"], SweepCells.Of(draft.File).Select(cell => cell.Title));
    }

    [Fact]
    public void Lowering_N_lowers_the_quorums_and_the_compared_values()
    {
        var draft = Open();

        Assert.Null(draft.Set(ExperimentSettings.N, "1"));

        Assert.Equal([new Quorum(1, 1, 1)], SweepCells.Of(draft.File).Select(cell => cell.File.Cluster.Node.Quorum));
    }

    [Theory]
    [InlineData("7", "[[A, B, C, F], [D, E, G]]", "H")]
    [InlineData("3", "[[A, B], [C]]", "F")]
    public void A_new_size_keeps_every_node_in_the_partition_and_the_joining_node_new(string size, string groups, string joining)
    {
        var draft = Open("""
            faults:
              - { id: split, at: 1s, for: 1s, partition: { groups: [[A, B, C], [D, E]] } }
              - { id: grow, at: 5s, join: { node: F } }
            """);

        Assert.Null(draft.Set(ExperimentSettings.Nodes, size));

        Assert.Contains($"groups: {groups}", draft.Source.Text, StringComparison.Ordinal);
        Assert.Contains($"join: {{ node: {joining},", draft.Source.Text, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    public void Every_fault_in_the_menu_can_be_added_and_removed() => Assert.All(FaultTemplates.All, template =>
    {
        var draft = Open();

        Assert.Null(draft.Apply(template.AddTo(draft.File)));

        var bar = FaultBars.LayOut(draft.File, draft.File.Until, 570)[0];
        var isLong = bar.Fault.InTurn is not null || template.Label == FaultLaneText.AddDeclaredLoss;
        Assert.Equal((isLong ? 1.0 / 6 : 1.0 / 3, true), (bar.From, bar.IsMovable));
        Assert.Null(draft.RemoveFault(bar.Fault.Id));
        Assert.Empty(draft.File.Faults);
    });

    [Fact]
    public void Bars_share_a_row_only_if_they_and_their_labels_do_not_overlap()
    {
        var file = Open("""
            faults:
              - { id: a, at: 0s, for: 10s, crash: { node: A } }
              - { id: b, at: 5s, for: 1s, crash: { node: B } }
              - { id: c, at: 12s, for: 10s, pause: { node: C } }
              - { id: d, at: 29s, join: { node: F } }
            """).File;

        Assert.Equal(
            [(0, BarLabelPlace.Inside), (1, BarLabelPlace.Right), (0, BarLabelPlace.Inside), (1, BarLabelPlace.Left)],
            FaultBars.LayOut(file, file.Until, 570).Select(bar => (bar.Row, bar.LabelPlace)));
    }

    [Theory]
    [InlineData("cluster.quorum.w: [1, 2]", "20% loss for 10 s")]
    [InlineData("faults.bad.link.loss: [0.01, 0.05]", "Degraded links (varied) for 10 s")]
    public void A_bar_states_only_the_values_that_every_line_has(string sweep, string label)
    {
        const string Loss = "faults:\n  - { id: bad, at: 0s, for: 10s, link: { loss: 20% } }\n";
        var file = Open(Loss, "cluster.quorum.w: [1, 2, 3]", sweep).File;

        Assert.Equal(label, Assert.Single(FaultBars.LayOut(file, file.Until, 1200)).Label);
    }

    [Theory]
    [InlineData("A node crashes", NewExperiment.Title)]
    [InlineData("My own title", "My own title")]
    public void Removing_a_fault_replaces_only_a_bundled_title(string before, string after)
    {
        var draft = Open(Crash, NewExperiment.Title, before);

        Assert.Null(draft.RemoveFault("out"));

        Assert.Equal(after, draft.File.Title);
    }

    [Slow]
    [Fact]
    public void Every_R_and_W_follows_N_within_the_limits_of_the_page()
    {
        var draft = Open("", "cluster:\n", "cluster:\n  nodes: 7\n");
        Assert.Null(draft.CompareEveryQuorum());

        foreach (var n in (int[])[1, 5, QuorumSweep.MaxReplicas])
        {
            Assert.Null(draft.Set(ExperimentSettings.N, $"{n}"));
            Assert.Equal(n * n, SweepCells.Of(draft.File).DistinctBy(cell => cell.File.Cluster.Node.Quorum).Count());
            Assert.Null(PreviewLimits.StaticSite.CheckSweep(draft.File));
        }

        Assert.Contains("N = 6", draft.Set(ExperimentSettings.N, "7"), StringComparison.Ordinal);
        Assert.Null(draft.Compare(0, ExperimentSettings.Profile));
        Assert.Equal("cluster.profile", Assert.Single(draft.File.Sweep).Path);
    }

    [Theory]
    [InlineData("3", 6)]
    [SlowData("9", 54)]
    public void The_latency_between_sites_applies_only_between_them_at_any_size(string nodes, int pairs)
    {
        var draft = Open();

        Assert.Null(draft.Set(ExperimentSettings.Sites, "2"));
        Assert.Null(draft.Set(ExperimentSettings.SiteLatency, "70ms"));
        Assert.Null(draft.Set(ExperimentSettings.Sites, "3"));
        Assert.Null(draft.Set(ExperimentSettings.Nodes, nodes));

        Assert.Equal(("3", "70ms"), (draft.Get(ExperimentSettings.Sites), draft.Get(ExperimentSettings.SiteLatency)));
        Assert.Equal(nodes, draft.Get(ExperimentSettings.Nodes));
        Assert.Equal(pairs, draft.File.Network.ToOptions(draft.File.Cluster).Links.Length);
        Assert.NotNull(draft.Set(ExperimentSettings.SiteLatency, "far"));
        Assert.Equal(SetupText.SitesNeedFixedNodes, draft.Compare(0, ExperimentSettings.Nodes));
    }

    [Fact]
    public void A_lost_site_becomes_a_crash_of_its_nodes_when_the_sites_are_merged()
    {
        var draft = Open();
        Assert.Null(draft.Set(ExperimentSettings.Sites, "3"));
        AddFault(draft, FaultLaneText.AddCrashedSite);

        Assert.Null(draft.Set(ExperimentSettings.Sites, "1"));

        Assert.Empty(draft.File.Network.Links);
        Assert.Equal("A and B crash", FaultPhrases.GetLabel(draft.File.Faults[0], draft.File));
    }

    [Theory]
    [InlineData("5")]
    [InlineData("12")]
    public void A_rolling_restart_is_one_bar_that_ends_within_the_run(string nodes)
    {
        var draft = Open();
        AddFault(draft, FaultLaneText.AddRollingRestart);

        Assert.Null(draft.Set(ExperimentSettings.Nodes, nodes));

        var bar = Assert.Single(FaultBars.LayOut(draft.File, draft.File.Until, 570));
        Assert.Equal("Rolling restart", bar.Label);
        Assert.Equal(23, bar.Until * 30, tolerance: 0.1);
        Assert.Equal(23, FaultPeriod.Plan(draft.File).Until / 1e6, tolerance: 0.1);
    }

    [Fact]
    public void A_bar_names_lost_disks_and_another_crash_picks_another_node()
    {
        var draft = Open("faults:\n  - { id: disks, at: 10s, for: 10s, crash: { node: [C, D], lose: disk } }\n");

        AddFault(draft, FaultLaneText.AddCrash);

        Assert.Equal(
            [("C and D lose their disks", BarLabelPlace.Inside), ("E crashes for 10 s", BarLabelPlace.Inside)],
            FaultBars.LayOut(draft.File, draft.File.Until, 570).Select(bar => (bar.Label, bar.LabelPlace)));
    }

    [Theory]
    [InlineData("cluster.hints.enabled", "nodes: 5", "Turn on sloppy quorums", "Add a crash")]
    [SlowData("cluster.quorum.sloppy", "nodes: 3", "Use 5 nodes", "Add a crash")]
    [SlowData("cluster.quorum.sloppy", "hints: off", "Turn on hinted handoff", "Add a crash")]
    [SlowData("cluster.admission.enabled", "nodes: 5", "Limit the capacity", "Add a crash")]
    [SlowData("cluster.buffered_writes.enabled", "nodes: 5", "Add 5 ms of disk latency")]
    [SlowData("cluster.transfers.keys_per_second", "nodes: 5", "Add a join")]
    [SlowData("cluster.timeout", "nodes: 5", "Add a pause")]
    [SlowData("faults.clock.clock.offset", "nodes: 5", "Use timestamps")]
    public void Accepting_the_offers_meets_every_precondition(string path, string cluster, params string[] labels)
    {
        var draft = Open("", "cluster:\n", $"cluster:\n  {cluster}\n");
        AddFault(draft, FaultLaneText.AddClockSkew);
        Assert.Null(draft.Compare(0, ExperimentSettings.Find(draft.File, path)));

        foreach (var label in labels)
        {
            var offer = PreconditionOffer.Find(draft, path);
            Assert.Equal(label, offer?.Label);
            Assert.Null(offer!.Accept());
        }

        Assert.Null(PreconditionOffer.Find(draft, path));
    }

    [Fact]
    public void Changing_a_crash_to_a_pause_keeps_the_compared_durations()
    {
        var draft = Open();
        AddFault(draft, FaultLaneText.AddCrash);
        Assert.Null(draft.Compare(0, ExperimentSettings.Find(draft.File, "faults.crash.for")));

        Assert.Null(draft.ReplaceWithPause(draft.File.Faults[0]));

        Assert.Equal(("faults.pause.for", 3), (draft.File.Sweep[0].Path, draft.File.Sweep[0].Values.Length));
    }

    [Fact]
    public void Changing_the_latency_between_sites_keeps_the_files_links()
    {
        var draft = Open();
        Assert.Null(draft.Set(ExperimentSettings.Sites, "3"));
        Assert.Null(draft.Apply(draft.File with { Network = draft.File.Network with { Links = draft.File.Network.Links[..1] } }));

        Assert.Null(draft.Set(ExperimentSettings.SiteLatency, "9ms"));

        Assert.Equal(TimeSpan.FromMilliseconds(9), Assert.Single(draft.File.Network.Links).Added!.Median);
    }

    [Fact]
    public void A_review_is_set_up_without_yaml_and_its_target_changes_no_run()
    {
        var draft = Open();
        Assert.Null(draft.Set(ExperimentSettings.Sites, "3"));
        AddFault(draft, FaultLaneText.AddSilentSite);
        Assert.Null(draft.Set(ExperimentSettings.ClientTimeout, "50 ms"));
        var setup = PreviewRunKey.HashSetup(draft.File);

        Assert.Null(draft.Set(ExperimentSettings.TargetSuccess, "99.9%"));
        Assert.Null(draft.Set(ExperimentSettings.TargetP99, "50ms"));

        Assert.Equal(new ServiceTarget(0.999, TimeSpan.FromMilliseconds(50)), draft.File.Target);
        Assert.Equal((0, 50), (draft.File.Workload!.Retry!.Max, draft.File.Workload.Retry.Timeout.TotalMilliseconds));
        Assert.Equal(setup, PreviewRunKey.HashSetup(draft.File));
        Assert.Null(draft.Set(ExperimentSettings.TargetSuccess, "") ?? draft.Set(ExperimentSettings.TargetP99, ""));
        Assert.Null(draft.Set(ExperimentSettings.ClientTimeout, "") ?? draft.Compare(0, ExperimentSettings.ClientTimeout));
        Assert.Equal((ServiceTarget.None, 3), (draft.File.Target, draft.File.Sweep[0].Values.Length));
    }

    private static void AddFault(ExperimentDraft draft, string label) =>
        Assert.Null(draft.Apply(FaultTemplates.GetMenu(draft.File).Single(one => one.Label == label).AddTo(draft.File)));

    private ExperimentDraft Open(string suffix = "", string old = "\n", string replacement = "\n") => new(
        new ScenarioDraft(NewExperiment.Text.Replace(old, replacement, StringComparison.Ordinal) + suffix), () => _changes++);
}
