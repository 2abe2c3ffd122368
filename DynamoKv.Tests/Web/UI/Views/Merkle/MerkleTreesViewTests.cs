// Tests the view that compares the Merkle trees of two replicas.
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Merkle;
using Microsoft.AspNetCore.Components;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Merkle;

public sealed class MerkleTreesViewTests : ViewTestBase
{
    private static readonly NodeId A = new("A");
    private static readonly Key AliceKey = Key.Of("cart:alice");

    [Slow]
    [Fact]
    public void The_diagram_and_table_match_the_stored_data_at_200_random_events()
    {
        AdvanceTicks(120);
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = AliceKey })));
        foreach (var cursor in SampleEventNumbers(200, seed: 8))
        {
            var context = GetContextAt(cursor, new Selection { Key = AliceKey });
            view.Render(with => with.Add(it => it.Context, context with { IsTableView = true }));
            var replicas = Session.Ring.PreferenceListOf(AliceKey, 3);
            var roots = view.Find(".merkle-table tbody tr").QuerySelectorAll("code").Select(code => code.TextContent).ToArray();
            var digests = GetComparedNodes(view).Select(name => DigestAt(new NodeId(name))).ToArray();
            Assert.Equal(digests[0] == digests[1], roots[0] == roots[1]);
            // The view picks two replicas that differ, if such a pair exists.
            Assert.Equal(replicas.Select(DigestAt).Distinct().Count() == 1, digests[0] == digests[1]);
            var table = view.FindAll(".merkle-table tbody tr")
                .Select(row => $"{row.Children[0].TextContent}, {row.Children[^1].TextContent}").ToArray();
            view.Render(with => with.Add(it => it.Context, context));
            if (digests[0] == digests[1])
            {
                Assert.Matches(
                    @"1 key in sync \(cart:alice\)\.|Replicas . and .(, in this range)?: " + MerkleText.RangeEmpty,
                    view.Find(".view-now").TextContent);
                var drawn = view.FindAll(".merkle-box").Select(box => box.GetAttribute("aria-label")!.Split('.')[0]);
                Assert.Equal(digests[0] == 0 ? [] : table, drawn);
                Assert.Empty(view.FindAll(".is-different"));
                continue;
            }

            var boxes = view.FindAll(".merkle-box");
            Assert.Equal(table.Take(boxes.Count), boxes.Select(box => box.GetAttribute("aria-label")!.Split('.')[0]));
            Assert.Equal(table.Take(boxes.Count)
                .Select(row => row.EndsWith(MerkleText.StateDiffers, StringComparison.Ordinal)), boxes.Select(
                box => box.ClassList.Contains("is-different")));

            ulong DigestAt(NodeId node) => context.Snapshot.Nodes[node].Rows.GetValueOrDefault(AliceKey)?.Digest ?? 0;
        }
    }

    [Fact]
    public async Task The_next_button_steps_through_the_comparison_one_hash_at_a_time()
    {
        var view = await RenderDivergedReplicasAsync();
        FindButton(view, MerkleText.First).Click();
        Assert.Empty(view.FindAll(".is-different, .is-equal"));
        FindButton(view, MerkleText.Next).Click();
        Assert.Contains(
            "different hashes at root", view.Find(".view-details > .verdict").TextContent, StringComparison.Ordinal);
        Assert.NotEmpty(view.FindAll(".merkle-box.is-different"));
        FindButton(view, MerkleText.LastStep).Click();
        Assert.True(FindButton(view, MerkleText.Next).HasAttribute("disabled"));
        var costs = view.FindAll(".merkle-cost tbody tr").Select(row => row.Children[1].TextContent).ToArray();
        Assert.StartsWith("1 / ", costs[2], StringComparison.Ordinal);
        Assert.Equal("1", costs[3]);
    }

    [Fact]
    public async Task Without_a_selected_key_the_view_compares_two_replicas_that_differ()
    {
        await RenderDivergedReplicasAsync();
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetLatestContext()));
        Assert.NotEmpty(view.FindAll(".merkle-box.is-different"));
    }

    [Slow]
    [Fact]
    public async Task The_view_shows_a_divergent_pair_until_the_user_selects_replicas()
    {
        var before = GetLatestContext();
        var (view, other) = (Open(), Open());
        var same = GetComparedNodes(other)[0];
        await other.ChooseAsync(MerkleText.Left, same);
        Assert.Empty(view.FindAll(".is-different"));
        await RenderDivergedReplicasAsync();

        view.Render(with => with.Add(it => it.Context, GetLatestContext()));
        other.Render(with => with.Add(it => it.Context, GetLatestContext()));

        Assert.NotEmpty(view.FindAll(".merkle-box.is-different"));
        Assert.Equal(same, GetComparedNodes(other)[0]);

        IRenderedComponent<MerkleTreesView> Open() => BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, before));
    }

    [Slow]
    [Fact]
    public void The_view_shows_the_differences_that_an_exchange_found()
    {
        var lesson = Tests.Lessons.LessonFiles.Load("merkle-trees");
        var step = lesson.Steps.ToList().FindIndex(one => one.Id == "rebuild");
        using var player = LessonPlayer.At(lesson, step + 1);
        var run = LessonRunFactory.Create(Harness.Runs, lesson, step, player);
        var ended = player.Run.Log.Last(entry => entry.What is TraceEvent.ExchangeEnded { Counts.Differing: > 0 } && entry.Node == A);

        var view = Render(ended.Number);
        Assert.NotEmpty(view.FindAll(".merkle-box.is-different"));
        Assert.Contains(MerkleText.WhenCompared, view.Find(".view-now").TextContent, StringComparison.Ordinal);
        var copy = ((TraceEvent.ExchangeEnded)ended.What).FullCopyBytes.ToString("N0", CultureInfo.InvariantCulture);
        Assert.Contains($"bytes: {copy}", view.Find(".merkle-cost").TextContent, StringComparison.Ordinal);
        Assert.Empty(Render(ended.Number - 1).FindAll(".is-different"));

        // The exchange did not involve this pair of replicas.
        view.Render(with => with.Add(it => it.Context, CreateContextAt(ended.Number, "B")));
        Assert.DoesNotContain(MerkleText.WhenCompared, view.Find(".view-now").TextContent, StringComparison.Ordinal);

        IRenderedComponent<MerkleTreesView> Render(long cursor) => BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, CreateContextAt(cursor, "C")));

        ViewContext CreateContextAt(long cursor, string other)
        {
            using var viewer = new RunViewer(run, Harness.Time, cursor);
            return new ViewContext(run, viewer.State, new Selection { Node = A, ComparedNode = new NodeId(other) }, Host);
        }
    }

    [Slow]
    [Fact]
    public void Repaired_tree_nodes_are_shown_as_equal()
    {
        var lesson = LessonFiles.Load("merkle-trees");
        var step = lesson.Steps.ToList().FindIndex(one => one.Id == "even-out");
        using var player = LessonPlayer.At(lesson, step + 1);
        var run = LessonRunFactory.Create(Harness.Runs, lesson, step, player);
        var exchangeStart = player.Run.Log.Last(entry => entry.What is TraceEvent.ExchangeStarted).Number;
        var view = BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, CreateContextAt(exchangeStart - 1)));
        Assert.NotEmpty(view.FindAll(".merkle-box.is-different"));

        view.Render(with => with.Add(it => it.Context, CreateContextAt(run.LastEvent - 1)));

        Assert.Matches(@"^D (\w{4}) = C \1$", Assert.Single(view.FindAll(".merkle-box text")).TextContent);
        Assert.Contains(
            "same hash at root", view.Find(".view-details > .verdict").TextContent, StringComparison.Ordinal);


        ViewContext CreateContextAt(long cursor)
        {
            using var viewer = new RunViewer(run, Harness.Time, cursor);
            var pair = new Selection { Node = new NodeId("D"), ComparedNode = new NodeId("C"), Key = Key.Of("cart:eva") };
            return new ViewContext(run, viewer.State, pair, Host);
        }
    }

    [Fact]
    public async Task The_view_summarizes_the_differences_in_a_range()
    {
        var view = await RenderDivergedReplicasAsync();
        var down = Session.Ring.PreferenceListOf(AliceKey, 3)[1];
        var range = view.FindSelect(MerkleText.Range);
        Assert.Contains(new ViewOption(range.Value, TextTemplate.Format(MerkleText.RangeOne, AliceKey)), range.Options.ToArray());
        Assert.Matches(
            $@"1 key differs \(cart:alice\)\. .*[0-9,]+ bytes of hashes\D+only [0-9,]+ bytes\. {TextTemplate.Format(MerkleText.Down, down)}$",
            view.Find(".view-now").TextContent);
        Assert.StartsWith(
            TextTemplate.Format(MerkleText.WhenUp, down, ""), view.Find(".view-details > .verdict")
                .TextContent, StringComparison.Ordinal);
        Assert.Equal(AliceKey.Text, view.Find(".merkle-key").TextContent);
        Assert.Single(view.FindAll(".merkle-ends > rect")); // The difference is under the key's own marker.
    }

    [Fact]
    public void The_view_defaults_to_two_running_replicas_when_all_replicas_agree()
    {
        var replicas = Session.Ring.PreferenceListOf(AliceKey, 3);
        Harness.Controls.Apply(new CrashAction(replicas[0], CrashLoss.Memory));
        var view = BunitContext.Render<MerkleTreesView>(
            with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = AliceKey })));
        Assert.Equal(replicas.Skip(1).Select(node => node.Value), GetComparedNodes(view));
    }

    [Fact]
    public async Task Each_button_sends_its_anti_entropy_command()
    {
        var view = await RenderDivergedReplicasAsync();
        FindButton(view, "Preview").Click();
        FindButton(view, "Repair").Click();
        Assert.Equal([true, false], Host.Commands.Select(one => Assert.IsType<NodeCommand.ExchangeWith>(one.Command).IsDryRun));
        view.FindAll("button").First(button => button.TextContent.StartsWith("Corrupt", StringComparison.Ordinal)).Click();
        Assert.IsType<BitFlipAction>(Assert.Single(Host.Actions));
        FindButton(view, "Pause").Click();
        // One of the five nodes is down.
        Assert.Equal(4, Host.Commands.Count(one => one.Command is NodeCommand.PauseAntiEntropy));
    }

    [Fact]
    public void Repair_buttons_appear_with_the_trees_in_a_repair_lesson()
    {
        AdvanceTicks(20);
        var step = LessonFiles.Load("merkle-trees").Steps.First(one => one.Id == "even-out");
        var view =
            BunitContext.Render<CascadingValue<LessonActionGate?>>(
                with =>
                    with.Add(it => it.Value, LessonActionGate.ForStep(step))
                        .AddChildContent<MerkleTreesView>(inner => inner
            .Add(it => it.Context,
                GetLatestContext(new Selection { Key = AliceKey }) with { Stage = StageOptions.Default })));
        Assert.Equal(["Preview", "Repair"], view.FindAll(".merkle-choice .button-row button")
            .Select(button => button.TextContent.Trim()));
        Assert.Single(view.FindAll("button"), button => button.TextContent.Trim() == "Repair");
    }

    /// <summary>Renders the view after one of a key's first two replicas has missed the latest write.</summary>
    private async Task<IRenderedComponent<MerkleTreesView>> RenderDivergedReplicasAsync()
    {
        var replicas = Session.Ring.PreferenceListOf(AliceKey, 3);
        Harness.Controls.Apply(new CrashAction(replicas[1], CrashLoss.Memory));
        var put = Harness.SubmitAsync(Sessions.SessionTestHarness.CreatePut("cart:alice", "figs"), replicas[0]);
        AdvanceTicks(20);
        Assert.IsType<ClientResponse.Written>(await put);
        return BunitContext.Render<MerkleTreesView>(with => with.Add(it => it.Context, GetLatestContext(new Selection { Key = AliceKey })));
    }

    private static string[] GetComparedNodes(IRenderedComponent<MerkleTreesView> view) =>
        [view.FindSelect(MerkleText.Left).Value, view.FindSelect(MerkleText.Right).Value];

    private static AngleSharp.Dom.IElement FindButton(IRenderedComponent<MerkleTreesView> view, string name) =>
        view.FindAll("button").Single(button => button.TextContent.Trim() == name);
}
