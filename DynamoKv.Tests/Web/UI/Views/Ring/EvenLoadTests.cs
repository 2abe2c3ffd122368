// Tests what the ring view reports about an unevenly distributed load.
using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed partial class EvenLoadTests : ViewTestBase
{
    private static readonly Lesson Lesson = LessonFiles.Load("even-load");

    [Fact]
    public void The_ring_flags_the_same_unbalanced_nodes_as_the_lesson()
    {
        var uneven = (LessonStep.Prediction)Lesson.Steps.First(step => step.Id == "uneven");
        using var player = LessonPlayer.At(Lesson, Lesson.Steps.IndexOf(uneven) + 1);
        var context = CreateContext(player);

        var notes = BunitContext.Render<RingView>(with => with.Add(it => it.Context, context)).Find(".ring-notes").TextContent;

        var nodes = context.Snapshot.Nodes.Values.OrderBy(node => node.KeyCount).ToArray();
        var mean = nodes.Average(node => node.KeyCount);
        Assert.Contains(TextTemplate.Format("{0}: the mean is {1:N0}.", RingText.KeysHeld, mean), notes, StringComparison.Ordinal);
        Assert.All(nodes, node => Assert.Equal(
            Math.Abs(node.KeyCount - mean) > 0.15 * mean,
            notes.Contains(TextTemplate.Format(RingText.LoadNode, node.Id, node.KeyCount), StringComparison.Ordinal)));
        Assert.Equal(2.0, Math.Round((double)nodes[^1].KeyCount / nodes[0].KeyCount));
        Assert.Contains("twice", uneven.Options[uneven.Right].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void The_lesson_shows_the_shares_until_the_user_turns_them_off()
    {
        using var player = LessonPlayer.At(Lesson, 1);
        var view = BunitContext.Render<RingView>(with => with.Add(it => it.Context, CreateContext(player)));
        Assert.Equal(view.Instance.Context.Snapshot.Nodes.Count, view.FindAll(".ring-shares .badge").Count);

        view.FindAll(".ring-switch input")[^1].Change(false);
        view.Render(with => with.Add(it => it.Context, CreateContext(player)));

        Assert.False(Assert.Single(Host.Selections).ShowsOwnership);
        var later = Selection.None.WithStepFocus(Lesson.FocusAt(3), isAnswered: false);
        // The setting is preserved in links.
        Assert.True(SelectionSerializer.Parse(SelectionSerializer.Format(later), null).ShowsOwnership);
    }

    [Fact]
    public void Data_shares_in_the_join_plan_match_the_numbers_in_the_lesson()
    {
        var lesson = LessonFiles.Load("the-ring");
        var step = (LessonStep.Do)lesson.Steps.First(one => one.Id == "plan");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(step));
        player.Play(step.Good.Take(2));
        player.Run.RunUntil(player.Run.Now + TimeSpan.FromSeconds(1));

        var plan = player.Run.Inspect(new NodeId("A"))!.Membership.Plan!;

        var newcomer = plan.Shares.Single(share => share.Node == new NodeId("Y"));
        Assert.Equal(plan.Moves.Sum(move => move.RingShare), newcomer.CopiesAfter, 9);
        Assert.Equal((3, 3), (Math.Round(plan.Shares.Sum(share => share.CopiesBefore), 9), Math.Round(plan.Shares.Sum(share => share.CopiesAfter), 9)));
        var percentages = PercentageRegex().Matches(step.Says).Select(match => double.Parse(match.Value, CultureInfo.InvariantCulture));
        Assert.Equal(Math.Round(newcomer.After * 100), Assert.Single(percentages));
    }

    [GeneratedRegex("[0-9]+(?=%)")]
    private static partial Regex PercentageRegex();

    private ViewContext CreateContext(LessonPlayer player)
    {
        var run = LessonRunFactory.Create(Harness.Runs, Lesson, 1, player);
        using var viewer = new RunViewer(run, Harness.Time, run.LastEvent);
        return new ViewContext(run, viewer.State, Selection.None.WithStepFocus(Lesson.FocusAt(1), isAnswered: false), Host);
    }
}
